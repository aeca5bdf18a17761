/** Checks that a node with lost entries takes part in elections again (Protocol-Aware Recovery, FAST 2018). */
import { termAt } from '@barksim/barkfs-nodes/raft';
import { REPAIRS_END } from './property-names.ts';
import type { RaftEvent } from './raft-event.ts';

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
