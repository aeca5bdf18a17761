/** Runs a recorded failure again, to check that its bug is still fixed. */
import { describeFailure, PLAIN, withStory } from '@barksim/debugger';
import {
  describeError,
  findDivergence,
  findRecordedFailures,
  runsAfterChange,
  runSeedWithin,
  SEED_LIMIT_MILLIS,
} from '@barksim/fuzzer';
import {
  callFromEventLoop,
  failureOf,
  LAST_EVENTS_KEPT,
  replayOptions,
  type Failure,
  type RunOptions,
  type RunReport,
} from '@barksim/sim-core';
import { readRecordedFile } from '../input/recorded-file.ts';
import { describeDivergence } from '../output/divergence-text.ts';
import { describeTrace } from '../runs.ts';
import { debugLine, saveFailure, TEXT_WIDTH } from './failing-seed.ts';
import type { SimulationTest } from './options.ts';
import { explainUsage, SimulationError } from './simulation-error.ts';

/**
 * Returns the files to run before the seeds of a test. There are none if the test plants a bug or expects a violation, or
 * if the user repeats a single seed.
 */
export function recordedFailuresOf({ scenario, options }: Pick<SimulationTest, 'scenario' | 'options'>): string[] {
  const { bug, violates, failures } = options;
  const { BARKSIM_SEED: seed = '' } = process.env;
  if (bug !== undefined || violates !== undefined || seed !== '') return [];
  return findRecordedFailures(failures, scenario.name);
}

/** Rejects with SimulationError if the bug is not fixed, or if the file is broken or outdated. */
export async function checkRecordedFailure(test: SimulationTest, file: string): Promise<void> {
  const { scenario, howToRepeat } = test;
  const { failure, checkNames } = explainUsage(() => readRecordedFile(scenario, file));
  const { seedLimitMillis = SEED_LIMIT_MILLIS } = test.options;
  const runSeed = runSeedWithin(seedLimitMillis, describeTrace);
  const run = (seed: string, options: RunOptions): Promise<RunReport> =>
    callFromEventLoop(() => runSeed(scenario, seed, { ...options, lastEvents: LAST_EVENTS_KEPT })).catch((error) => {
      throw new SimulationError(`${scenario.name} cannot run ${file}: ${describeError(error)}`, error);
    });
  const fail = async (report: RunReport, debug: (found: Failure) => string): Promise<never> => {
    const found = await callFromEventLoop(() => withStory(scenario, failureOf(scenario, report) as Failure));
    const description = describeFailure(found, howToRepeat(found.seed), { width: TEXT_WIDTH });
    const message = `${scenario.name} still fails in the run of ${file}\n\n${description}\n${debug(found)}`;
    throw new SimulationError(message, report.exception);
  };
  const recorded = await run(failure.seed, replayOptions(failure));
  const isSameRun = recorded.fingerprint === failure.fingerprint;
  if (!isSameRun && (await run(failure.seed, replayOptions(failure))).fingerprint !== recorded.fingerprint) {
    const divergence = await callFromEventLoop(() => findDivergence(scenario, failure.seed, replayOptions(failure)));
    throw new SimulationError(describeDivergence({ errorStyle: PLAIN, width: TEXT_WIDTH }, divergence));
  }
  if (recorded.violations.length > 0) await fail(recorded, () => debugLine(scenario, file));
  // The same run cannot hide the bug.
  const runs = isSameRun ? [] : runsAfterChange(scenario, failure);
  for (const { seed, options } of runs) {
    const report = await run(seed, options);
    if (report.violations[0]?.property === failure.violation.property)
      await fail(report, (found) => saveFailure(test, found));
  }
  explainUsage(checkNames);
}
