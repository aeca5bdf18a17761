/** Adds up the results of the batches of a campaign. */
import { NO_FAULTS, type Failure, type Gap, type Severity } from '@barksim/sim-core';
import type { BrokenSeed } from '../seeds/broken-seed.ts';
import type { UndecidedSeed } from '../seeds/run-batch.ts';
import { RunSum, type RunTotals } from '../seeds/run-totals.ts';
import type { NondeterministicSeed } from '../verify/verifier.ts';

/**
 * Why a campaign ended. `first-run`: the run without faults has ended it. Sorted: if the shards of a campaign
 * ended for different reasons, the last one counts.
 */
export const CAMPAIGN_ENDS = ['seeds', 'time', 'bail', 'first-run', 'interrupted', 'broken'] as const;
export type CampaignEnd = (typeof CAMPAIGN_ENDS)[number];

/** A violation of a seed. A seed may have several. */
export interface CampaignFailure {
  readonly seed: string;
  readonly property: string;
  /** The same for all seeds with this finding. For a check of the scenario, it is the property. */
  readonly title: string;
  /** Orders the findings of built-in rules. Missing for a check of the scenario, which counts as wrong data. */
  readonly severity?: Severity;
  readonly eventIndex: number;
  /** Undefined if the seed was not run again, because its title has occurred too often (`examinedPerTitle`). */
  readonly failure: Failure | undefined;
}

/** The result of a campaign. */
export interface CampaignResult extends RunTotals {
  readonly scenario: string;
  readonly endedBy: CampaignEnd;
  readonly failures: readonly CampaignFailure[];
  readonly undecided: readonly UndecidedSeed[];
  readonly broken: BrokenSeed | undefined;
  readonly nondeterministic: readonly NondeterministicSeed[];
  /** Number of seeds that also ran through Immer and in another process. 0 without `verify`. */
  readonly verifiedSeeds: number;
  /** The reasons why too little was tested. If a seed has failed, only those of the run without faults. */
  readonly gaps: readonly Gap[];
  readonly wallMillis: number;
}

/** The meaning of the result of a campaign. `incomplete`: it has gaps, but further seeds may close each of them. */
export type CampaignVerdict =
  | 'interrupted'
  | 'nondeterministic'
  | 'broken'
  | 'violation'
  | 'timeout'
  | 'untested'
  | 'incomplete'
  | 'inconclusive'
  | 'pass';

/**
 * Returns the verdict that the command line and the test runners report. Nondeterminism comes before errors and
 * violations, because it may have caused them.
 *
 * @example
 * import { firstSeeds, runCampaign, verdictOf } from 'barksim';
 * import scenario from './counter.sim.ts';
 *
 * console.log(verdictOf(await runCampaign({ scenario, seeds: firstSeeds(500) })));
 */
export function verdictOf(result: CampaignResult): CampaignVerdict {
  if (result.endedBy === 'interrupted') return 'interrupted';
  if (result.nondeterministic.length > 0) return 'nondeterministic';
  if (result.broken !== undefined && result.broken.isTimedOut !== true) return 'broken';
  if (result.failures.length > 0) return 'violation';
  if (result.broken !== undefined) return 'timeout';
  if (result.gaps.length > 0)
    return result.gaps.every(({ pending }) => pending !== undefined) ? 'incomplete' : 'untested';
  return result.undecided.length > 0 ? 'inconclusive' : 'pass';
}

/** Returns the key of a failure in maps of files. */
export function keyOfFailure({ seed, title }: Pick<CampaignFailure, 'seed' | 'title'>): string {
  return JSON.stringify([seed, title]);
}

/** Returns the number of seeds that have a violation. The run without faults is not one of the seeds of a campaign. */
export function countFailedSeeds(failures: readonly Pick<CampaignFailure, 'seed'>[]): number {
  return new Set(failures.map(({ seed }) => seed).filter((seed) => seed !== NO_FAULTS)).size;
}

export class CampaignTotals extends RunSum {
  verifiedSeeds = 0;
  broken: BrokenSeed | undefined = undefined;
  readonly gaps: Gap[] = [];
  readonly failures: CampaignFailure[] = [];
  readonly undecided: UndecidedSeed[] = [];
  readonly nondeterministic: NondeterministicSeed[] = [];

  /** Adds a batch or a shard. */
  override add(part: RunTotals & Pick<CampaignResult, 'undecided' | 'gaps' | 'broken'>): void {
    super.add(part);
    this.undecided.push(...part.undecided);
    this.gaps.push(...part.gaps);
    this.broken ??= part.broken;
  }

  result(scenario: string, endedBy: CampaignEnd, wallMillis: number): CampaignResult {
    return {
      scenario,
      endedBy,
      ...this.totals(),
      failures: this.failures,
      undecided: this.undecided,
      broken: this.broken,
      nondeterministic: this.nondeterministic,
      verifiedSeeds: this.verifiedSeeds,
      gaps: this.gaps,
      wallMillis,
    };
  }
}
