/** Tells what faults have done to disks. A property excuses a loss only by this, and never by what a node claims. */
import type { FaultKind, NodeId } from '@barksim/authoring';
import { findFaultDefinition, targetsOf, type WorldView } from '@barksim/authoring/protocols';

/** Whether a fault so far may have lost or corrupted durable data of the node, or was of one of the `otherKinds`. */
export function hadDiskFault(view: WorldView, node: NodeId, otherKinds: readonly FaultKind[] = []): boolean {
  return view.startedFaults.some((fault) => {
    const isDamaging = findFaultDefinition(fault.kind)?.damagesDurable?.(fault) === true;
    return (isDamaging || otherKinds.some((kind) => kind === fault.kind)) && targetsOf(fault).includes(node);
  });
}
