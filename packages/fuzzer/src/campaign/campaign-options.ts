/** A campaign's options, and the interfaces through which it reports and saves its progress. */
import type { Gap, Scenario } from '@barksim/sim-core';
import type { BatchRunner, WorkerOptions } from '../seeds/batch-runner.ts';
import type { BatchTask, ViolatingSeed } from '../seeds/run-batch.ts';
import type { SeedSequence } from '../seeds/seed-sequence.ts';
import type { VerifyOptions } from '../verify/verifier.ts';
import type { CampaignFailure, Checkpoint } from './campaign-result.ts';

export interface CampaignOptions {
  readonly scenario: Scenario;
  readonly seeds: SeedSequence;
  /** Named seeds to run before `seeds`. Each one identifies a specific test case. Default: the scenario's. */
  readonly namedSeeds?: readonly string[] | undefined;
  /** Whether this is one shard of a larger campaign. If so, `barksim merge` checks for untested parts later. */
  readonly isShard?: boolean;
  /** Options for every run. If they include a plan, all seeds use that plan's settings and faults. */
  readonly run?: BatchTask['options'];
  /**
   * Wall-clock time after which no new seeds are started, though at least one numbered seed always runs. If this is
   * set, all of the scenario's `namedSeeds` are scheduled before the numbered ones.
   */
  readonly timeBudgetMillis?: number;
  /**
   * Stops at the first failing or nondeterministic seed. Pass a property name or finding title to keep going past other
   * failures.
   */
  readonly bail?: boolean | string;
  /** Records which lines and error handlers run in Node.js processes. */
  readonly codeCoverage?: boolean;
  /** Runs seeds in worker threads. By default, they run in the current thread. */
  readonly workers?: WorkerOptions;
  /** A runner to use instead of `workers`, so that its threads can outlive the campaign. The caller must close it. */
  readonly runner?: BatchRunner;
  /** CPU time limit for each run in the current thread. Default: none. Workers have their own limit. */
  readonly seedLimitMillis?: number;
  /** Whether a sample of the seeds also runs twice in strict mode. Default: true. Benchmarks turn it off. */
  readonly checksSample?: boolean;
  /** Runs every seed several times and diagnoses any differences. Requires `run.strict`. */
  readonly verify?: VerifyOptions;
  /** Maximum number of failing seeds per finding to keep details for. The rest are only listed. Default: 200. */
  readonly examinedPerTitle?: number;
  /**
   * If a seed cannot run, return the result with the reason in `broken`. By default, `runCampaign` throws, because an
   * empty list of failures would be misleading.
   */
  readonly returnsBroken?: boolean;
  /** Stops the campaign early. The result contains the failures so far. */
  readonly signal?: AbortSignal;
  /**
   * Called when the fault-free run reveals an untested part of the scenario. Not called if the campaign stops after
   * that run.
   */
  readonly onGap?: (gap: Gap) => void;
  /** Called for each violation, in seed order, before the seed is rerun. */
  readonly onViolation?: (violation: ViolatingSeed) => void;
  /** Called for each failure, in seed order. Its `story` field isn't set yet. */
  readonly onFailure?: (failure: CampaignFailure) => void;
  readonly onProgress?: (progress: CampaignProgress) => void;
}

/** Keeps a campaign's progress across processes. */
export interface CheckpointStore {
  /** Where to resume. It must come from the same code and options, though the time budget can differ in length. */
  readonly earlier: Checkpoint | undefined;
  /** Called at the start, at each new finding, every half minute and at the end. */
  save(checkpoint: Checkpoint): void;
}

export interface CampaignProgress {
  /** Whether the campaign is listing its named seeds (fixed test cases), running them, or running numbered seeds. */
  readonly stage: 'listing' | 'named' | 'numbered';
  /** Wall-clock time since the start of the stage. 0 before the first seed. */
  readonly stageMillis: number;
  /** Number of named seeds (fixed test cases) that have run in the current stage, out of `namedCount`. */
  readonly namedRun: number;
  readonly namedCount: number;
  readonly seedsRun: number;
  /** Number of runs that have failed, including the fault-free run. */
  readonly failures: number;
  readonly wallMillis: number;
}
