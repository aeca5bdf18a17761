/**
 * The extra checks that `verify` adds to a campaign. Each runs the same seed more than once in strict mode and compares
 * the runs' fingerprints (hashes of their events).
 *
 * - Every seed runs twice, with other seeds in between (`verify-batch.ts`).
 * - Every Nth seed also runs with its state copied by Immer, which exposes shared mutable objects.
 * - Those seeds also run in a child process with a different time zone and locale (`child-process.ts`).
 *
 * The first few mismatches are diagnosed in separate processes (`diagnose.ts`).
 */
import type { Scenario } from '@barksim/sim-core';
import type { Divergence } from '../divergence/compare-trails.ts';
import type { SeedOptions } from '../seed-options.ts';
import { seedsAt, type SeedSequence } from '../seeds/seed-sequence.ts';
import { runInChildProcess } from './child-process.ts';
import { diagnose, type Dependence } from './diagnose.ts';

/** Maximum number of mismatches to diagnose. The rest are only listed. */
const MAX_DIAGNOSED = 3;
/** Number of seeds to run first when diagnosing whether a run depends on earlier runs. */
const HISTORY = 3;

export interface VerifyOptions {
  /** Every Nth seed is rerun in a child process, and with its state copied by Immer (much slower). */
  readonly every: number;
  /** URL of a module that exports `findScenario(name)`. Child processes import it. */
  readonly catalogUrl: string;
}

export class Verifier {
  readonly #scenario: Scenario;
  readonly #seeds: SeedSequence;
  readonly #run: SeedOptions;
  readonly #options: VerifyOptions;
  #diagnosed = 0;

  constructor(scenario: Scenario, seeds: SeedSequence, run: SeedOptions, options: VerifyOptions) {
    this.#scenario = scenario;
    this.#seeds = seeds;
    this.#run = run;
    this.#options = options;
  }

  /** Picks every Nth seed for the slower checks. `start` is the number of seeds in the campaign before this batch. */
  choose(batch: readonly string[], start: number): string[] {
    return batch.filter((_, offset) => (start + offset) % this.#options.every === 0);
  }

  /** Returns the seeds whose fingerprints differ in a child process. Rejects if the process fails. */
  async compareInChildProcess(fingerprints: ReadonlyMap<string, string>, signal?: AbortSignal): Promise<string[]> {
    // Run in reverse order, so that each seed has different predecessors than before.
    const work = { kind: 'fingerprints', seeds: [...fingerprints.keys()].toReversed() } as const;
    const request = { catalogUrl: this.#options.catalogUrl, scenario: this.#scenario.name, options: this.#run, work };
    const others = await runInChildProcess(request, signal);
    return [...fingerprints.keys()].filter((seed) => others.has(seed) && others.get(seed) !== fingerprints.get(seed));
  }

  /** Finds the cause of a mismatch. Blocks while it runs the seed in several processes. */
  explain(seed: string, isInChildProcess: boolean): NondeterministicSeed {
    if (this.#diagnosed >= MAX_DIAGNOSED) {
      const summary = `two runs of seed ${seed} differ; only the first ${MAX_DIAGNOSED} mismatches are diagnosed`;
      return { seed, divergence: { summary, between: ['one run', 'the other'] } };
    }
    this.#diagnosed += 1;
    const first = seedsAt(this.#seeds, 0, Math.min(this.#seeds.count ?? HISTORY, HISTORY));
    const history = [...first.filter((other) => other !== seed), seed];
    const mismatch = { seed, isInChildProcess };
    return { seed, ...diagnose(this.#scenario, this.#options.catalogUrl, mismatch, this.#run, history) };
  }
}

/** A seed whose second run differed from the first. */
export interface NondeterministicSeed {
  readonly seed: string;
  readonly divergence: Divergence;
  /** Why the two runs differed. Only set if the campaign ran with `verify` and diagnosed this seed. */
  readonly dependence?: Dependence;
}
