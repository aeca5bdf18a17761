/** The rule `process/calls-end`: no call waits forever for a reply. */
import { formatMicros, SECOND, type Micros } from '@barksim/sim-core';
import type { OpenCall } from '../calls/outgoing-calls.ts';
import type { Guest } from '../guest/guest.ts';
import { IDLE, type Resource } from './resources.ts';
import { at, hasLongTimeout, hasSlowHeartbeat, type Surroundings, type Suspicion } from './suspicion.ts';

/** The commands of Redis that wait for data. */
const BLOCKING_COMMAND = /^(?:B[LRZ]|XREAD|WAIT)/;
/** Probes that start later, as after the two hours of Linux, help no call. */
const LONGEST_KEEP_ALIVE: Micros = 600 * SECOND;

interface WaitingCall {
  readonly call: OpenCall;
  readonly socket: Resource;
}

/** Returns the oldest open call of each connection. */
export function findWaitingCalls({ resources }: Guest): WaitingCall[] {
  return resources.list('socket').flatMap((socket) => {
    const { isClosed, client } = socket.connection!;
    const [call] = client!.calls.open;
    return call === undefined || isClosed || socket.hasPeerEnded === true ? [] : { call, socket };
  });
}

export function describeCall({ call, socket }: WaitingCall): string {
  return `${call.kind}${at(socket.site.place)}`;
}

export function adviseTimeout({ call, socket }: WaitingCall): string {
  if (call.isSql === true)
    return 'Give the client a timeout, such as `query_timeout` and `connectionTimeoutMillis` of pg';
  const advice = 'Give the call a timeout, such as `signal: AbortSignal.timeout(5_000)`';
  return socket.site.isOfUndici ? `By default, fetch and undici give up only after 300 s. ${advice}` : advice;
}

export function findStuckCalls(guest: Guest, { isHalfOpen }: Surroundings): Suspicion[] {
  return findWaitingCalls(guest).flatMap((waiting) => {
    const { call, socket } = waiting;
    const connection = socket.connection!;
    const waitedMicros = guest.clock.eventMicros - socket.usedMicros;
    // The calls of undici end after 300 s. They are slow, but not stuck.
    if (waitedMicros < IDLE || socket.site.isOfUndici || !expectsReply(guest, call)) return [];
    const isLost = isHalfOpen(connection) && (connection.keepAliveMicros ?? Infinity) > LONGEST_KEEP_ALIVE;
    // A server that has the call may hold it on purpose. If it speaks HTTP, `process/answers` judges that.
    if (!isLost && !(call.isRedis === true && connection.isAtRest)) return [];
    if (hasSlowHeartbeat(guest) || hasLongTimeout(guest, socket.openedMicros, socket.usedMicros)) return [];
    // Only HTTP/1 closes the connection of a call that the program gives up.
    if (call.medium !== 'http' && guest.callHistory.hasTimedOut(call)) return [];
    const reason = isLost ? `${socket.target} has lost the connection, and no reply can come` : 'Nothing ends the wait';
    const seen = `has waited ${formatMicros(waitedMicros)} for its call ${describeCall(waiting)}. ${reason}. ${adviseTimeout(waiting)}`;
    return { seen, sinceMicros: socket.usedMicros };
  });
}

/** False for streams, and for messages that may need no reply. */
function expectsReply({ callHistory }: Guest, { kind, medium, status, hasLength, isRedis, isSql }: OpenCall): boolean {
  if (isSql === true) return true;
  if (isRedis === true) return !BLOCKING_COMMAND.test(kind);
  if (medium === 'http' && (status === undefined || hasLength === true)) return true;
  return callHistory.getsReplies(kind);
}
