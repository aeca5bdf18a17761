/**
 * Client sessions (dissertation 6.3). Every node stores each client's last operation and its result, so that a retried
 * operation isn't executed twice.
 *
 * If there is a session limit, a client must first open a session by sending sequence number 0. Exceeding the limit
 * closes the least recently used session, and idle sessions expire after `sessionTimeoutMicros`. All nodes close a
 * session at the same entry, because they use the timestamps in the log instead of their own clocks.
 *
 * Operations in a closed session are rejected, because the node no longer knows whether they were executed. Each
 * client's last session number is kept, so that a delayed request can't reopen the session.
 *
 * Keep-alives for idle sessions aren't supported.
 */
import type { NodeId } from '@barksim/authoring';
import type { RaftCore } from './core.ts';
import type { ClientSession, LogEntry, OpenSession, SessionExpiry } from './messages.ts';
import type { RaftState } from './state.ts';
import type { RaftHost } from './storage.ts';

/** Returns a client's last operation. Session numbers start at 1, so a new client has session 0. */
export function sessionOf(state: RaftState, client: NodeId): ClientSession {
  const row = rowOf(state, client);
  while (state.sessions.length <= row) state.sessions.push({ session: 0, sequence: 0, result: null });
  return state.sessions[row]!;
}

/** Returns a client's index in `sessions`, which skips the ids of the Raft nodes. */
function rowOf({ options: { firstNode = 0, clusterSize } }: RaftState, client: NodeId): number {
  return client < firstNode ? client : client - clusterSize + firstNode;
}

/** Sends the result of an operation, unless the client has started a later one. */
export function replyToClient(
  known: ClientSession,
  client: NodeId,
  session: number,
  sequence: number,
  host: RaftHost,
): void {
  if (known.session !== session || known.sequence !== sequence) return;
  host.send(client, { type: 'client-reply', session, sequence, result: known.result });
}

export function copySessions(sessions: readonly ClientSession[]): ClientSession[] {
  const copies: ClientSession[] = [];
  for (const row of sessions) copies.push({ session: row.session, sequence: row.sequence, result: row.result });
  return copies;
}

export function noOpenSessions(): SessionExpiry {
  return { logTimeMicros: 0, open: [] };
}

export function copyExpiry(expiry: SessionExpiry): SessionExpiry {
  const open: OpenSession[] = [];
  for (const { client, session, usedAtMicros } of expiry.open) open.push({ client, session, usedAtMicros });
  return { logTimeMicros: expiry.logTimeMicros, open };
}

/** Returns the leader's wall-clock time, or 0 if sessions never expire. */
export function timestampForEntry(state: RaftState, host: RaftHost): number {
  return state.options.sessionLimit === 0 ? 0 : host.clock.wall();
}

/** Advances the replicated clock to an applied entry's timestamp, and closes expired sessions. */
export function advanceLogTime(core: RaftCore, state: RaftState, entry: LogEntry, host: RaftHost): void {
  const { expiry } = state;
  expiry.logTimeMicros = core.rules.logTimeAfter(expiry.logTimeMicros, entry.stampMicros);
  while (expiry.open.length > 0 && core.rules.isSessionOver(expiry.open[0]!, expiry.logTimeMicros, state.options)) {
    host.probe.sometimes('raft/session-timed-out');
    closeSession(state, 0);
  }
}

/** Updates the sessions as a client's entry is applied. Returns whether its operation may be executed. */
export function admitOperation(
  core: RaftCore,
  state: RaftState,
  known: ClientSession,
  entry: LogEntry,
  host: RaftHost,
): boolean {
  const { client, session, sequence } = entry;
  if (sequence === 0) {
    if (core.rules.opensSession(known, session)) openSession(state, known, entry, host);
    if (core.rules.repliesToClient(state, entry)) replyToOpening(state, known, entry, host);
    return false;
  }
  const at = positionOfSession(state.expiry, client, session);
  if (at >= 0) useSession(state.expiry, at);
  if (core.rules.mayExecute(at >= 0)) return true;
  host.probe.sometimes('raft/operation-of-closed-session-refused');
  if (core.rules.repliesToClient(state, entry)) refuseRequest(client, session, sequence, host);
  return false;
}

/** Rejects a request from a closed session before it reaches the Raft log. Returns whether it was rejected. */
export function refusesRequest(
  core: RaftCore,
  state: RaftState,
  known: ClientSession,
  client: NodeId,
  session: number,
  sequence: number,
  host: RaftHost,
): boolean {
  if (!core.rules.isSessionClosed(known, session, positionOfSession(state.expiry, client, session) >= 0)) return false;
  refuseRequest(client, session, sequence, host);
  return true;
}

function openSession(state: RaftState, known: ClientSession, entry: LogEntry, host: RaftHost): void {
  const { expiry, options } = state;
  const { client, session } = entry;
  const earlier = expiry.open.findIndex((other) => other.client === client);
  if (earlier >= 0) closeSession(state, earlier);
  known.session = session;
  known.sequence = 0;
  known.result = null;
  expiry.open.push({ client, session, usedAtMicros: expiry.logTimeMicros });
  if (expiry.open.length <= options.sessionLimit) return;
  host.probe.sometimes('raft/session-evicted');
  closeSession(state, 0);
}

/** Closes a session, but remembers its number so that it can't be reopened. */
function closeSession(state: RaftState, at: number): void {
  const { client } = state.expiry.open[at]!;
  const row = state.sessions[rowOf(state, client)]!;
  row.sequence = 0;
  row.result = null;
  state.expiry.open.splice(at, 1);
}

/** Moves a session to the end of the list, which is sorted by last use. */
function useSession(expiry: SessionExpiry, at: number): void {
  const { client, session } = expiry.open[at]!;
  expiry.open.splice(at, 1);
  expiry.open.push({ client, session, usedAtMicros: expiry.logTimeMicros });
}

function replyToOpening(state: RaftState, known: ClientSession, entry: LogEntry, host: RaftHost): void {
  const { client, session } = entry;
  if (positionOfSession(state.expiry, client, session) >= 0) replyToClient(known, client, session, 0, host);
  else refuseRequest(client, session, 0, host);
}

function refuseRequest(client: NodeId, session: number, sequence: number, host: RaftHost): void {
  host.send(client, { type: 'session-expired', session, sequence });
}

/** Returns a session's position in the list of open sessions, or -1 if it isn't open. */
function positionOfSession(expiry: SessionExpiry, client: NodeId, session: number): number {
  return expiry.open.findIndex((other) => other.client === client && other.session === session);
}
