/** A campaign's result and verdict, accumulated from its batches. */
import { NO_FAULTS, type Failure, type Gap, type Severity } from '@barksim/sim-core';
import type { SeedOptions } from '../seed-options.ts';
import type { BrokenSeed } from '../seeds/broken-seed.ts';
import type { BatchResult, UndecidedSeed } from '../seeds/run-batch.ts';
import { RunSum, type RunTotals } from '../seeds/run-totals.ts';
import type { NondeterministicSeed } from '../verify/verifier.ts';

/**
 * The reasons a campaign can end. `first-run` means that it stopped after the fault-free run. If shards end for
 * different reasons, the reason listed last wins.
 */
export const CAMPAIGN_ENDS = ['seeds', 'time', 'bail', 'first-run', 'interrupted', 'broken'] as const;
export type CampaignEnd = (typeof CAMPAIGN_ENDS)[number];

/** A violation found by a seed. One seed can have several. */
export interface CampaignFailure {
  readonly seed: string;
  readonly property: string;
  /** Identifies the finding across seeds. For the scenario's own checks, this is the property name. */
  readonly title: string;
  /** Used to sort findings in reports. Absent for the scenario's own checks, which rank the same as data corruption. */
  readonly severity?: Severity;
  readonly eventIndex: number;
  /** Replay details. Undefined if enough seeds with this finding already have them, or the seed passed when rerun. */
  readonly failure: Failure | undefined;
  /** The seed's run options. Only set by `barksim merge`, if they can differ from the newest campaign's. */
  readonly options?: SeedOptions;
}

/** The result of a campaign. */
export interface CampaignResult extends RunTotals {
  readonly scenario: string;
  readonly endedBy: CampaignEnd;
  readonly failures: readonly CampaignFailure[];
  readonly undecided: readonly UndecidedSeed[];
  readonly broken: BrokenSeed | undefined;
  readonly nondeterministic: readonly NondeterministicSeed[];
  /** Number of seeds that went through the `verify` option's full set of determinism checks. */
  readonly verifiedSeeds: number;
  /** The parts of the scenario that went untested. If a seed failed, only gaps from the fault-free run are listed. */
  readonly gaps: readonly Gap[];
  /** The common faults that no seed tried, and why, in plain words. Only set if all seeds ran without a failure. */
  readonly untried?: string;
  /** The shards that are missing, unfinished, unreadable or left out, in plain words. Only set by `barksim merge`. */
  readonly missing?: readonly string[];
  readonly wallMillis: number;
}

/** The state from which a campaign can resume. Its numbered seeds are the first `result.seedsRun` of the sequence. */
export interface Checkpoint {
  /** The result so far. Until the campaign ends, `endedBy` is `interrupted`. */
  readonly result: CampaignResult;
  /** The named seeds that have run. */
  readonly namedSeeds: readonly string[];
  /** Fingerprints by seed, which `verify` compares with a child process at the end. */
  readonly verified: Readonly<Record<string, string>>;
}

/**
 * A campaign's overall outcome. `incomplete` means that parts of the scenario went untested, but more seeds might cover
 * them.
 */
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
 * Returns the verdict that the CLI and test runners report. Nondeterminism takes precedence over errors and violations,
 * because it may have caused them.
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
  if (result.missing !== undefined) return 'incomplete';
  if (result.gaps.length > 0)
    return result.gaps.every(({ pending }) => pending !== undefined) ? 'incomplete' : 'untested';
  return result.undecided.length > 0 ? 'inconclusive' : 'pass';
}

/** Returns the map key under which a failure's file is stored. */
export function keyOfFailure({ seed, title }: Pick<CampaignFailure, 'seed' | 'title'>): string {
  return JSON.stringify([seed, title]);
}

/** Counts the seeds that have a violation, excluding the fault-free run. */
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

  /** Adds the results of a batch or a shard to the totals. */
  override add(part: RunTotals & Pick<CampaignResult, 'undecided' | 'gaps'> & Pick<BatchResult, 'broken'>): void {
    super.add(part);
    this.undecided.push(...part.undecided);
    this.addGaps(part.gaps);
    this.broken ??= part.broken;
  }

  /** Adds only the new gaps, because every shard and every attempt repeats the fault-free run. */
  addGaps(gaps: readonly Gap[]): void {
    const keyOf = ({ rule, subject, text }: Gap): string => JSON.stringify([rule, subject, text]);
    const known = new Set(this.gaps.map(keyOf));
    this.gaps.push(...gaps.filter((gap) => !known.has(keyOf(gap))));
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
