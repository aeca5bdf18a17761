/** Checks that a node reports lost entries, and takes part in elections again (Protocol-Aware Recovery, FAST 2018). */
import { termAt, type AppendReply, type RaftState } from '@barksim/barkfs-nodes/raft';
import type { NodeId } from '@barksim/authoring';
import { lastDurableIndex } from '../observed/disk-state.ts';
import { ACKNOWLEDGED_NOT_REFUSED, REPAIRS_END } from '../property-names.ts';
import type { RaftEvent } from '../observed/raft-event.ts';

/**
 * The leader ignores a rejection of entries that the follower has acknowledged, because it looks like an old message.
 * A follower that has lost entries must report the loss instead.
 */
export function checkRejection({ node, before, view, report }: RaftEvent, leader: NodeId, reply: AppendReply): void {
  const { term, prevLogIndex, conflictTerm, conflictIndex } = reply;
  const { acknowledgedTerm, acknowledgedIndex } = before;
  if (term !== acknowledgedTerm || conflictTerm !== 0 || conflictIndex > acknowledgedIndex) return;
  const { role, currentTerm }: RaftState = view.stateOf(leader);
  if (role !== 'leader' || currentTerm !== term) return;
  // The follower has decided to reject before it received the entries.
  if (lastDurableIndex(view, node) >= acknowledgedIndex) return;
  report.violation(
    ACKNOWLEDGED_NOT_REFUSED,
    `${view.nameOf(node)} reports to ${view.nameOf(leader)} that it has lost entries: it has acknowledged entry ${acknowledgedIndex} in term ${term}`,
    `it rejects entries after ${prevLogIndex}, and claims that its log ends at ${conflictIndex - 1}`,
    [node, leader],
  );
}

/**
 * Runs when a node in repair has advanced its commit index. The repair is complete if the node has committed the last
 * entry that it had lost, or an entry of a later term than the one in which it booted: the leader of that term holds
 * all earlier committed entries.
 */
export function checkRepairEnds({ node, state, before, view, report }: RaftEvent): void {
  const { commitIndex, repairIndex, repairTerm } = state;
  const term = termAt(state, commitIndex);
  const hasLastLost = commitIndex >= repairIndex && termAt(state, repairIndex) === repairTerm;
  if (term <= before.bootTerm && !hasLastLost) return;
  report.violation(
    REPAIRS_END,
    `${view.nameOf(node)} ends its repair once it holds all committed entries`,
    `it is still in repair, and has committed entry ${commitIndex} of term ${term}${hasLastLost ? ', and the last entry that it had lost' : `, after a restart in term ${before.bootTerm}`}`,
    [node],
  );
}
