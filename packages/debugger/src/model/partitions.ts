/** Works out how the network is partitioned from the links that faults have cut or blocked. */
import { addToGroup } from '@barksim/checkers/internal';
import { faultStatuses, type World } from '@barksim/sim-core/internal';
import type { RunNodes } from './run-nodes.ts';

/** How the network is partitioned, starting at event `since`. */
export interface NetworkSplit {
  readonly since: number;
  /** Groups of nodes that are cut off from the same peers. Fully connected nodes don't belong to any side. */
  readonly sides: readonly (readonly number[])[];
  /** The directions in which messages can't get through, as pairs of indexes into `sides`. */
  readonly cuts: readonly (readonly [from: number, to: number])[];
}

export function findSplit(world: World, nodes: RunNodes): NetworkSplit {
  const since = world.eventCount;
  // Avoid touching the links unless necessary: they are created lazily, and a large cluster has many.
  const mayCut = faultStatuses(world).some(
    ({ fault, status }) => status === 'active' && nodes.definitionOf(fault)?.cuts !== undefined,
  );
  const ids = mayCut ? [...nodes.names.keys()] : [];
  const isCut = (from: number, to: number): boolean => {
    if (from === to) return false;
    const link = world.network.link(from, to);
    return link.cutBy.length > 0 || (link.hasImpairments && link.impairments.blockedBy.length > 0);
  };
  const byLinks = new Map<string, number[]>();
  for (const node of ids) {
    const links = [ids.filter((other) => isCut(node, other)), ids.filter((other) => isCut(other, node))];
    if (links.flat().length > 0) addToGroup(byLinks, JSON.stringify(links), node);
  }
  const sides = [...byLinks.values()];
  const cuts = sides.flatMap(([one], from) =>
    sides.flatMap(([other], to) => (isCut(one!, other!) ? [[from, to] as const] : [])),
  );
  return { since, sides, cuts };
}
