/**
 * Runs seeds for commands, scripts and tests, and finds the events that explain each failure. These functions are async
 * because simulated processes need a fresh turn of the event loop.
 */
import { formatTraceLines, PLAIN, withStory } from '@barksim/debugger';
import * as fuzzer from '@barksim/fuzzer';
import * as core from '@barksim/sim-core';
import type { CampaignOptions, CampaignResult, CheckpointStore, Replay, ShrinkOptions } from '@barksim/fuzzer';
import type { Failure, RunOptions, RunReport, Scenario, TraceLine } from '@barksim/sim-core';
import { failuresByTitle } from '../output/campaign-report.ts';

const TRACE_WIDTH = 100;

/**
 * Runs one seed. The same scenario, seed and options always produce the same report. Violations are returned in the
 * report, whereas a program or scenario that misuses the engine makes the promise reject.
 *
 * @example
 * import { runSeed } from 'barksim';
 * import scenario from './counter.sim.ts';
 *
 * const { verdict, violations } = await runSeed(scenario, '7', { bug: 'answers-before-saving' });
 */
export function runSeed(scenario: Scenario, seed: string, options: RunOptions = {}): Promise<RunReport> {
  return core.callFromEventLoop(() => core.runSeed(scenario, seed, options));
}

/**
 * Reruns a saved failure and reports whether it still occurs.
 *
 * @example
 * import { readFailureFile, replayFailure } from 'barksim';
 * import scenario from './counter.sim.ts';
 *
 * const replay = await replayFailure(scenario, readFailureFile('failure.json'));
 */
export function replayFailure(scenario: Scenario, failure: Failure): Promise<Replay> {
  return core.callFromEventLoop(() => replayWithStory(scenario, fuzzer.adaptFailure(scenario, failure)));
}

/** Like `replayFailure`, but synchronous. */
export function replayWithStory(
  scenario: Scenario,
  failure: Failure,
  tracing?: Pick<RunOptions, 'trace' | 'peek'>,
): Replay {
  const replay = fuzzer.replayFailure(scenario, failure, tracing);
  return { ...replay, failure: replay.failure && withStory(scenario, replay.failure) };
}

/**
 * Runs a scenario with many seeds. At least one seed always runs, unless the campaign is interrupted. Rejects if a seed
 * can't run or a worker fails.
 *
 * @example
 * import { firstSeeds, runCampaign } from 'barksim';
 * import scenario from './counter.sim.ts';
 *
 * const { failures } = await runCampaign({ scenario, seeds: firstSeeds(500), bail: true });
 */
export async function runCampaign(options: CampaignOptions): Promise<CampaignResult> {
  const result = await runCampaignWithoutStories(options);
  const failures = [...result.failures];
  for (const [first] of failuresByTitle(result)) {
    const failure = first.failure && (await addStory(options.scenario, first.failure, options.signal));
    failures[failures.indexOf(first)] = { ...first, failure };
  }
  return { ...result, failures };
}

/** Like `runCampaign`, but doesn't explain the failures, because explaining is much faster after shrinking. */
export function runCampaignWithoutStories(options: CampaignOptions, store?: CheckpointStore): Promise<CampaignResult> {
  return fuzzer.runCampaign(options, describeTrace, store);
}

/** Adds the events that explain a failure (its `story`). Does nothing if `signal` is aborted. */
export function addStory(scenario: Scenario, failure: Failure, signal?: AbortSignal): Promise<Failure> {
  return core.callFromEventLoop(() => (signal?.aborted === true ? failure : withStory(scenario, failure)));
}

/**
 * Searches for a smaller run with the same failure. Returns the smallest one found, or undefined if the failure no
 * longer occurs.
 *
 * @example
 * import { readFailureFile, shrinkFailure } from 'barksim';
 * import scenario from './counter.sim.ts';
 *
 * const smaller = await shrinkFailure(scenario, readFailureFile('failure.json'));
 */
export async function shrinkFailure(
  scenario: Scenario,
  failure: Failure,
  options: ShrinkOptions = {},
): Promise<Failure | undefined> {
  const shrunk = await fuzzer.shrinkFailure(scenario, fuzzer.adaptFailure(scenario, failure), options);
  return shrunk && addStory(scenario, shrunk, options.signal);
}

/** Formats trace lines as plain text, to show what a hanging run did last. */
export function describeTrace(lines: readonly TraceLine[]): string[] {
  return formatTraceLines(lines, { style: PLAIN, width: TRACE_WIDTH, nodeNames: [] });
}
