/** Runs each lab test against the known bugs that it should catch. */
import { runSeed } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { mitScenarios } from './labs/index.ts';

/** Most bugs are found with the first seed. */
const MAX_SEEDS = 40;

const CASES = mitScenarios.flatMap((scenario) =>
  scenario.bugs.map((bug) => [scenario.name, bug.id, scenario, bug] as const),
);

it.each(CASES)('%s catches %s through one of the expected properties', (_name, id, scenario, bug) => {
  for (let seed = 0; seed < MAX_SEEDS; seed += 1) {
    const [violation] = runSeed(scenario, `lab ${seed}`, { bug: id }).violations;
    if (violation === undefined) continue;
    expect(bug.expectedProperties).toContain(violation.property);
    return;
  }
  expect.unreachable(`${id} was not found within ${MAX_SEEDS} seeds`);
});
