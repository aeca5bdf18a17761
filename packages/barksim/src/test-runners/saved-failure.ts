/** Replays a saved failure to check that its bug is still fixed. */
import { describeFailure, PLAIN } from '@barksim/debugger';
import { callWithin, describeError, findSavedFailures, SEED_LIMIT_MILLIS } from '@barksim/fuzzer';
import { callFromEventLoop } from '@barksim/sim-core';
import { describeDivergence } from '../output/divergence-text.ts';
import { describeRefusals } from '../output/tested-text.ts';
import type { Limiter } from '../runs/replay-and-search.ts';
import { replaySavedFile } from '../runs/replay-saved-file.ts';
import { describeTrace } from '../runs/runs.ts';
import { debugLine, saveFailure, TEXT_WIDTH } from './failing-seed.ts';
import type { SimulationTest } from './options.ts';
import { SimulationError, withoutUsageStack } from './simulation-error.ts';

/**
 * Returns the files to replay before a test's seeds. Empty if the test turns on a bug or expects a violation, or if the
 * user is rerunning a single seed.
 */
export function savedFailuresOf({ scenario, options }: Pick<SimulationTest, 'scenario' | 'options'>): string[] {
  const { bug, violates, failures } = options;
  const { BARKSIM_SEED: seed = '' } = process.env;
  if (bug !== undefined || violates !== undefined || seed !== '') return [];
  return findSavedFailures(failures, scenario.name);
}

/** Rejects with SimulationError if the bug is not fixed, or if the file is broken or doesn't fit the scenario. */
export async function checkSavedFailure(test: SimulationTest, file: string): Promise<void> {
  const { scenario, howToRepeat } = test;
  const { seedLimitMillis = SEED_LIMIT_MILLIS } = test.options;
  const limit: Limiter = (run, work) =>
    callFromEventLoop(() => callWithin(seedLimitMillis, run, work, describeTrace)).catch((error) => {
      throw new SimulationError(`${scenario.name} cannot run ${file}: ${describeError(error)}`, error);
    });
  const { replay, similar, warning } = await replaySavedFile(scenario, file, limit, test.options).catch(
    withoutUsageStack,
  );
  if (replay.divergence !== undefined)
    throw new SimulationError(describeDivergence({ errorStyle: PLAIN, width: TEXT_WIDTH }, replay.divergence));
  if (warning !== undefined) process.stderr.write(`barksim: ${warning}\n`);
  const found = similar?.failure ?? replay.failure;
  if (found === undefined) return;
  const description = describeFailure(found, howToRepeat(found.seed), { width: TEXT_WIDTH });
  const debug = similar === undefined ? debugLine(scenario, file) : saveFailure(test, found);
  const run = similar === undefined ? file : `a run similar to ${file}`;
  const message = `${scenario.name} still fails when replaying ${run}\n\n${description}\n${debug}`;
  const refusals = describeRefusals(replay.report.coverage);
  throw new SimulationError([message, ...refusals].join('\n\n'), (similar ?? replay.report).exception);
}
