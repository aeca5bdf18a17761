/** Lets a test script its random numbers. Unscripted draws return the middle of their range. */
import type { RandomStream } from '../random/stream.ts';

/** A random stream whose results are chosen by the test. */
export class ScriptedRandom implements RandomStream {
  readonly #chosen: number[] = [];

  /**
   * Chooses the results of the next draws, in order. For `chance`, 1 is true and 0 is false. For `pick`, the number is
   * an index.
   */
  choose(...results: readonly number[]): void {
    this.#chosen.push(...results);
  }

  next(): number {
    return this.#draw('next()', -(2 ** 31), 2 ** 31 - 1, 0);
  }

  int(low: number, high: number): number {
    return this.#draw(`int(${low}, ${high})`, low, high, Math.floor((low + high) / 2));
  }

  chance(ppm: number): boolean {
    return this.#draw(`chance(${ppm})`, 0, 1, ppm >= 500_000 ? 1 : 0) === 1;
  }

  pick<T>(items: readonly T[]): T {
    if (items.length === 0) throw new RangeError('random.pick was called with an empty array');
    return items[this.#draw(`pick of ${items.length} items`, 0, items.length - 1, items.length >> 1)] as T;
  }

  #draw(call: string, low: number, high: number, usual: number): number {
    const result = this.#chosen.shift() ?? usual;
    if (Number.isInteger(result) && result >= low && result <= high) return result;
    throw new RangeError(`the test chose ${result} for random.${call}: expected an integer from ${low} to ${high}`);
  }
}
