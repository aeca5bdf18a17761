/**
 * Checks that leaders stamp the entries of clients, and reply to them. Clients retry and ask other nodes, so no other
 * property shows a missing reply.
 */
import { CONFIGURATION, type KeyValueClientState, type LogEntry } from '@barksim/barkfs-nodes/raft';
import type { WorldView } from '@barksim/authoring/protocols';
import { checkChangeConfirmed } from '../membership/change-request-checks.ts';
import { ANSWERED_WHEN_APPLIED, SESSIONS_REFUSED_FOR_CAUSE, STAMPED_BY_LEADER } from '../property-names.ts';
import type { RaftEvent } from '../observed/raft-event.ts';
import { watchedLastIndex } from '../observed/watched-node.ts';
import { isOpen } from '../reference/reference-sessions.ts';
import type { ReferenceStore } from '../reference/reference-store.ts';

/** §8: runs after a leader has applied entries. Any leader replies, even if an earlier one has received the request. */
export function checkReplies(event: RaftEvent): void {
  const { node, state, before, sent, clusterSize, view, report } = event;
  for (let index = before.lastApplied + 1; index <= state.lastApplied; index += 1) {
    const entry = state.log[index - state.baseIndex - 1];
    if (entry === undefined) continue;
    if (entry.client === CONFIGURATION) checkChangeConfirmed(event, index, entry);
    if (entry.client < 0 || (sent.repliesTo & (1 << (entry.client - clusterSize))) !== 0) continue;
    if (!isAwaited(entry, view)) continue;
    report.violation(
      ANSWERED_WHEN_APPLIED,
      `leader ${view.nameOf(node)} replies to ${view.nameOf(entry.client)} when it applies entry ${index}`,
      'it does not reply',
      [node, entry.client],
    );
  }
}

/** Whether the client is waiting for this operation, or for the session that the entry opens. */
function isAwaited({ client, session, sequence }: LogEntry, view: WorldView): boolean {
  if (view.kindOf(client) !== 'kv-client' || !view.isUp(client)) return false;
  const state: KeyValueClientState = view.stateOf(client);
  if (state.session !== session) return false;
  return sequence === 0 ? state.isOpening : state.command !== null && state.sequence === sequence;
}

/** Runs once the reference store has all entries that the node has applied. A closed session never opens again. */
export function checkExpiredSessions({ node, sent, view, report }: RaftEvent, store: ReferenceStore): void {
  for (const { client, session } of sent.expiredSessions) {
    if (store.sessions === null || !isOpen(store.sessions, client, session)) continue;
    report.violation(
      SESSIONS_REFUSED_FOR_CAUSE,
      `${view.nameOf(node)} reports a session as expired only if it is`,
      `session ${session} of ${view.nameOf(client)} is open`,
      [node, client],
    );
  }
}

/** Runs when a leader whose sessions expire has appended entries. The clock has not moved since. */
export function checkStamps({ node, state, before, view, report }: RaftEvent): void {
  const now = view.wallClockOf(node);
  for (let index = watchedLastIndex(before) + 1; index <= state.baseIndex + state.log.length; index += 1) {
    const stampMicros = state.log[index - state.baseIndex - 1]?.stampMicros ?? now;
    if (stampMicros === now) continue;
    report.violation(
      STAMPED_BY_LEADER,
      `entry ${index} has the time at which ${view.nameOf(node)} appended it: ${now} us by its wall clock`,
      `it has ${stampMicros} us`,
      [node],
    );
  }
}
