/** The sides of a partition. Each has a letter, so that the page does not depend on their colors. */
import type { NetworkSplit, RunOverview } from '@barksim/debugger';

const SIDE_COLORS = 3;
const WHOLE: NetworkSplit = { since: 0, sides: [], cuts: [] };

/** Returns the network after an event. */
export function splitAt({ splits }: RunOverview, index: number): NetworkSplit {
  return splits.findLast(({ since }) => since <= index) ?? WHOLE;
}

/** Returns -1 for a node that reaches all others. */
export function sideOf({ sides }: NetworkSplit, node: number): number {
  return sides.findIndex((side) => side.includes(node));
}

export function letterOf(side: number): string {
  return side < 26 ? String.fromCharCode(65 + side) : String(side + 1);
}

/** Returns the name of the side's color, in the palette and in the style sheet. */
export function colorOf(side: number): `side${0 | 1 | 2}` {
  return `side${(side % SIDE_COLORS) as 0 | 1 | 2}`;
}

/** Whether messages from one side do not reach the other. */
export function isCut({ cuts }: NetworkSplit, from: number, to: number): boolean {
  return cuts.some(([one, other]) => one === from && other === to);
}

/** Such as `cannot reach each other`, or `A cannot reach B; B and C cannot reach each other`. */
export function describeCuts(split: NetworkSplit): string {
  const { sides, cuts } = split;
  if (cuts.length === sides.length * (sides.length - 1)) return 'cannot reach each other';
  const parts = cuts.flatMap(([from, to]) => {
    if (!isCut(split, to, from)) return `${letterOf(from)} cannot reach ${letterOf(to)}`;
    return from < to ? `${letterOf(from)} and ${letterOf(to)} cannot reach each other` : [];
  });
  return parts.join('; ');
}
