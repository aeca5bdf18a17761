/** Identifies the sides of a partition. Each side has a letter, so that the page doesn't rely on color alone. */
import type { NetworkSplit, RunOverview } from '@barksim/debugger';
import { SIDE_COLORS, type PageColors } from './palette.ts';

const WHOLE: NetworkSplit = { since: 0, sides: [], cuts: [] };

/** Returns how the network is partitioned after the given event. */
export function splitAt({ splits }: RunOverview, index: number): NetworkSplit {
  return splits.findLast(({ since }) => since <= index) ?? WHOLE;
}

/** Returns which side of a network partition a node is on, or -1 if it can reach every other node. */
export function sideOf({ sides }: NetworkSplit, node: number): number {
  return sides.findIndex((side) => side.includes(node));
}

export function letterOf(side: number): string {
  return side < 26 ? String.fromCharCode(65 + side) : String(side + 1);
}

/** Returns a side's color name, which is both a palette key and a CSS class. */
export function colorOf(side: number): keyof PageColors {
  return SIDE_COLORS[side % SIDE_COLORS.length]!;
}

/** Whether messages from side `from` to side `to` are blocked. */
export function isCut({ cuts }: NetworkSplit, from: number, to: number): boolean {
  return cuts.some(([one, other]) => one === from && other === to);
}

/** Describes which sides are disconnected, as in `A cannot reach B; B and C cannot reach each other`. */
export function describeCuts(split: NetworkSplit): string {
  const { sides, cuts } = split;
  if (cuts.length === sides.length * (sides.length - 1)) return 'cannot reach each other';
  const parts = cuts.flatMap(([from, to]) => {
    if (!isCut(split, to, from)) return `${letterOf(from)} cannot reach ${letterOf(to)}`;
    return from < to ? `${letterOf(from)} and ${letterOf(to)} cannot reach each other` : [];
  });
  return parts.join('; ');
}
