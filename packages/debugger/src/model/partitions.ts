/** Finds the sides of the network, from the links that faults cut or block. */
import { faultStatuses, type World } from '@barksim/sim-core/internal';
import type { RunNodes } from './run-nodes.ts';

/** The network from an event on, until the next split. */
export interface NetworkSplit {
  readonly since: number;
  /** The nodes of a side have the same cut links. A node without cut links is on no side. Empty if nothing is cut. */
  readonly sides: readonly (readonly number[])[];
  /** The pairs of sides between which no message arrives, in this direction. Positions in `sides`. */
  readonly cuts: readonly (readonly [from: number, to: number])[];
}

export function findSplit(world: World, nodes: RunNodes): NetworkSplit {
  const since = world.eventCount;
  // A large cluster has many links, which the network builds on demand.
  const mayCut = faultStatuses(world).some(
    ({ fault, status }) => status === 'active' && nodes.definitionOf(fault)?.cuts !== undefined,
  );
  const ids = mayCut ? [...nodes.names.keys()] : [];
  const isCut = (from: number, to: number): boolean => {
    if (from === to) return false;
    const link = world.network.link(from, to);
    return link.cuts > 0 || (link.hasImpairments && link.impairments.blocks > 0);
  };
  const byLinks = new Map<string, number[]>();
  for (const node of ids) {
    const links = [ids.filter((other) => isCut(node, other)), ids.filter((other) => isCut(other, node))];
    const key = JSON.stringify(links);
    if (links.flat().length > 0) byLinks.set(key, [...(byLinks.get(key) ?? []), node]);
  }
  const sides = [...byLinks.values()];
  const cuts = sides.flatMap(([one], from) =>
    sides.flatMap(([other], to) => (isCut(one!, other!) ? [[from, to] as const] : [])),
  );
  return { since, sides, cuts };
}
