/** Some kinds of nodes do not support all faults. For example, the disk of a real server is never full. */
import { targetsOf, type Fault, type NodeId } from '@barksim/sim-core';
import type { SwarmCluster } from './kinds/drawing.ts';

type Nodes = Pick<SwarmCluster, 'nodeKinds'>;

export function supportsFault({ nodeKinds }: Nodes, node: NodeId, kind: string): boolean {
  return nodeKinds?.[node]?.unsupportedFaults?.includes(kind) !== true;
}

/** Returns a target that does not support the fault. `names` are those of the nodes. Other roles are left out. */
export function findUnsupportedTarget(nodes: Nodes, fault: Fault, names: readonly string[] = []): NodeId | undefined {
  if (nodes.nodeKinds?.some(({ unsupportedFaults }) => unsupportedFaults?.includes(fault.kind)) !== true)
    return undefined;
  return targetsOf(fault)
    .map((target) => (typeof target === 'number' ? target : names.indexOf(target)))
    .find((node) => !supportsFault(nodes, node, fault.kind));
}
