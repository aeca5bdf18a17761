/**
 * Replaces the random numbers of a node. A handler that draws some runs again and again, until every outcome of `chance`
 * and `pick` was tried, and every choice between two integers. Other integers are as low as possible: most of them are
 * delays, and the search tries every order of events in any case.
 */
import type { RandomStream } from '@barksim/sim-core';

export class Choices implements RandomStream {
  #taken: number[] = [];
  #counts: number[] = [];
  #drawn = 0;
  /** Number of combinations so far, with the current one. */
  combinations = 1;

  next(): number {
    return 0;
  }

  /** Draws the same numbers again. */
  repeat(): this {
    this.#drawn = 0;
    return this;
  }

  /** Prepares the next combination. Returns false if all were tried. */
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
    if (items.length === 0) throw new RangeError('pick from an empty list');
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
