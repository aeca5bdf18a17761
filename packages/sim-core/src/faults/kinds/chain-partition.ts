import type { Target } from '../../values/fault-data.ts';
import { shuffled } from '../../random/shuffled.ts';
import { definePartition, drawPartitionWindow, type PartitionWindow } from '../families/partitions.ts';
import { drawEveryNode } from '../fault-drawing.ts';

export interface ChainPartitionFault extends PartitionWindow {
  readonly kind: 'chain-partition';
  readonly nodes: readonly Target[];
}

export const chainPartition = definePartition<ChainPartitionFault>({
  kind: 'chain-partition',
  summary: 'the nodes form a chain, and each reaches only its neighbors',
  source: 'Ng, Haridi and Carbone, Omni-Paxos, EuroSys 2023: the chained scenario',
  fields: [
    { name: 'nodes', type: 'targets', description: 'the chain, in order', details: 'other nodes reach every node' },
  ],
  draw(drawing) {
    const nodes = shuffled(drawing.random, drawEveryNode(drawing));
    return [{ kind: 'chain-partition', nodes, ...drawPartitionWindow(drawing) }];
  },
  separates({ nodes }, from, to) {
    return nodes.includes(from) && nodes.includes(to) && Math.abs(nodes.indexOf(from) - nodes.indexOf(to)) !== 1;
  },
});
