import type { Target } from '../../values/fault-data.ts';
import { shuffled } from '../../random/shuffled.ts';
import { definePartition, drawPartitionWindow, type PartitionWindow } from '../families/partitions.ts';
import { drawEveryNode } from '../fault-drawing.ts';

export interface RingPartitionFault extends PartitionWindow {
  readonly kind: 'ring-partition';
  readonly nodes: readonly Target[];
}

export const ringPartition = definePartition<RingPartitionFault>({
  kind: 'ring-partition',
  summary: 'the nodes form a ring, and each reaches only its two neighbors',
  source: 'Jepsen: partition-majorities-ring',
  fields: [
    { name: 'nodes', type: 'targets', description: 'the ring, in order', details: 'other nodes reach every node' },
  ],
  draw(drawing) {
    const nodes = shuffled(drawing.random, drawEveryNode(drawing));
    return [{ kind: 'ring-partition', nodes, ...drawPartitionWindow(drawing) }];
  },
  separates({ nodes }, from, to) {
    const distance = Math.abs(nodes.indexOf(from) - nodes.indexOf(to));
    return nodes.includes(from) && nodes.includes(to) && distance !== 1 && distance !== nodes.length - 1;
  },
});
