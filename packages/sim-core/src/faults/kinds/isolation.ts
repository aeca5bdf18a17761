import type { Target } from '../../values/fault-data.ts';
import { definePartition, drawPartitionWindow, type PartitionWindow } from '../families/partitions.ts';
import { drawNodes } from '../fault-drawing.ts';

export interface IsolationFault extends PartitionWindow {
  readonly kind: 'isolation';
  readonly nodes: readonly Target[];
  /** Nodes that stay connected to all others, such as clients. Default: none. */
  readonly except?: readonly Target[];
}

export const isolation = definePartition<IsolationFault>({
  kind: 'isolation',
  summary: 'each of the nodes is cut off from all other nodes',
  source: 'Jepsen: partition-random-node, isolated primaries',
  fields: [
    { name: 'nodes', type: 'targets', description: 'isolated nodes', details: 'they do not reach each other either' },
    {
      name: 'except',
      type: 'targets',
      default: null,
      description: 'nodes that still reach the isolated nodes, such as clients',
      details: 'absent: none',
    },
  ],
  draw(drawing) {
    const { random, cluster } = drawing;
    const clients = Array.from({ length: cluster.nodeCount }, (_, node) => node).filter(
      (node) => !cluster.servers.includes(node),
    );
    const except = clients.length > 0 && random.chance(300_000) ? { except: clients } : {};
    return [{ kind: 'isolation', nodes: drawNodes(drawing), ...except, ...drawPartitionWindow(drawing) }];
  },
  separates({ nodes, except = [] }, from, to) {
    return (nodes.includes(from) || nodes.includes(to)) && !except.includes(from) && !except.includes(to);
  },
});
