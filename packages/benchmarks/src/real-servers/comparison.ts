/** Compares the two runs of each seed of a scenario, as their results arrive. */
import type { SeedResult } from './runner.ts';

export class Comparison {
  /** One result for each seed that has run twice. */
  readonly compared: SeedResult[] = [];
  readonly mismatches: number[] = [];
  readonly #waiting = new Map<number, SeedResult>();

  /** Returns what differs from the other run of the seed, or undefined if that has not ended. */
  add(result: SeedResult): string[] | undefined {
    const other = this.#waiting.get(result.seed);
    this.#waiting.set(result.seed, result);
    if (other === undefined) return undefined;
    const parts = Object.keys({ ...result.digests, ...other.digests });
    const different = parts.filter((part) => result.digests[part] !== other.digests[part]);
    this.compared.push(result);
    if (different.length > 0) this.mismatches.push(result.seed);
    return different;
  }

  /** Seeds that all give the same run would test nothing. */
  get distinctCount(): number {
    return new Set(this.compared.map(({ digests }) => JSON.stringify(digests))).size;
  }

  get meanVirtualSeconds(): number {
    return this.compared.reduce((sum, { virtualSeconds }) => sum + virtualSeconds, 0) / this.compared.length;
  }
}
