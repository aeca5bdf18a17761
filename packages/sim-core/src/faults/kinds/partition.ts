import type { Target } from '../../values/fault-data.ts';
import type { NodeId } from '../../values/ids.ts';
import { definePartition, drawPartitionWindow, groupOf, type PartitionWindow } from '../families/partitions.ts';
import { drawEveryNode } from '../fault-drawing.ts';

export interface PartitionFault extends PartitionWindow {
  readonly kind: 'partition';
  readonly groups: readonly (readonly Target[])[];
  /** The group (0: the first) that all other nodes join. Default: other nodes reach every node. */
  readonly othersJoin?: number;
}

export const partition = definePartition<PartitionFault>({
  kind: 'partition',
  summary: 'groups of nodes cannot reach each other',
  source: 'Bailis and Kingsbury, The Network is Reliable, ACM Queue 2014',
  fields: [
    { name: 'groups', type: 'groups', description: 'lists of nodes' },
    {
      name: 'othersJoin',
      type: 'count',
      default: null,
      description: 'number of the group (from 0) that other nodes, such as clients, join',
      details: 'absent: they reach every node',
    },
  ],
  frequency: 'often',
  draw(drawing) {
    const { random, cluster } = drawing;
    const everyNode = drawEveryNode(drawing);
    const side: Target[] = cluster.roles.length > 0 && random.chance(400_000) ? [random.pick(cluster.roles)] : [];
    for (const node of everyNode) if (random.chance(side.length === 1 ? 250_000 : 500_000)) side.push(node);
    const othersJoin = random.chance(200_000) ? { othersJoin: random.int(0, 1) } : {};
    return [{ kind: 'partition', groups: [side, everyNode], ...othersJoin, ...drawPartitionWindow(drawing) }];
  },
  separates(fault, from, to) {
    const [fromGroup, toGroup] = [sideOf(fault, from), sideOf(fault, to)];
    return fromGroup >= 0 && toGroup >= 0 && fromGroup !== toGroup;
  },
});

function sideOf({ groups, othersJoin = -1 }: PartitionFault, node: NodeId): number {
  const group = groupOf(groups, node);
  return group >= 0 ? group : othersJoin;
}
