/**
 * Checks that a node only claims a loss that a fault has caused. Other checks excuse a node that is retired or in repair,
 * so a node could otherwise excuse itself.
 */
import type { RaftState } from '@barksim/barkfs-nodes/raft';
import type { FaultKind, NodeId } from '@barksim/authoring';
import type { Reporter, WorldView } from '@barksim/authoring/observers';
import { hadDiskFault } from '../../disk-faults.ts';
import { hasLostDisk, isInRepair } from './disk-state.ts';
import { LOSSES_HAVE_CAUSE } from './property-names.ts';

/** These lose no durable data, but a node cannot tell their effect from damage. */
const LIKE_DAMAGE: readonly FaultKind[] = ['torn-write', 'reordered-writes', 'misdirected-read'];

/** Runs after a boot, which is when a node notices a loss. */
export function checkLossHasCause(view: WorldView, report: Reporter, node: NodeId): void {
  const isRetired = (view.stateOf(node) as RaftState).isRetired || hasLostDisk(view, node);
  if (!(isRetired || isInRepair(view, node)) || hadDiskFault(view, node, LIKE_DAMAGE)) return;
  report.violation(
    LOSSES_HAVE_CAUSE,
    `${view.nameOf(node)}, whose disk had no fault, takes part in the cluster`,
    isRetired ? 'it acts as if it had lost its disk' : 'it acts as if it had lost entries',
    [node],
  );
}
