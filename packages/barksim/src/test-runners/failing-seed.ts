/** Saves a test's failing seed and explains it to the user. */
import { describeFailure } from '@barksim/debugger';
import { describeFileError, writeFailureFile, writeShrunkFailure } from '@barksim/fuzzer';
import { ignoreTimeout } from '@barksim/project';
import type { Failure, Scenario } from '@barksim/sim-core';
import { maskPrivateValues } from '@barksim/wire';
import { largerBudgetFor } from '../output/command-lines.ts';
import { quoted } from '../output/shell-words.ts';
import { describeCredentials } from '../output/out-directory.ts';
import { localCommand } from '../output/terminal.ts';
import { withCommit } from '../project/commit.ts';
import { addStory, shrinkFailure } from '../runs/runs.ts';
import type { SimulationTest } from './options.ts';

/** Maximum number of characters in a line. */
export const TEXT_WIDTH = 100;

/**
 * Shrinks the failure and saves both the original and the smaller run. Returns a message with the violation, its story
 * and what to do next. `how` completes the headline, as in `fails with seed 7`.
 */
export async function describeFailingSeed(test: SimulationTest, failure: Failure, how: string): Promise<string> {
  const { scenario, howToRepeat } = test;
  const { violates, shrink = true, seedLimitMillis } = test.options;
  const options = { ...(typeof shrink === 'object' && shrink), seedLimitMillis };
  const shrunk = shrink === false ? undefined : await shrinkFailure(scenario, failure, options).catch(ignoreTimeout);
  const found = shrunk === undefined ? await addStory(scenario, failure) : failure;
  const lines = [
    `${failure.scenario} ${how}`,
    ...(violates === undefined ? [] : [`The test expects a violation of ${violates}.`]),
    '',
    describeFailure(shrunk ?? found, howToRepeat(failure.seed), { width: TEXT_WIDTH }),
    saveFailure(test, found, shrunk),
  ];
  return maskPrivateValues(lines.join('\n'));
}

/** Saves the failure and returns instructions for opening it, or the reason why it couldn't be saved. */
export function saveFailure(test: SimulationTest, failure: Failure, shrunk?: Failure): string {
  const { scenario, replaysFailures = true, howToOpen = (file) => debugLine(scenario, file) } = test;
  const directory = test.options.failures;
  try {
    const file = writeFailureFile(directory, withCommit(failure));
    const lines = [howToOpen(shrunk === undefined ? file : writeShrunkFailure(file, withCommit(shrunk)))];
    if (shrunk !== undefined) lines.unshift(...howToShrinkFurther(scenario, file, shrunk));
    // A known bug is never fixed, so its failure doesn't become a regression test.
    if (shrunk !== undefined && replaysFailures && failure.options.bug === null)
      lines.push('This file is now a regression test. Commit it with the fix.');
    const warning = describeCredentials(failure, file);
    if (warning !== undefined) lines.push(`${warning}.`);
    return lines.join('\n');
  } catch (error) {
    return `Cannot write a failure file to ${directory}: ${describeFileError(error)}`;
  }
}

export function debugLine(scenario: Scenario, file: string): string {
  if (isInTestFile(scenario)) return `Saved:  ${file}. To debug it, move the scenario to a sim/*.sim.ts file.`;
  return `Debug:  ${localCommand('barksim')} debug ${quoted(file)}`;
}

/**
 * Explains how to shrink further if the shrinker hit its event limit. For a scenario defined in a test file, the user
 * must delete the saved file, or the test would just replay it.
 */
function howToShrinkFurther(scenario: Scenario, file: string, shrunk: Failure): string[] {
  const maxEvents = largerBudgetFor(shrunk);
  if (maxEvents === undefined) return [];
  if (!isInTestFile(scenario))
    return [`Shrink further: ${localCommand('barksim')} shrink ${quoted(file)} --max-events ${maxEvents}`];
  return [`Shrink further: delete the saved file and set the option shrink: { maxEvents: ${maxEvents} }`];
}

/** Whether the scenario is defined in a test file, in which case the CLI can't load it. */
function isInTestFile(scenario: Scenario): boolean {
  return /\.(?:test|spec)\.\w+:/.test(scenario.locate?.() ?? '');
}
