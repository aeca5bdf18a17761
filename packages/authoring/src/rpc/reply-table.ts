/**
 * Replies of a service to requests that must be executed at most once. The table is part of the replicated state, so that it
 * survives a change of leader. A repeated request gets the stored reply.
 *
 * A caller first opens a session. If there are too many, the least recently used one is closed. Requests of a closed
 * session are refused, because the service no longer knows whether it has executed them.
 */
import type { NodeId } from '@barksim/sim-core';

/** Part of each such request. */
export interface OnceHeader {
  readonly session: number;
  /** Number of the call (`calls.ts`). The same in all attempts. */
  readonly request: number;
  /** The first call that the caller has not ended. Replies to earlier ones can be dropped. */
  readonly firstOpen: number;
}

/** The sessions of a service. An empty table is `{ nextSession: 1, sessions: new Map() }`. */
export interface ReplyTable<Reply = any> {
  nextSession: number;
  /** In order of last use. */
  sessions: Map<number, CallerSession<Reply>>;
}

/** The session of one caller. */
export interface CallerSession<Reply = any> extends RepliesOf<Reply> {
  readonly caller: NodeId;
  /** Number of the call that opened the session. */
  readonly openedBy: number;
}

/** The replies to one caller, by request number. */
export interface RepliesOf<Reply = any> {
  firstOpen: number;
  replies: Map<number, Reply>;
}

/**
 * Returns the number of the session. A repeated request returns the same one.
 *
 * @example
 * import { openSession, type ReplyTable } from 'barksim/protocols';
 *
 * const table: ReplyTable = { nextSession: 1, sessions: new Map() };
 * const session = openSession(table, 4, 1001, 100); // node 4 has asked in its call 1001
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
 * Returns the session of a request, or undefined if it is closed. Its first request closes the earlier sessions of the same
 * caller, so that requests from before a restart cannot take effect any more.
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
 * Returns whether to execute a request. `repeated`: there is a stored reply. `ended`: the caller does not wait for a reply
 * any more, so the request must not be executed either. Drops replies that the caller does not need.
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

/** A reply table as it is stored in snapshots: without maps, which JSON does not have. */
export interface SavedReplyTable<Reply = any> {
  readonly nextSession: number;
  readonly sessions: readonly SavedSession<Reply>[];
}

interface SavedSession<Reply> extends Omit<CallerSession<Reply>, 'replies'> {
  readonly number: number;
  readonly replies: readonly (readonly [number, Reply])[];
}

/**
 * Returns a copy of the table that JSON can store.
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
 * Returns the table that `saveReplyTable` has stored.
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
