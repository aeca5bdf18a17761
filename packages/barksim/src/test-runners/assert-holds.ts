/** `assertHolds` checks a scenario in any test runner. For Vitest, see also `simTest` in `barksim/vitest`. */
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { findLayout, projectOfProcess } from '@barksim/project';
import type { Scenario } from '@barksim/sim-core';
import { quoted } from '../output/shell-words.ts';
import { findScenario, type Catalog } from '../project/catalog.ts';
import { checkSeeds } from './check-seeds.ts';
import { checkArguments, type SimulationOptions } from './options.ts';
import { checkSavedFailure, savedFailuresOf } from './saved-failure.ts';
import { withoutUsageStack } from './simulation-error.ts';
import { whenAwaited } from './when-awaited.ts';

export type { SimulationOptions } from './options.ts';

/**
 * Replays a scenario's saved failures, then runs it with many seeds. Rejects if a seed violates a property or can't
 * run, if two runs of a seed differ, or if `mustCover` or `violates` isn't satisfied. The error message explains the
 * failure.
 *
 * `scenario` can also be the name of a scenario in your project, or the path to a file that exports exactly one. Await
 * or return the result, and give the test a generous timeout.
 *
 * @example
 * import { test } from 'node:test';
 * import { assertHolds } from 'barksim';
 * import scenario from './counter.sim.ts';
 *
 * test('the counter holds', () => assertHolds(scenario, { seeds: 200 }));
 */
export function assertHolds(scenario: Scenario | string | URL, options: SimulationOptions = {}): Promise<void> {
  return whenAwaited(() => check(scenario, options).catch(withoutUsageStack));
}

const howToRepeat = (): string => 'run this test again';

async function check(wanted: Scenario | string | URL, typedOptions: SimulationOptions): Promise<void> {
  const scenario = await resolveScenario(wanted);
  const { failures } = await findLayout(process.cwd());
  const options = checkArguments(scenario, typedOptions, path.relative('', failures));
  for (const file of savedFailuresOf({ scenario, options }))
    await checkSavedFailure({ scenario, options, howToRepeat }, file);
  await checkSeeds({ scenario, options, howToRepeat: (seed) => `${howToRepeat()} with BARKSIM_SEED=${quoted(seed)}` });
}

async function resolveScenario(wanted: Scenario | string | URL): Promise<Scenario> {
  if (wanted instanceof URL) return resolveScenario(fileURLToPath(wanted));
  if (typeof wanted !== 'string') return wanted;
  const catalog: Catalog = { project: projectOfProcess(), loadBuiltIn: async () => ({ scenarios: [], url: '' }) };
  return (await findScenario(catalog, wanted)).scenario;
}
