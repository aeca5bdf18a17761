import { pauseNode, resumeNode } from '../../engine/node/node-life.ts';
import { NODES_FIELD, type FaultWindow, type Target } from '../../values/fault-data.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { drawNodes } from '../fault-drawing.ts';

export interface PauseFault extends FaultWindow {
  readonly kind: 'pause';
  readonly nodes: readonly Target[];
}

export const pause: FaultDefinition<PauseFault> = {
  kind: 'pause',
  family: 'processes',
  summary: 'no handlers run; messages and timers wait until the end, while clocks and disks continue',
  source:
    'long garbage collections and migrated virtual machines (Kleppmann, Designing Data-Intensive Applications, chapter 8)',
  fields: [NODES_FIELD],
  frequency: 'often',
  draw: (drawing) => [{ kind: 'pause', nodes: drawNodes(drawing), at: drawing.at, until: drawing.until }],
  impairs: ({ nodes }) => nodes,
  begin(_fault, nodes) {
    for (const node of nodes) pauseNode(node);
  },
  end(_fault, nodes, world) {
    for (const node of nodes) resumeNode(node, world);
  },
};
