/** Decides from the seed alone which sources of faults a run has. Campaigns therefore share nothing between runs. */
import { SeededStreams } from '@barksim/sim-core';

/** `turn` counts the targeted runs, and `place` those of its sort, from 0. Only an extension draws a focus. */
export type RunMix =
  | { readonly sort: 'swarm' | 'triggers' }
  | { readonly sort: 'targeted' | 'targeted-and-swarm'; readonly turn: bigint }
  | { readonly sort: 'focus' | 'failovers'; readonly place: number };

/** Consecutive seeds take these in turn. Every other `swarm` has a focus instead. */
const SORTS = ['swarm', 'targeted', 'targeted-and-swarm', 'focus', 'targeted', 'targeted-and-swarm'] as const;

/** With failovers, the odd seeds have those, and the even seeds take the other sorts in turn. */
export function mixOf(seed: string, hasFailovers: boolean): RunMix {
  const number = numberOf(seed);
  if (!hasFailovers) return mixAt(number);
  return number % 2n === 0n ? mixAt(number / 2n) : { sort: 'failovers', place: Number((number / 2n) % 2n ** 32n) };
}

/** Black boxes make no calls that faults could target. Their even seeds have triggers instead. */
export function mixOfBlackBoxes(seed: string, hasFailovers: boolean): RunMix {
  const number = Number(numberOf(seed) % 2n ** 32n);
  if (number % 2 === 0) return { sort: 'triggers' };
  if (!hasFailovers || number % 8 === 7) return { sort: 'swarm' };
  return { sort: 'failovers', place: (number >>> 1) - (number >>> 3) };
}

function numberOf(seed: string): bigint {
  return BigInt(/^\d+$/.test(seed) ? seed : new SeededStreams(seed).stream('faults/mix').next() >>> 0);
}

function mixAt(number: bigint): RunMix {
  const sort = SORTS[Number(number % 6n)]!;
  if (number % 12n === 0n) return { sort: 'swarm' };
  // Both targeted sorts work through the same rounds.
  if (sort === 'targeted' || sort === 'targeted-and-swarm') return { sort, turn: number - number / 3n - 1n };
  return { sort: 'focus', place: Number((number / 3n - number / 12n - 1n) % 2n ** 32n) };
}

export interface Turn<Item> {
  readonly item: Item;
  /** The number of turns that the item has had before. */
  readonly turn: number;
}

/** Goes through the items round by round, and returns the one at `place`. An item may be listed several times. */
export function takeTurn<Item>(items: readonly Item[], place: number): Turn<Item> {
  const round = Math.floor(place / items.length);
  const position = place % items.length;
  const item = items[position]!;
  const countBefore = (end: number): number => items.slice(0, end).filter((each) => each === item).length;
  return { item, turn: round * countBefore(items.length) + countBefore(position) };
}
