/** The Vitest integration. `simTest` runs a scenario with many seeds. */
import path from 'node:path';
import { describe, test, type RunnerTestCase, type SuiteAPI, type TestAPI } from 'vitest';
import { findLayout } from '@barksim/project';
import { trapModules, type Scenario } from '@barksim/sim-core';
import { quoted, withVariable } from '../output/shell-words.ts';
import { localCommand } from '../output/terminal.ts';
import { checkSeeds } from '../test-runners/check-seeds.ts';
import { checkArguments, type SimulationOptions } from '../test-runners/options.ts';
import { checkSavedFailure, savedFailuresOf } from '../test-runners/saved-failure.ts';
import { explainUsage } from '../test-runners/simulation-error.ts';

// This must happen before a scenario can grab a reference to a real Node.js function.
trapModules();

const layout = await findLayout('');
const failures = path.relative('', layout.failures);

const addTest: TestAPI = test;

type SimTest = (name: string, scenario: Scenario, options?: SimulationOptions) => void;

/**
 * Adds a test that runs `scenario` with many seeds. The test fails if a seed violates a property or can't run, if two
 * runs of a seed differ, or if `mustCover` or `violates` isn't satisfied. Each saved failure becomes a separate test.
 *
 * Vitest's timeout doesn't apply, but each run has its own time limit.
 *
 * @example
 * import { simTest } from 'barksim/vitest';
 * import scenario from './counter.sim.ts';
 *
 * simTest('the counter holds', scenario, { seeds: 200 });
 */
export const simTest: SimTest & { readonly only: SimTest; readonly skip: SimTest } = Object.assign(
  simTestOf(test, describe),
  { only: simTestOf(test.only, describe.only), skip: simTestOf(test.skip, describe.skip) },
);

function simTestOf(add: TestAPI | TestAPI['only'], addGroup: SuiteAPI | SuiteAPI['only']): SimTest {
  return (name, scenario, typedOptions = {}) => {
    const options = explainUsage(() => checkArguments(scenario, typedOptions, failures));
    const saved = savedFailuresOf({ scenario, options });
    let isFixed = true;
    const addSaved = (file: string): void => {
      const ownName = `failure ${path.relative(options.failures, file).replace(/\.json$/, '')}`;
      addTest(ownName, { timeout: 0 }, async ({ task }) => {
        const howToRepeat = (): string => commandOf(task, `${name} ${ownName}`);
        try {
          await checkSavedFailure({ scenario, options, howToRepeat }, file);
        } catch (error) {
          isFixed = false;
          throw error;
        }
      });
    };
    if (saved.length > 0) addGroup(name, () => saved.forEach(addSaved));
    add(name, { timeout: 0 }, async ({ task, skip }) => {
      // Skip the seeds while a saved failure still reproduces, since they would only find the same bug again.
      if (!isFixed) skip('fix the saved failure first');
      const howToRepeat = (seed: string): string => withVariable(commandOf(task, name), 'BARKSIM_SEED', seed);
      await checkSeeds({ scenario, options, howToRepeat });
    });
  };
}

/** Returns the command that runs a test again. */
function commandOf({ file }: RunnerTestCase, name: string): string {
  return `${localCommand('vitest')} run ${quoted(file.name)} -t ${quoted(escapeRegExp(name))}`;
}

/** Escapes a test name for Vitest's `-t` option, which expects a regular expression. */
function escapeRegExp(text: string): string {
  return text.replaceAll(/[\\^$.*+?()[\]{}|]/g, String.raw`\$&`);
}
