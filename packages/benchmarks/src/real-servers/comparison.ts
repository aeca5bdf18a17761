/** Pairs up and compares each seed's two runs as the results arrive. */
import type { SeedResult } from './runner.ts';

export class Comparison {
  /** One result for each seed that has run twice. */
  readonly compared: SeedResult[] = [];
  readonly mismatches: number[] = [];
  readonly #waiting = new Map<number, SeedResult>();

  /** Returns the names of the digests that differ from the seed's other run, or undefined if that run isn't done. */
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

  /** The number of distinct runs. The comparison would prove nothing if every seed produced the same run. */
  get distinctCount(): number {
    return new Set(this.compared.map(({ digests }) => JSON.stringify(digests))).size;
  }

  get meanVirtualSeconds(): number {
    return this.compared.reduce((sum, { virtualSeconds }) => sum + virtualSeconds, 0) / this.compared.length;
  }
}
