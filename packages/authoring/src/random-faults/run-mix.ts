/** Derives a run's fault strategy from the seed alone, so that a campaign doesn't need to share state between runs. */
import { SeededStreams } from '@barksim/sim-core';

/**
 * How a run chooses its faults: at random (`swarm`), at random but with few outages (`calm`), on specific calls
 * (`targeted`) or from one scripted situation (`focus`), among others. Some strategies work through a list of cases
 * from one seed to the next. Their counter, called `turn` or `place`, selects this run's case.
 */
export type RunMix =
  | { readonly sort: 'swarm' | 'calm' | 'triggers' }
  | { readonly sort: 'targeted' | 'targeted-and-swarm'; readonly turn: bigint }
  | { readonly sort: 'focus' | 'failovers'; readonly place: number };

/** The `RunMix` strategies that consecutive seeds cycle through. In every second cycle, `focus` replaces `swarm`. */
const SORTS = ['swarm', 'targeted', 'targeted-and-swarm', 'focus', 'targeted', 'targeted-and-swarm'] as const;

/**
 * Picks a seed's fault strategy. With `hasCalmRuns`, every sixth seed is calm. With `hasFailovers`, every second of the
 * other seeds forces a failover. The rest use `SORTS`.
 */
export function mixOf(seed: string, hasFailovers: boolean, hasCalmRuns = false): RunMix {
  const all = numberOf(seed);
  if (hasCalmRuns && all % 6n === 5n) return { sort: 'calm' };
  const number = hasCalmRuns ? all - all / 6n : all;
  if (!hasFailovers) return mixAt(number);
  return number % 2n === 0n ? mixAt(number / 2n) : { sort: 'failovers', place: Number((number / 2n) % 2n ** 32n) };
}

/**
 * Like `mixOf`, for Linux programs. Faults can't target their network calls, so triggers take their place. Half of the
 * seeds target file operations, or an eighth if there are failovers to test too.
 */
export function mixOfBlackBoxes(seed: string, hasFailovers: boolean, hasFileCalls = false): RunMix {
  const number = Number(numberOf(seed) % 2n ** 32n);
  if (hasFileCalls && hasFailovers && number % 8 === 6) return { sort: 'targeted', turn: BigInt(number >>> 3) };
  if (hasFileCalls && !hasFailovers && [1, 2].includes(number % 4))
    return { sort: 'targeted', turn: BigInt(number >>> 1) };
  if (number % 2 === 0) return { sort: 'triggers' };
  if (!hasFailovers) return { sort: 'swarm' };
  if (number % 8 === 7) return { sort: 'calm' };
  return { sort: 'failovers', place: (number >>> 1) - (number >>> 3) };
}

function numberOf(seed: string): bigint {
  return BigInt(/^\d+$/.test(seed) ? seed : new SeededStreams(seed).stream('faults/mix').next() >>> 0);
}

function mixAt(number: bigint): RunMix {
  const sort = SORTS[Number(number % 6n)]!;
  if (number % 12n === 0n) return { sort: 'swarm' };
  // Both targeted strategies share one counter, so together they cover every target.
  if (sort === 'targeted' || sort === 'targeted-and-swarm') return { sort, turn: number - number / 3n - 1n };
  return { sort: 'focus', place: Number((number / 3n - number / 12n - 1n) % 2n ** 32n) };
}

export interface Turn<Item> {
  readonly item: Item;
  /** How many times `item` appears earlier in the repeating sequence that `takeTurn` cycles through. */
  readonly turn: number;
}

/** Cycles through the items and returns the one at index `place`. An item may be listed more than once. */
export function takeTurn<Item>(items: readonly Item[], place: number): Turn<Item> {
  const round = Math.floor(place / items.length);
  const position = place % items.length;
  const item = items[position]!;
  const countBefore = (end: number): number => items.slice(0, end).filter((each) => each === item).length;
  return { item, turn: round * countBefore(items.length) + countBefore(position) };
}
