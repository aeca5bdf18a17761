import type { Target } from '../../values/fault-data.ts';
import { definePartition, drawPartitionWindow, type PartitionWindow } from '../families/partitions.ts';
import { drawNode, drawServerId } from '../fault-drawing.ts';

export interface PartialPartitionFault extends PartitionWindow {
  readonly kind: 'partial-partition';
  readonly pairs: readonly (readonly [Target, Target])[];
}

export const partialPartition = definePartition<PartialPartitionFault>({
  kind: 'partial-partition',
  summary: 'some pairs of nodes cannot reach each other, but other nodes reach both',
  source: 'Alfatafta et al., Toward a Generic Fault Tolerance Technique for Partial Network Partitioning, OSDI 2020',
  fields: [{ name: 'pairs', type: 'pairs', description: 'pairs of nodes that cannot reach each other' }],
  draw(drawing) {
    const pairs: [Target, Target][] = [];
    const count = drawing.random.int(1, 4);
    for (let i = 0; i < count; i += 1) pairs.push([drawNode(drawing), drawServerId(drawing)]);
    return [{ kind: 'partial-partition', pairs, ...drawPartitionWindow(drawing) }];
  },
  separates: ({ pairs }, from, to) => pairs.some((pair) => pair.includes(from) && pair.includes(to)),
});
