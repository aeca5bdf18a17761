/** Checks that each exercise's solution passes, and that each wrong solution violates the expected property. */
import fs from 'node:fs';
import { runSeed, type Scenario } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { isUpdatingSnapshots, sampled, sized, temporaryFolder } from '../../../testing/test-kit.ts';
import { loadAttempt, wrongSolutionsOf } from '../src/attempts.ts';
import { LADDER, readExerciseFile, skeletonOf, solutionOf } from '../src/index.ts';

/** The number of seeds that `barksim learn` tries. */
const LEARNER_SEEDS = 1_000;
/** The first failing seed of each wrong solution. To search again: `npm run test:long -- exercises -u`. */
const SEEDS_FILE = new URL('golden/failing-seeds.json', import.meta.url);

interface FailingSeed {
  readonly scenario: string;
  readonly seed: number;
}

const failingSeeds: Record<string, FailingSeed | undefined> = JSON.parse(fs.readFileSync(SEEDS_FILE, 'utf8'));

function violatedBy(scenario: Scenario, seed: number): string | undefined {
  return runSeed(scenario, String(seed), { strict: seed === 0 }).violations[0]?.property;
}

/** Returns the lowest seed that violates `wanted` (by default, any property) in one of the scenarios. */
function findFailingSeed(scenarios: readonly Scenario[], count: number, wanted?: string): FailingSeed | undefined {
  for (let seed = 0; seed < count; seed += 1) {
    for (const scenario of scenarios) {
      const property = violatedBy(scenario, seed);
      if (property !== undefined && property === (wanted ?? property)) return { scenario: scenario.name, seed };
    }
  }
  return undefined;
}

/** Replaces every handler in a solution with a no-op. */
function withEmptyHandlers(solution: string): string {
  return `${solution.replaceAll('= program', '= emptyProgram')}
    function emptyProgram(table) {
      const empty = (handlers = {}) => Object.fromEntries(Object.keys(handlers).map((name) => [name, () => {}]));
      return program({ ...table, on: empty(table.on), timers: empty(table.timers) });
    }`;
}

describe.each(sampled(LADDER, 1))('$name', (exercise) => {
  const file = readExerciseFile(exercise, exercise.file);
  const load = (text: string): Scenario[] => loadAttempt(exercise, text, temporaryFolder(`${exercise.name}-`));

  it('the solution passes', () => {
    const scenarios = load(solutionOf(file));
    expect(findFailingSeed(scenarios, sized(5, 300))).toBeUndefined();
  });

  it('the README mentions every check, and every Raft rule that a wrong solution violates', () => {
    const checks = load(solutionOf(file))
      .flatMap((scenario) => Object.keys(runSeed(scenario, '1').tested.checks))
      .filter((name) => !name.startsWith('raft/'));
    expect(checks).not.toEqual([]);
    const names = [...checks, ...wrongSolutionsOf(exercise).map(({ violates }) => violates)];
    const rules = /^## What must hold$[^#]*/m.exec(readExerciseFile(exercise, 'README.md'))![0];
    expect(names.filter((name) => !rules.includes(name))).toEqual([]);
  });

  it('the starter code fails', () => {
    expect(findFailingSeed(load(skeletonOf(file)), LEARNER_SEEDS)).toBeDefined();
  });

  it.for(wrongSolutionsOf(exercise))('$name violates $violates', ({ name, text, violates }, context) => {
    const scenarios = load(text);
    const key = `${exercise.name}/${name}`;
    if (isUpdatingSnapshots(context)) {
      failingSeeds[key] = findFailingSeed(scenarios, LEARNER_SEEDS, violates);
      fs.writeFileSync(SEEDS_FILE, `${JSON.stringify(failingSeeds, null, 2)}\n`);
    }
    const stored = failingSeeds[key];
    const scenario = scenarios.find((each) => each.name === stored?.scenario);
    expect(scenario && violatedBy(scenario, stored!.seed), 'run with -u to search for a seed').toBe(violates);
  });
});

/** The exercises in which the learner edits a program, rather than functions that a provided program calls. */
const WITH_PROGRAMS = LADDER.filter((exercise) => readExerciseFile(exercise, exercise.file).includes('= program'));

it.each(sampled(WITH_PROGRAMS, 1))('$name fails if its programs do nothing', (exercise) => {
  const text = withEmptyHandlers(solutionOf(readExerciseFile(exercise, exercise.file)));
  expect(findFailingSeed(loadAttempt(exercise, text, temporaryFolder('empty-')), 5)).toBeDefined();
});
