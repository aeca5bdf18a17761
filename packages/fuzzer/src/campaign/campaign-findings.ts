/** Adds a campaign's failing and nondeterministic seeds to its totals, and reruns the first ones to examine them. */
import { NO_FAULTS } from '@barksim/sim-core';
import { findDivergence } from '../divergence/find-divergence.ts';
import { examineFailure } from '../seeds/examine-failure.ts';
import type { ViolatingSeed } from '../seeds/run-batch.ts';
import { isNamedSeed, sampledEventsOf } from '../seeds/seed-sequence.ts';
import type { Verifier } from '../verify/verifier.ts';
import type { CampaignOptions } from './campaign-options.ts';
import type { CampaignFailure, CampaignResult, CampaignTotals } from './campaign-result.ts';

const DEFAULT_EXAMINED_PER_TITLE = 200;

type Totals = Pick<CampaignTotals, 'failures' | 'nondeterministic'>;

export class CampaignFindings {
  readonly #options: CampaignOptions;
  readonly #totals: Totals;
  readonly #verifier: Verifier | undefined;
  readonly #examined = new Map<string, number>();
  #earlierFailures: readonly CampaignFailure[] = [];

  constructor(options: CampaignOptions, totals: Totals, verifier: Verifier | undefined) {
    this.#options = options;
    this.#totals = totals;
    this.#verifier = verifier;
  }

  /** The number of distinct findings. All nondeterministic seeds count as one. */
  get count(): number {
    return this.#examined.size + Math.min(this.#totals.nondeterministic.length, 1);
  }

  /** Adds the findings of an earlier attempt, without examining them again. */
  resume({ failures, nondeterministic }: CampaignResult): void {
    this.#earlierFailures = failures;
    this.#totals.nondeterministic.push(...nondeterministic);
    for (const failure of failures) {
      this.#totals.failures.push(failure);
      this.#countFailure(failure);
    }
  }

  addFailure(failing: ViolatingSeed): void {
    const { seed, property, title, severity, eventIndex } = failing;
    const found = { seed, property, title, ...(severity && { severity }), eventIndex };
    // Every attempt repeats the fault-free run.
    const earlier = seed === NO_FAULTS ? this.#earlierFailures : [];
    if (earlier.some((known) => known.seed === seed && known.title === title)) return;
    this.#options.onViolation?.(failing);
    const examined = this.#countFailure(failing);
    const limit = this.#options.examinedPerTitle ?? DEFAULT_EXAMINED_PER_TITLE;
    if (examined >= limit) return this.#report({ ...found, failure: undefined });
    if (examined > 0) return this.#report({ ...found, failure: failing.failure });
    const { scenario, run = {} } = this.#options;
    const options = failing.isStrict ? { ...run, strict: true } : run;
    const { failure, divergence } = examineFailure(scenario, seed, options, failing);
    if (divergence !== undefined && !this.#hasMismatch(seed)) this.#totals.nondeterministic.push({ seed, divergence });
    this.#report({ ...found, failure });
  }

  /** Counts a failure, and returns the number of earlier ones with the same title. */
  #countFailure({ seed, title }: Pick<CampaignFailure, 'seed' | 'title'>): number {
    // Named seeds have their own limit, because the result lists them first even if they run last.
    const key = JSON.stringify([title, isNamedSeed(seed)]);
    const count = this.#examined.get(key) ?? 0;
    this.#examined.set(key, count + 1);
    return count;
  }

  addNondeterministic(seed: string, isInChildProcess = false): void {
    if (this.#hasMismatch(seed)) return;
    const { scenario, run = {} } = this.#options;
    const diagnosed = this.#verifier?.explain(seed, isInChildProcess);
    // Tracing is slow, so stop at the same event as the runs that were compared.
    const compared = run.strict === true ? run : { ...run, maxEvents: sampledEventsOf(scenario, seed, true) };
    this.#totals.nondeterministic.push(diagnosed ?? { seed, divergence: findDivergence(scenario, seed, compared) });
  }

  /**
   * Records that repeating the campaign's first run gave a different result. The difference can't be traced, because
   * only the first run saw freshly loaded modules.
   */
  addColdMismatch(summary: string): void {
    if (this.#hasMismatch(NO_FAULTS)) return;
    const divergence = { summary, between: ['a cold run', 'a warm run'] } as const;
    this.#totals.nondeterministic.push({ seed: NO_FAULTS, divergence });
  }

  #hasMismatch(seed: string): boolean {
    return this.#totals.nondeterministic.some((known) => known.seed === seed);
  }

  #report(failure: CampaignFailure): void {
    this.#totals.failures.push(failure);
    this.#options.onFailure?.(failure);
  }
}
