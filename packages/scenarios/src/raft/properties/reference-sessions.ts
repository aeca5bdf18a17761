/**
 * Computes which client sessions are open after a log entry (dissertation 6.3). A second, simpler implementation, to
 * compare the nodes with.
 */
import type { LogEntry, OpenSession, SessionExpiry } from '@barksim/barkfs-nodes/raft';
import type { Micros } from '@barksim/authoring';

export interface SessionBounds {
  /** Maximum number of open sessions. 0: sessions never expire, and are not opened explicitly. */
  readonly sessionLimit: number;
  readonly sessionTimeoutMicros: Micros;
}

/** The latest session of a client. */
interface KnownSession {
  session: number;
  isOpen: boolean;
  usedAtIndex: number;
  usedAtMicros: Micros;
}

export interface ReferenceSessions {
  readonly bounds: SessionBounds;
  /** The latest wall-clock time in the log so far. */
  logTimeMicros: Micros;
  /** Indexed by client number. */
  known: KnownSession[];
}

/** The effect of a client's entry on its session. */
export type Admission = 'opened' | 'executed' | 'refused';

export function newReferenceSessions(bounds: SessionBounds): ReferenceSessions {
  return { bounds, logTimeMicros: 0, known: [] };
}

/** Advances the log time to that of the entry. Returns the clients whose sessions expire. */
export function advanceLogTime(sessions: ReferenceSessions, entry: LogEntry): number[] {
  if (entry.stampMicros > sessions.logTimeMicros) sessions.logTimeMicros = entry.stampMicros;
  const { sessionTimeoutMicros } = sessions.bounds;
  if (sessionTimeoutMicros === 0) return [];
  return closeWhere(sessions, (row) => row.usedAtMicros + sessionTimeoutMicros < sessions.logTimeMicros);
}

/**
 * Applies a client's entry, after `advanceLogTime`. `closed` lists the clients whose sessions are closed to make room.
 */
export function admitEntry(
  sessions: ReferenceSessions,
  client: number,
  entry: LogEntry,
  index: number,
): { readonly admission: Admission; readonly closed: number[] } {
  while (sessions.known.length <= client)
    sessions.known.push({ session: 0, isOpen: false, usedAtIndex: 0, usedAtMicros: 0 });
  const row = sessions.known[client]!;
  const { session, sequence } = entry;
  if (sequence === 0) {
    if (session <= row.session) return { admission: 'refused', closed: [] };
    sessions.known[client] = { session, isOpen: true, usedAtIndex: index, usedAtMicros: sessions.logTimeMicros };
    return { admission: 'opened', closed: closeLeastUsed(sessions) };
  }
  if (!row.isOpen || row.session !== session) return { admission: 'refused', closed: [] };
  row.usedAtIndex = index;
  row.usedAtMicros = sessions.logTimeMicros;
  return { admission: 'executed', closed: [] };
}

function closeLeastUsed(sessions: ReferenceSessions): number[] {
  const open = sessions.known.filter(({ isOpen }) => isOpen);
  if (open.length <= sessions.bounds.sessionLimit) return [];
  const oldest = Math.min(...open.map(({ usedAtIndex }) => usedAtIndex));
  return closeWhere(sessions, ({ usedAtIndex }) => usedAtIndex === oldest);
}

function closeWhere(sessions: ReferenceSessions, hasExpired: (row: KnownSession) => boolean): number[] {
  const closed: number[] = [];
  sessions.known.forEach((row, client) => {
    if (!row.isOpen || !hasExpired(row)) return;
    row.isOpen = false;
    closed.push(client);
  });
  return closed;
}

/** Returns the session state that a node has after the same entry. The least recently used session is first. */
export function expectedExpiry(sessions: ReferenceSessions, firstClient: number): SessionExpiry {
  const open: OpenSession[] = [];
  for (const row of sessions.known.filter(({ isOpen }) => isOpen).sort((a, b) => a.usedAtIndex - b.usedAtIndex)) {
    open.push({
      client: firstClient + sessions.known.indexOf(row),
      session: row.session,
      usedAtMicros: row.usedAtMicros,
    });
  }
  return { logTimeMicros: sessions.logTimeMicros, open };
}
