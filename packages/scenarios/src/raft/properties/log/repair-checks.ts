/** Checks that a node reports lost entries and later rejoins elections (Protocol-Aware Recovery, FAST 2018). */
import { termAt, type AppendReply, type RaftState } from '@barksim/barkfs-nodes/raft';
import type { NodeId } from '@barksim/authoring';
import { lastDurableIndex } from '../observed/disk-state.ts';
import { ACKNOWLEDGED_NOT_REFUSED, REPAIRS_END } from '../property-names.ts';
import { messageOf, type RaftEvent } from '../observed/raft-event.ts';

/**
 * Checks that a follower that lost acknowledged entries reports the loss instead of rejecting AppendEntries. The leader
 * would ignore the rejection, because it looks like a stale message.
 */
export function checkRejection({ node, before, view, report }: RaftEvent, leader: NodeId, reply: AppendReply): void {
  const { term, prevLogIndex, conflictTerm, conflictIndex } = reply;
  const { acknowledgedTerm, acknowledgedIndex } = before;
  if (term !== acknowledgedTerm || conflictTerm !== 0 || conflictIndex > acknowledgedIndex) return;
  // A follower rightly rejects a request from an earlier term. If the reply waited for a sync, its request is unknown.
  const request = messageOf(view);
  if (request?.type !== 'append-entries' || request.term !== term) return;
  const { role, currentTerm }: RaftState = view.stateOf(leader);
  if (role !== 'leader' || currentTerm !== term) return;
  // The rejection is outdated, because the follower has since received the entries.
  if (lastDurableIndex(view, node) >= acknowledgedIndex) return;
  report.violation(
    ACKNOWLEDGED_NOT_REFUSED,
    `${view.nameOf(node)} reports its lost entries to ${view.nameOf(leader)}, because it acknowledged entry ` +
      `${acknowledgedIndex} in term ${term}`,
    `it rejected the entries after ${prevLogIndex}, claiming that its log ends at entry ${conflictIndex - 1}`,
    [node, leader],
  );
}

/**
 * Checks that a node that lost log entries leaves repair mode once it has caught up. It has caught up when it commits
 * the last entry it lost. Committing an entry from a term that began after it booted also counts, because that term's
 * leader has all earlier committed entries.
 */
export function checkRepairEnds({ node, state, before, view, report }: RaftEvent): void {
  const { commitIndex, repairIndex, repairTerm } = state;
  const term = termAt(state, commitIndex);
  const hasLastLost = commitIndex >= repairIndex && termAt(state, repairIndex) === repairTerm;
  if (term <= before.bootTerm && !hasLastLost) return;
  const reason = hasLastLost ? 'it has recovered the last entry it lost' : `it restarted in term ${before.bootTerm}`;
  report.violation(
    REPAIRS_END,
    `${view.nameOf(node)} ends its repair once it holds all committed entries`,
    `it is still repairing after committing entry ${commitIndex} of term ${term}, although ${reason}`,
    [node],
  );
}
