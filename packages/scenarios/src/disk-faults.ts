/** Tells what faults have done to disks. A property excuses a loss only by this, and never by what a node claims. */
import type { Fault, FaultKind, NodeId } from '@barksim/authoring';
import { findFaultDefinition, targetsOf } from '@barksim/authoring/faults';
import type { WorldView } from '@barksim/authoring/observers';

/** Whether a fault so far may have lost or corrupted durable data of the node, or was of one of the `otherKinds`. */
export function hadDiskFault(view: WorldView, node: NodeId, otherKinds: readonly FaultKind[] = []): boolean {
  const counts = (fault: Fault): boolean =>
    otherKinds.includes(fault.kind) || findFaultDefinition(fault.kind)!.damagesDurable?.(fault) === true;
  return view.startedFaults.some((fault) => counts(fault) && targetsOf(fault).includes(node));
}
