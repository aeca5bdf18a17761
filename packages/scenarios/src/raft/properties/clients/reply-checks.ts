/** Checks that leaders timestamp client entries and reply to clients. Retries would otherwise hide a missing reply. */
import { CONFIGURATION, type KeyValueClientState, type LogEntry } from '@barksim/barkfs-nodes/raft';
import type { WorldView } from '@barksim/authoring/protocols';
import { checkChangeConfirmed } from '../membership/change-request-checks.ts';
import { ANSWERED_WHEN_APPLIED, SESSIONS_REFUSED_FOR_CAUSE, STAMPED_BY_LEADER } from '../property-names.ts';
import type { RaftEvent } from '../observed/raft-event.ts';
import { watchedLastIndex } from '../observed/watched-node.ts';
import { isOpen } from '../reference/reference-sessions.ts';
import type { ReferenceStore } from '../reference/reference-store.ts';

/** Checks that a leader replies for each entry it applies, even if an earlier leader received the request (§8). */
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
      'it did not reply',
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

/**
 * Checks that each session a node reports as expired is also closed in `store`, the checker's own copy of the state.
 * `store` must have applied at least as many entries as the node. More is fine, because sessions never reopen.
 */
export function checkExpiredSessions(
  { node, sent, view, report }: Pick<RaftEvent, 'node' | 'sent' | 'view' | 'report'>,
  store: ReferenceStore,
): void {
  for (const { client, session } of sent.expiredSessions) {
    // Without a session limit, no session ever expires.
    if (store.sessions !== null && !isOpen(store.sessions, client, session)) continue;
    report.violation(
      SESSIONS_REFUSED_FOR_CAUSE,
      `${view.nameOf(node)} never reports an open session as expired`,
      `${view.nameOf(client)}'s session ${session} is still open`,
      [node, client],
    );
  }
}

/** Checks that a leader stamped its new entries with the current time. Only applies if sessions can expire. */
export function checkStamps({ node, state, before, view, report }: RaftEvent): void {
  const now = view.wallClockOf(node);
  for (let index = watchedLastIndex(before) + 1; index <= state.baseIndex + state.log.length; index += 1) {
    const stampMicros = state.log[index - state.baseIndex - 1]?.stampMicros ?? now;
    if (stampMicros === now) continue;
    report.violation(
      STAMPED_BY_LEADER,
      `entry ${index} is stamped with ${view.nameOf(node)}'s wall-clock time when it was appended (${now} us)`,
      `its timestamp is ${stampMicros} us`,
      [node],
    );
  }
}
