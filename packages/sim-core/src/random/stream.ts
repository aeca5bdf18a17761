/** A random stream: pure-rand's generator xoroshiro128+, with integers only, and a state that can be restored in place. */
import { uniformInt } from 'pure-rand/distribution/uniformInt';
import { xoroshiro128plusFromState } from 'pure-rand/generator/xoroshiro128plus';
import type { RandomGenerator } from 'pure-rand/types/RandomGenerator';
import type { RandomStream } from '../node-contract.ts';

/** The state of a stream: 128 bits, as four signed 32-bit integers. */
export type StreamState = readonly [number, number, number, number];

export class Stream implements RandomStream {
  #generator: RandomGenerator;

  constructor(state: StreamState) {
    this.#generator = xoroshiro128plusFromState(state);
  }

  next(): number {
    return this.#generator.next();
  }

  int(low: number, high: number): number {
    if (!(high >= low) || high - low > Number.MAX_SAFE_INTEGER) {
      throw new RangeError(`RandomStream.int(${low}, ${high}): expected low <= high, at most 2^53 - 1 apart`);
    }
    return uniformInt(this.#generator, low, high);
  }

  chance(ppm: number): boolean {
    return uniformInt(this.#generator, 0, 999_999) < ppm;
  }

  pick<T>(items: readonly T[]): T {
    if (items.length === 0) throw new RangeError('RandomStream.pick: expected at least one item');
    return items[uniformInt(this.#generator, 0, items.length - 1)] as T;
  }

  save(): StreamState {
    return this.#generator.getState() as StreamState;
  }

  load(state: StreamState): void {
    this.#generator = xoroshiro128plusFromState(state);
  }
}
