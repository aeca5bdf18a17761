/** Adds up the results of the batches of a campaign. */
import {
  addCounts,
  NO_FAULTS,
  NOTHING_TESTED,
  type CodeCoverage,
  type Failure,
  type Gap,
  type Tested,
  type Severity,
} from '@barksim/sim-core';
import { FaultCounter, type FaultTallies } from '../seeds/fault-tally.ts';
import { FingerprintSum } from '../seeds/fingerprint-sum.ts';
import { addRemarks, type CountedRemark } from '../seeds/remark-tally.ts';
import type { BrokenSeed } from '../seeds/broken-seed.ts';
import type { BatchResult, UndecidedSeed } from '../seeds/run-batch.ts';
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
export interface CampaignResult {
  readonly scenario: string;
  readonly endedBy: CampaignEnd;
  readonly seedsRun: number;
  readonly failures: readonly CampaignFailure[];
  /** Warnings, and the findings that the scenario accepts, by title. */
  readonly remarks: readonly CountedRemark[];
  readonly undecided: readonly UndecidedSeed[];
  readonly broken: BrokenSeed | undefined;
  readonly nondeterministic: readonly NondeterministicSeed[];
  /** Number of seeds that also ran through Immer and in another process. 0 without `verify`. */
  readonly verifiedSeeds: number;
  readonly events: number;
  readonly simulatedMicros: number;
  readonly coverage: Readonly<Record<string, number>>;
  /** Undefined without the option of this name. */
  readonly codeCoverage: CodeCoverage | undefined;
  readonly faults: FaultTallies;
  readonly tested: Tested;
  /** The reasons why too little was tested. If a seed has failed, only those of the run without faults. */
  readonly gaps: readonly Gap[];
  /** Depends on the fingerprints of all seeds, but not on their order. 16 hexadecimal digits. */
  readonly fingerprint: string;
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

/** The fields that a batch and a shard share. */
type BatchTotals = Pick<
  BatchResult & CampaignResult,
  | 'seedsRun'
  | 'events'
  | 'simulatedMicros'
  | 'remarks'
  | 'undecided'
  | 'broken'
  | 'coverage'
  | 'codeCoverage'
  | 'faults'
  | 'tested'
  | 'gaps'
  | 'fingerprint'
>;

export class CampaignTotals {
  seedsRun = 0;
  verifiedSeeds = 0;
  events = 0;
  simulatedMicros = 0;
  broken: BrokenSeed | undefined = undefined;
  tested = NOTHING_TESTED;
  remarks: readonly CountedRemark[] = [];
  readonly gaps: Gap[] = [];
  readonly failures: CampaignFailure[] = [];
  readonly undecided: UndecidedSeed[] = [];
  readonly nondeterministic: NondeterministicSeed[] = [];
  readonly #coverage = new Map<string, number>();
  #codeCoverage: CodeCoverage | undefined = undefined;
  readonly #faults = new FaultCounter();
  readonly #fingerprint = new FingerprintSum();

  add(batch: BatchTotals): void {
    this.seedsRun += batch.seedsRun;
    this.events += batch.events;
    this.simulatedMicros += batch.simulatedMicros;
    this.remarks = addRemarks(this.remarks, batch.remarks);
    this.undecided.push(...batch.undecided);
    this.tested = addCounts(this.tested, batch.tested);
    this.gaps.push(...batch.gaps);
    this.broken ??= batch.broken;
    for (const [name, count] of Object.entries(batch.coverage)) {
      this.#coverage.set(name, (this.#coverage.get(name) ?? 0) + count);
    }
    if (batch.codeCoverage !== undefined) this.#codeCoverage = addCounts(this.#codeCoverage ?? {}, batch.codeCoverage);
    this.#faults.addAll(batch.faults);
    this.#fingerprint.addAll(batch.fingerprint);
  }

  result(scenario: string, endedBy: CampaignEnd, wallMillis: number): CampaignResult {
    return {
      scenario,
      endedBy,
      seedsRun: this.seedsRun,
      failures: this.failures,
      remarks: this.remarks,
      undecided: this.undecided,
      broken: this.broken,
      nondeterministic: this.nondeterministic,
      verifiedSeeds: this.verifiedSeeds,
      events: this.events,
      simulatedMicros: this.simulatedMicros,
      // Sorted, so that the result does not depend on the order of the seeds.
      coverage: Object.fromEntries([...this.#coverage].sort(([left], [right]) => (left < right ? -1 : 1))),
      codeCoverage: this.#codeCoverage,
      faults: this.#faults.result(),
      tested: this.tested,
      gaps: this.gaps,
      fingerprint: this.#fingerprint.result(),
      wallMillis,
    };
  }
}
