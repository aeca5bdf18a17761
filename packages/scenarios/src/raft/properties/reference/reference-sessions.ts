/** A simple reference implementation of client session expiry, used to check the nodes (dissertation 6.3). */
import type { LogEntry, OpenSession, SessionExpiry } from '@barksim/barkfs-nodes/raft';
import type { Micros, NodeId } from '@barksim/authoring';

export interface SessionBounds {
  /** Maximum number of open sessions. If 0, sessions never expire and are not opened explicitly. */
  readonly sessionLimit: number;
  readonly sessionTimeoutMicros: Micros;
}

export interface ReferenceSessions extends SessionExpiry {
  readonly bounds: SessionBounds;
  /** Each client's latest session number, keyed by node id. */
  readonly latest: Map<NodeId, number>;
}

/** The effect of a client's entry on its session. */
export type Admission = 'opened' | 'executed' | 'refused';

export function newReferenceSessions(bounds: SessionBounds): ReferenceSessions {
  return { bounds, logTimeMicros: 0, open: [], latest: new Map() };
}

export function isOpen({ open }: ReferenceSessions, client: NodeId, session: number): boolean {
  return open.some((each) => each.client === client && each.session === session);
}

/** Advances the session clock to the entry's timestamp, and returns the sessions that expire as a result. */
export function advanceLogTime(sessions: ReferenceSessions, entry: LogEntry): OpenSession[] {
  if (entry.stampMicros > sessions.logTimeMicros) sessions.logTimeMicros = entry.stampMicros;
  const { sessionTimeoutMicros } = sessions.bounds;
  if (sessionTimeoutMicros === 0) return [];
  const expired = sessions.open.filter(
    ({ usedAtMicros }) => usedAtMicros + sessionTimeoutMicros < sessions.logTimeMicros,
  );
  if (expired.length > 0) sessions.open = sessions.open.filter((each) => !expired.includes(each));
  return expired;
}

/** Applies a client's entry. Call `advanceLogTime` first. `closed` is the session evicted to make room, if any. */
export function admitEntry(
  sessions: ReferenceSessions,
  { client, session, sequence }: LogEntry,
): { readonly admission: Admission; readonly closed: OpenSession | undefined } {
  const opens = sequence === 0;
  const isAllowed = opens ? session > (sessions.latest.get(client) ?? 0) : isOpen(sessions, client, session);
  if (!isAllowed) return { admission: 'refused', closed: undefined };
  if (opens) sessions.latest.set(client, session);
  sessions.open = sessions.open.filter((each) => each.client !== client);
  sessions.open.push({ client, session, usedAtMicros: sessions.logTimeMicros });
  const closed = sessions.open.length > sessions.bounds.sessionLimit ? sessions.open.shift() : undefined;
  return { admission: opens ? 'opened' : 'executed', closed };
}
