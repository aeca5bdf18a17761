/**
 * The random stream that nodes use during a search. A handler is rerun until it has seen every outcome of `chance`,
 * `pick` and two-valued `int` calls. Wider `int` ranges always return their minimum, because they are mostly delays and
 * the search tries every event order anyway.
 */
import type { RandomStream } from '@barksim/sim-core';

export class Choices implements RandomStream {
  #taken: number[] = [];
  #counts: number[] = [];
  #drawn = 0;
  /** How many combinations of random choices have been tried, including the current one. */
  combinations = 1;

  next(): number {
    return 0;
  }

  /** Rewinds the stream so that it returns the same values again. */
  repeat(): this {
    this.#drawn = 0;
    return this;
  }

  /** Moves to the next combination of random choices. Returns false if there are none left. */
  advance(): boolean {
    this.#drawn = 0;
    this.combinations += 1;
    for (let last = this.#taken.length - 1; last >= 0; last -= 1) {
      this.#taken.length = last + 1;
      this.#counts.length = last + 1;
      this.#taken[last]! += 1;
      if (this.#taken[last]! < this.#counts[last]!) return true;
    }
    return false;
  }

  int(low: number, high: number): number {
    return high === low + 1 ? low + this.#choose(2) : low;
  }

  chance(ppm: number): boolean {
    return ppm >= 1_000_000 || (ppm > 0 && this.#choose(2) === 0);
  }

  pick<T>(items: readonly T[]): T {
    if (items.length === 0) throw new RangeError('cannot pick from an empty list');
    return items[this.#choose(items.length)] as T;
  }

  #choose(count: number): number {
    const at = this.#drawn;
    this.#drawn += 1;
    this.#taken[at] ??= 0;
    this.#counts[at] = count;
    return this.#taken[at]!;
  }
}
