/** Decisions about client sessions (dissertation 6.3). Pure functions. */
import type { Micros } from '@barksim/authoring';
import type { ClientSession, LogEntry, OpenSession, SessionExpiry } from '../messages.ts';
import type { RaftOptions } from '../options.ts';
import { copyExpiry } from '../sessions.ts';
import type { RaftState } from '../state.ts';

/** Whether the operation was executed before. A client has one operation in progress at a time. */
export function isDuplicate(known: ClientSession, session: number, sequence: number): boolean {
  return session === known.session && sequence <= known.sequence;
}

/** Whether the client has started a later session. */
export function isExpired(known: ClientSession, session: number): boolean {
  return session < known.session;
}

/**
 * Whether the node replies to the client of an entry that it applies. The current leader does, even if an earlier
 * leader received the request (§8).
 */
export function repliesToClient(state: RaftState, _entry: LogEntry): boolean {
  return state.role === 'leader';
}

/** Returns the new log time. It never goes back, even if the clock of a new leader is behind. */
export function logTimeAfter(logTimeMicros: Micros, stampMicros: Micros): Micros {
  return Math.max(logTimeMicros, stampMicros);
}

/** Whether the session was unused for longer than the timeout. */
export function isSessionOver(session: OpenSession, nowMicros: Micros, options: RaftOptions): boolean {
  return options.sessionTimeoutMicros > 0 && nowMicros - session.usedAtMicros > options.sessionTimeoutMicros;
}

/** Whether a request opens a new session. Late copies of the request do not. */
export function opensSession(known: ClientSession, session: number): boolean {
  return session > known.session;
}

/**
 * Whether a request belongs to a session that was open before. The leader refuses it without a log entry. A later
 * session may still be opened by an entry in the log.
 */
export function isSessionClosed(known: ClientSession, session: number, isOpen: boolean): boolean {
  return session <= known.session && !isOpen;
}

/** Whether to execute an operation. Without an open session, the node does not know whether it was executed before. */
export function mayExecute(isOpen: boolean): boolean {
  return isOpen;
}

/** Returns the log time and the open sessions for a snapshot. Undefined if sessions never expire. */
export function expiryForSnapshot(state: RaftState): SessionExpiry | undefined {
  return state.options.sessionLimit === 0 ? undefined : copyExpiry(state.expiry);
}
