/** An integer-only random stream built on pure-rand's xoroshiro128+. Its state can be restored in place. */
import { uniformInt } from 'pure-rand/distribution/uniformInt';
import { xoroshiro128plusFromState } from 'pure-rand/generator/xoroshiro128plus';
import type { RandomGenerator } from 'pure-rand/types/RandomGenerator';
import { ContractError } from '../validation/contract-error.ts';
import { asSmallInteger } from '../values/small-integer.ts';

/** The state of a stream: 128 bits, as four signed 32-bit integers. */
export type StreamState = readonly [number, number, number, number];

const TWO_TO_32 = 4_294_967_296;
const SIGN_BIT = 1 << 31;
const MAX_SMALL_RANGE = 1 << 30;

export class Stream implements RandomStream {
  #generator: RandomGenerator;

  constructor(state: StreamState) {
    this.#generator = xoroshiro128plusFromState(state);
  }

  next(): number {
    return this.#generator.next();
  }

  int(low: number, high: number): number {
    if (!(high >= low) || high - low > Number.MAX_SAFE_INTEGER) refuseRange(low, high);
    const isSmall = high - low < MAX_SMALL_RANGE && Number.isInteger(high - low);
    return asSmallInteger(isSmall ? low + this.#below(high - low + 1) : uniformInt(this.#generator, low, high));
  }

  /** Returns the same numbers as `uniformInt`, but avoids its slow floating-point modulo. */
  #below(count: number): number {
    for (;;) {
      const drawn = (this.#generator.next() ^ SIGN_BIT) >>> 0;
      const rest = (drawn % (count >>> 0)) >>> 0;
      // Reject values from the final, incomplete range to avoid modulo bias.
      if (drawn - rest + count <= TWO_TO_32) return rest;
    }
  }

  chance(ppm: number): boolean {
    if (ppm < 1 && ppm > 0) refuseFraction(ppm);
    return this.#below(1_000_000) < ppm;
  }

  pick<T>(items: readonly T[]): T {
    if (items.length === 0) throw new RangeError('RandomStream.pick: expected at least one item');
    return items[this.#below(items.length)] as T;
  }

  save(): StreamState {
    return this.#generator.getState() as StreamState;
  }

  load(state: StreamState): void {
    this.#generator = xoroshiro128plusFromState(state);
  }
}

function refuseRange(low: number, high: number): never {
  throw new RangeError(`RandomStream.int(${low}, ${high}): expected low <= high, at most 2^53 - 1 apart`);
}

function refuseFraction(ppm: number): never {
  throw new ContractError(`random.chance(${ppm}): expected parts per million, such as 900_000 for 90%`);
}

/** A stream of random numbers determined by the seed. */
export interface RandomStream {
  /** Returns a uniform 32-bit integer, from -2^31 to 2^31 - 1. */
  next(): number;
  /** Returns a uniform integer from `low` to `high`, inclusive. `high - low` must not exceed 2^53 - 1. */
  int(low: number, high: number): number;
  /** Returns true with a probability of `ppm` parts per million. */
  chance(ppm: number): boolean;
  /** Returns a uniformly chosen item. Throws RangeError if the array is empty. */
  pick<T>(items: readonly T[]): T;
}
