import type { Target } from '../../values/fault-data.ts';
import { shuffled } from '../../random/shuffled.ts';
import { definePartition, drawPartitionWindow, groupOf, type PartitionWindow } from '../families/partitions.ts';
import { drawNode } from '../fault-drawing.ts';

export interface BridgePartitionFault extends PartitionWindow {
  readonly kind: 'bridge-partition';
  readonly bridge: Target;
  readonly groups: readonly (readonly Target[])[];
}

/**
 * The role of the bridge node while the partition lasts, so that other faults can target it. A scenario may define its
 * own role of this name.
 */
const BRIDGE_ROLE = 'bridge';

export const bridgePartition = definePartition<BridgePartitionFault>({
  kind: 'bridge-partition',
  summary: 'groups of nodes are separated, except for one node that reaches all of them',
  source: 'Jepsen: the bridge nemesis',
  fields: [
    { name: 'bridge', type: 'target', description: 'the node that reaches all groups' },
    { name: 'groups', type: 'groups', description: 'lists of nodes', details: 'they may include the bridge' },
  ],
  roles: { [BRIDGE_ROLE]: ({ bridge }) => bridge },
  // Sometimes the bridge then crashes.
  draw(drawing) {
    const { random, at, until, cluster } = drawing;
    const [first = 0, ...rest] = shuffled(random, cluster.servers);
    const groups = [rest.filter((_, place) => place % 2 === 0), rest.filter((_, place) => place % 2 === 1)];
    const bridge: Target = random.chance(300_000) ? drawNode(drawing) : first;
    const partition = { kind: 'bridge-partition', bridge, groups, ...drawPartitionWindow(drawing) } as const;
    const crashesAt = at + Math.floor((until - at) / 4);
    return random.chance(200_000) && crashesAt > at
      ? [partition, { kind: 'crash', nodes: [BRIDGE_ROLE], at: crashesAt, until }]
      : [partition];
  },
  separates({ bridge, groups }, from, to) {
    if (from === bridge || to === bridge) return false;
    const [fromGroup, toGroup] = [groupOf(groups, from), groupOf(groups, to)];
    return fromGroup >= 0 && toGroup >= 0 && fromGroup !== toGroup;
  },
});
