/** Common parts of link faults: they affect all links, or those with certain senders or receivers. */
import type { LinkEnds } from '../../engine/faults/fault-effect.ts';
import type { FaultField, Target } from '../../values/fault-data.ts';
import type { NodeId } from '../../values/ids.ts';
import { drawNodes, type FaultDrawing } from '../fault-drawing.ts';

/** Absent: every node. */
export interface LinkFilter {
  readonly from?: readonly Target[];
  readonly to?: readonly Target[];
}

export const LINK_FIELDS: readonly FaultField[] = [
  { name: 'from', type: 'targets', default: null, description: 'affected senders', details: 'absent: every node' },
  { name: 'to', type: 'targets', default: null, description: 'affected receivers', details: 'absent: every node' },
];

export function matchesLink(filter: LinkFilter, link: LinkEnds): boolean {
  return includesNode(filter.from, link.from) && includesNode(filter.to, link.to);
}

function includesNode(list: readonly Target[] | undefined, node: NodeId): boolean {
  return list === undefined || list.includes(node);
}

/** All links, or the links from or to some nodes. */
export function drawLinks(drawing: FaultDrawing): LinkFilter {
  const choice = drawing.random.int(0, 2);
  if (choice === 0) return {};
  return choice === 1 ? { from: drawNodes(drawing) } : { to: drawNodes(drawing) };
}
