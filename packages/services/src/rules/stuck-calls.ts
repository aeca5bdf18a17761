/** The `process/calls-end` rule: a call must not wait forever for a reply. */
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

/** Returns the oldest pending call on each connection. */
export function findWaitingCalls({ resources }: WatchedProcess): WaitingCall[] {
  return resources.list('socket').flatMap((socket) => {
    const call = findWaitingCall(socket);
    return call === undefined || socket.connection!.isClosed || socket.hasPeerEnded === true ? [] : { call, socket };
  });
}

function findWaitingCall({ calls, connection }: Resource): OpenCall | undefined {
  const [call] = calls!.open;
  // HTTP/2 has no half-close. A client that ends its side has abandoned all streams, without resetting each of them.
  return call?.protocol.isMultiplexed === true && connection!.hasEnded ? undefined : call;
}

/** Describes a call, including its source location if it was the call that opened the connection. */
export function describeCall({ call, socket }: WaitingCall): string {
  return call.hasOpenedConnection ? `${call.kind}${at(socket.site.place)}` : call.kind;
}

export function aboutCall({ call }: WaitingCall): WaitingCallFact[] {
  return [{ type: 'waiting-call', kind: call.kind }];
}

export function adviseTimeout({ call: { protocol } }: WaitingCall): string {
  if (protocol.replies === 'status') return 'Give the call a timeout, such as `signal: AbortSignal.timeout(5_000)`';
  return 'Give the client a timeout that closes the connection';
}

export function isDead({ socket: { connection } }: WaitingCall, { isLost }: Surroundings): boolean {
  return isLost(connection!) || connection!.middlebox?.isSilent === true;
}

/** Finds calls waiting on dead connections. Live connections are skipped, since a server may delay on purpose. */
export function findStuckCalls(watched: WatchedProcess, surroundings: Surroundings): ProcessSuspicion[] {
  return findWaitingCalls(watched).flatMap((waiting) => {
    const sinceMicros = sinceOf(waiting);
    if (!isDead(waiting, surroundings) || watched.clock.eventMicros - sinceMicros < IDLE) return [];
    const found = describeWait(
      watched,
      waiting,
      `The connection to ${waiting.socket.target} is lost, so no reply can arrive`,
    );
    return found === undefined ? [] : { ...found, sinceMicros };
  });
}

/** Reports a call that was still waiting when TCP timed out after 15 minutes. The end-of-run check would miss it. */
export function reportGivenUp(watched: WatchedProcess, socket: Resource): void {
  const call = findWaitingCall(socket);
  const found = call && describeWait(watched, { call, socket }, 'The wait only ended because TCP timed out');
  if (found === undefined || !watched.options.isOn(CALLS_END.rule)) return;
  watched.callHistory.givenUp.push({ call: call!, atMicros: watched.clock.eventMicros });
  watched.report({ ...CALLS_END, ...found, seen: `${watched.hostName} ${found.seen}` });
}

/** Returns when a call began waiting: when it was sent, or when the latest part of its reply arrived. */
function sinceOf({ call, socket }: WaitingCall): Micros {
  return call.status === undefined ? call.startedAtMicros : socket.usedMicros;
}

/** Describes a stuck call. Returns undefined for streams, and for messages that don't appear to get replies. */
function describeWait(
  watched: WatchedProcess,
  waiting: WaitingCall,
  reason: string,
): Omit<ProcessSuspicion, 'sinceMicros'> | undefined {
  const { callHistory, clock } = watched;
  const { call } = waiting;
  if (!needsReply(call) && !callHistory.getsReplies(call.kind)) return undefined;
  const isCertain = isStillAwaited(watched, waiting);
  // The program abandoned the call and closed its side of the connection.
  if (!isCertain && callHistory.hasTimedOut(call) && waiting.socket.connection!.hasEnded) return undefined;
  const waited = formatMicros(clock.eventMicros - sinceOf(waiting));
  return {
    subject: subjectOfWait(watched, waiting),
    seen: `has waited ${waited} for its call ${describeCall(waiting)}. ${reason}. ${adviseTimeout(waiting)}`,
    about: aboutCall(waiting),
    // Most database clients have no timeout by default, so nearly every service would fail.
    isWarning: !isCertain || call.protocol.replies === 'each',
    awaitsTimers: isCertain,
  };
}

/**
 * Whether the program still waits for the reply. Only HTTP clients close the connection or stream when they abandon a
 * call. For other clients, we have to guess whether the call timed out.
 */
export function isStillAwaited({ callHistory }: WatchedProcess, { call }: WaitingCall): boolean {
  return needsReply(call) && (call.protocol.replies === 'status' || !callHistory.hasTimedOut(call));
}

/** Returns the report title for a stuck call. Calls to one database share it, since one timeout fixes them all. */
export function subjectOfWait(watched: WatchedProcess, { call, socket }: WaitingCall): string {
  if (call.protocol.replies === 'each')
    return `may wait forever for ${watched.groupOf(socket.connection!.endpoints.peer)}`;
  return `${needsReply(call) ? 'waits' : 'may wait'} forever for ${call.kind}`;
}

/** Whether the protocol requires the server to send more data for this call. */
function needsReply({ protocol: { replies }, status, hasLength }: OpenCall): boolean {
  return replies === 'status' ? status === undefined || hasLength === true : replies === 'each';
}
