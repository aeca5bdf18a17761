/** The rules for client sessions (dissertation 6.3), as pure functions. */
import type { Micros } from '@barksim/authoring';
import type { ClientSession, LogEntry, OpenSession, SessionExpiry } from '../messages.ts';
import type { RaftOptions } from '../options.ts';
import { copyExpiry } from '../sessions.ts';
import type { RaftState } from '../state.ts';

/** Whether the operation has already been executed. Each client runs one operation at a time. */
export function isDuplicate(known: ClientSession, session: number, sequence: number): boolean {
  return session === known.session && sequence <= known.sequence;
}

/** Whether the client has started a later session. */
export function isExpired(known: ClientSession, session: number): boolean {
  return session < known.session;
}

/**
 * Whether the node replies to the client when it applies an entry. The current leader does, even if an earlier leader
 * received the request (§8).
 */
export function repliesToClient(state: RaftState, _entry: LogEntry): boolean {
  return state.role === 'leader';
}

/** Returns the highest timestamp so far, so that time never runs backward when a new leader's clock is behind. */
export function logTimeAfter(logTimeMicros: Micros, stampMicros: Micros): Micros {
  return Math.max(logTimeMicros, stampMicros);
}

/** Whether the session has been idle for longer than the timeout. */
export function isSessionOver(session: OpenSession, nowMicros: Micros, options: RaftOptions): boolean {
  return options.sessionTimeoutMicros > 0 && nowMicros - session.usedAtMicros > options.sessionTimeoutMicros;
}

/** Whether a request opens a new session, as opposed to being a delayed duplicate. */
export function opensSession(known: ClientSession, session: number): boolean {
  return session > known.session;
}

/**
 * Whether a request's session has already been closed, so the leader can reject it without logging it. A newer session
 * doesn't count as closed, because an entry that isn't applied yet may open it.
 */
export function isSessionClosed(known: ClientSession, session: number, isOpen: boolean): boolean {
  return session <= known.session && !isOpen;
}

/** Whether to execute an operation. Without an open session, the node can't tell if the operation is a duplicate. */
export function mayExecute(isOpen: boolean): boolean {
  return isOpen;
}

/**
 * Returns the session expiry state for a snapshot: the open sessions and the highest entry timestamp so far. Undefined
 * if sessions never expire.
 */
export function expiryForSnapshot(state: RaftState): SessionExpiry | undefined {
  return state.options.sessionLimit === 0 ? undefined : copyExpiry(state.expiry);
}
