/** Detects injected disk faults, so that checks can tell expected data loss from a bug without trusting the node. */
import type { NodeId } from '@barksim/authoring';
import { findFaultDefinition, targetsOf, type WorldView } from '@barksim/authoring/protocols';

/** Whether the node has been hit by a fault that can lose or corrupt durable data. */
export function hadDiskFault(view: WorldView, node: NodeId): boolean {
  return view.startedFaults.some(
    (fault) => findFaultDefinition(fault.kind)?.damagesDurable === true && targetsOf(fault).includes(node),
  );
}
