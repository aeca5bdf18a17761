/**
 * Provides at-most-once execution by storing a service's replies, so that a retried request gets the stored reply. The
 * table is part of the replicated state, so it survives leader changes.
 *
 * A caller first opens a session. If there are too many, the least recently used one is closed. Requests in a closed
 * session are rejected, because the service no longer knows whether it executed them.
 */
import type { NodeId } from '@barksim/sim-core';

/** The header of a request that must be executed at most once. */
export interface OnceHeader {
  readonly session: number;
  /** The call number (see `calls.ts`), which is the same for all attempts. */
  readonly request: number;
  /** The number of the caller's oldest open call. Replies to earlier calls can be dropped. */
  readonly firstOpen: number;
}

/** A service's sessions and their stored replies. An empty table is `{ nextSession: 1, sessions: new Map() }`. */
export interface ReplyTable<Reply = any> {
  nextSession: number;
  /** Sessions by number, least recently used first. */
  sessions: Map<number, CallerSession<Reply>>;
}

/** One caller's session. */
export interface CallerSession<Reply = any> extends RepliesOf<Reply> {
  readonly caller: NodeId;
  /** The call number of the request that opened the session. */
  readonly openedBy: number;
}

/** The replies to one caller, by request number. */
export interface RepliesOf<Reply = any> {
  firstOpen: number;
  replies: Map<number, Reply>;
}

/**
 * Opens a session and returns its number. Retrying the same request returns the same session.
 *
 * @example
 * import { openSession, type ReplyTable } from 'barksim/protocols';
 *
 * const table: ReplyTable = { nextSession: 1, sessions: new Map() };
 * const session = openSession(table, 4, 1001, 100); // requested by node 4 in call 1001
 */
export function openSession(table: ReplyTable, caller: NodeId, request: number, maxSessions: number): number {
  for (const [number, session] of table.sessions) {
    if (session.caller === caller && session.openedBy === request) return number;
  }
  const number = table.nextSession;
  table.nextSession += 1;
  table.sessions.set(number, { caller, openedBy: request, firstOpen: 0, replies: new Map() });
  if (table.sessions.size > maxSessions) {
    const [leastRecentlyUsed] = table.sessions.keys();
    table.sessions.delete(leastRecentlyUsed!);
  }
  return number;
}

/**
 * Returns a request's session, or undefined if the session is closed. The first request in a session closes the
 * caller's earlier sessions, so that requests sent before a restart can no longer take effect.
 *
 * @example
 * import { useSession, type OnceHeader, type ReplyTable } from 'barksim/protocols';
 *
 * function isOpen(table: ReplyTable, once: OnceHeader) {
 *   return useSession(table, once) !== undefined;
 * }
 */
export function useSession<Reply>(
  table: ReplyTable<Reply>,
  { session: number }: OnceHeader,
): CallerSession<Reply> | undefined {
  const session = table.sessions.get(number);
  if (session === undefined) return undefined;
  if (session.firstOpen === 0) {
    for (const [other, { caller }] of table.sessions) {
      if (caller === session.caller && other < number) table.sessions.delete(other);
    }
  }
  table.sessions.delete(number);
  table.sessions.set(number, session);
  return session;
}

/**
 * Classifies a request, which should only be executed if it is `new`. `repeated` means that there is a stored reply,
 * and `ended` means that the caller has stopped waiting. Also drops the replies that the caller no longer needs.
 *
 * @example
 * import { admitRequest, type OnceHeader, type RepliesOf } from 'barksim/protocols';
 *
 * function executeOnce(known: RepliesOf<string>, once: OnceHeader, execute: () => string) {
 *   if (admitRequest(known, once) === 'new') known.replies.set(once.request, execute());
 *   return known.replies.get(once.request);
 * }
 */
export function admitRequest(known: RepliesOf, { request, firstOpen }: OnceHeader): 'new' | 'repeated' | 'ended' {
  if (firstOpen > known.firstOpen) {
    known.firstOpen = firstOpen;
    for (const number of Array.from(known.replies.keys())) {
      if (number < firstOpen) known.replies.delete(number);
    }
  }
  if (request < known.firstOpen) return 'ended';
  return known.replies.has(request) ? 'repeated' : 'new';
}

/** A reply table as stored in snapshots. It uses arrays because JSON doesn't support maps. */
export interface SavedReplyTable<Reply = any> {
  readonly nextSession: number;
  readonly sessions: readonly SavedSession<Reply>[];
}

interface SavedSession<Reply> extends Omit<CallerSession<Reply>, 'replies'> {
  readonly number: number;
  readonly replies: readonly (readonly [number, Reply])[];
}

/**
 * Returns a JSON-serializable copy of the table.
 *
 * @example
 * import { saveReplyTable, type ReplyTable } from 'barksim/protocols';
 *
 * const snapshotOf = (table: ReplyTable) => JSON.stringify(saveReplyTable(table));
 */
export function saveReplyTable<Reply>({ nextSession, sessions }: ReplyTable<Reply>): SavedReplyTable<Reply> {
  const save = ([number, session]: [number, CallerSession<Reply>]): SavedSession<Reply> => ({
    number,
    ...session,
    replies: Array.from(session.replies),
  });
  return { nextSession, sessions: Array.from(sessions, save) };
}

/**
 * Restores a table saved by `saveReplyTable`.
 *
 * @example
 * import { loadReplyTable } from 'barksim/protocols';
 *
 * const tableOf = (snapshot: string) => loadReplyTable(JSON.parse(snapshot));
 */
export function loadReplyTable<Reply>({ nextSession, sessions }: SavedReplyTable<Reply>): ReplyTable<Reply> {
  const load = ({ number, ...session }: SavedSession<Reply>): [number, CallerSession<Reply>] => [
    number,
    { ...session, replies: new Map(session.replies) },
  ];
  return { nextSession, sessions: new Map(sessions.map(load)) };
}
