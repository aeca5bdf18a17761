/** The rule `process/calls-end`: no call waits forever for a reply. */
import { formatMicros, type Micros } from '@barksim/sim-core';
import type { WaitingCallFact } from '@barksim/wire';
import type { OpenCall } from '../watch/outgoing-calls.ts';
import { at } from '../watch/places.ts';
import { IDLE, type Resource } from '../watch/resources.ts';
import type { WatchedProcess } from '../watch/watched-process.ts';
import type { ProcessSuspicion, Surroundings } from './suspicion.ts';

export const CALLS_END = {
  rule: 'process/calls-end',
  expected: 'when all faults are over, each call gets a reply or an error',
} as const;

interface WaitingCall {
  readonly call: OpenCall;
  readonly socket: Resource;
}

/** Returns the oldest open call of each connection. */
export function findWaitingCalls({ resources }: WatchedProcess): WaitingCall[] {
  return resources.list('socket').flatMap((socket) => {
    const [call] = socket.calls!.open;
    return call === undefined || socket.connection!.isClosed || socket.hasPeerEnded === true ? [] : { call, socket };
  });
}

/** Only the line that has opened the connection is known. The story finds the line of a later call. */
export function describeCall({ call, socket }: WaitingCall): string {
  return call.hasOpenedConnection ? `${call.kind}${at(socket.site.place)}` : call.kind;
}

export function aboutCall({ call }: WaitingCall): WaitingCallFact[] {
  return [{ type: 'waiting-call', kind: call.kind }];
}

export function adviseTimeout({ call: { protocol } }: WaitingCall): string {
  if (protocol.replies === 'status') return 'Give the call a timeout, such as `signal: AbortSignal.timeout(5_000)`';
  return protocol.timeoutAdvice ?? 'Give the call a timeout that closes the connection, and connect again';
}

/** A server that still has the call may hold it on purpose. If it speaks HTTP, `process/answers` judges that. */
export function findStuckCalls(watched: WatchedProcess, { isLost }: Surroundings): ProcessSuspicion[] {
  return findWaitingCalls(watched).flatMap((waiting) => {
    const connection = waiting.socket.connection!;
    const isDead = isLost(connection) || connection.middlebox?.isSilent === true;
    const sinceMicros = sinceOf(waiting);
    if (!isDead || watched.clock.eventMicros - sinceMicros < IDLE) return [];
    const found = describeWait(
      watched,
      waiting,
      `The connection to ${waiting.socket.target} is lost, and no reply can come`,
    );
    return found === undefined ? [] : { ...found, sinceMicros };
  });
}

/**
 * Call this when TCP gives up a connection, which takes 15 minutes. Otherwise a call would be stuck in a short run, and pass
 * in a longer one.
 */
export function reportGivenUp(watched: WatchedProcess, socket: Resource): void {
  const [call] = socket.calls!.open;
  const found = call && describeWait(watched, { call, socket }, 'Only then TCP has given up the connection');
  if (found !== undefined) watched.report({ ...CALLS_END, ...found, seen: `${watched.hostName} ${found.seen}` });
}

/** A call waits from its start, or from the last part of its reply. Later writes do not count. */
function sinceOf({ call, socket }: WaitingCall): Micros {
  return call.status === undefined ? call.startedAtMicros : socket.usedMicros;
}

/** Returns undefined for a stream, and for a message that needs no reply as far as barksim has seen. */
function describeWait(
  { callHistory, clock }: WatchedProcess,
  waiting: WaitingCall,
  reason: string,
): Omit<ProcessSuspicion, 'sinceMicros'> | undefined {
  const { call } = waiting;
  if (!needsReply(call) && !callHistory.getsReplies(call.kind)) return undefined;
  // Only HTTP closes the connection or the stream of a call that the program gives up.
  const isCertain = needsReply(call) && (call.protocol.replies === 'status' || !callHistory.hasTimedOut(call));
  // It has given the call up, and has closed the connection as far as it can.
  if (!isCertain && callHistory.hasTimedOut(call) && waiting.socket.connection!.hasEnded) return undefined;
  const waited = formatMicros(clock.eventMicros - sinceOf(waiting));
  return {
    subject: subjectOfWait(waiting, isCertain),
    seen: `has waited ${waited} for its call ${describeCall(waiting)}. ${reason}. ${adviseTimeout(waiting)}`,
    about: aboutCall(waiting),
    isWarning: !isCertain,
  };
}

/** The client of a database has one timeout for all its calls. With HTTP, each call has its own. */
export function subjectOfWait({ call: { protocol, kind } }: WaitingCall, isCertain = true): string {
  const awaited = protocol.replies === 'each' ? `its ${protocol.name} server` : kind;
  return `${isCertain ? 'waits' : 'may wait'} forever for ${awaited}`;
}

/** Whether the protocol says that more is to come. */
function needsReply({ protocol: { replies }, status, hasLength }: OpenCall): boolean {
  return replies === 'status' ? status === undefined || hasLength === true : replies === 'each';
}
