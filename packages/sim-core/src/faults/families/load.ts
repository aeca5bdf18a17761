/** Common parts of load faults: they affect only nodes with a limited capacity. */
import type { World } from '../../engine/world.ts';
import type { Target } from '../../values/fault-data.ts';
import type { NodeId } from '../../values/ids.ts';
import type { FaultDrawing } from '../fault-drawing.ts';

/** Checks that the nodes have a capacity. Roles are not resolved yet, and are not checked. */
export function capacityProblem(nodes: readonly Target[], world: World): string | undefined {
  for (const target of nodes) {
    const node = typeof target === 'number' ? world.nodes[target] : undefined;
    if (node !== undefined && !node.work.hasCapacity)
      return `nodes includes ${node.name}, which has no capacity; expected nodes with a capacity`;
  }
  return undefined;
}

export function drawLoadedServers({ random, cluster }: FaultDrawing): NodeId[] {
  const nodes = cluster.servers.filter(() => random.chance(400_000));
  return nodes.length > 0 ? nodes : [random.pick(cluster.servers)];
}
