/** Checks that each exercise's solution passes, and that each wrong solution violates the expected property. */
import { runSeed, type RunReport, type Scenario } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { seedsBelow, StoredRuns } from '../../../testing/stored-runs.ts';
import { sampled, sized, temporaryFolder } from '../../../testing/test-kit.ts';
import { loadAttempt, wrongSolutionsOf } from '../src/attempts.ts';
import { LADDER, readExerciseFile, skeletonOf, solutionOf } from '../src/index.ts';

/** The number of seeds that `barksim learn` tries. */
const LEARNER_SEEDS = 1_000;

interface FailingSeed {
  readonly scenario: string;
  readonly seed: number;
}

const failingSeeds = new StoredRuns<FailingSeed>(new URL('golden/failing-seeds.json', import.meta.url));

function run(scenarios: readonly Scenario[], { scenario, seed }: FailingSeed): RunReport {
  const named = scenarios.find(({ name }) => name === scenario)!;
  return runSeed(named, String(seed), { strict: seed === 0 });
}

/** Pairs each of the first `count` seeds with each scenario. */
function seedsOf(scenarios: readonly Scenario[], count: number): FailingSeed[] {
  return seedsBelow(count).flatMap((seed) => scenarios.map(({ name }) => ({ scenario: name, seed: Number(seed) })));
}

function findFailingSeed(scenarios: readonly Scenario[], count: number): FailingSeed | undefined {
  return seedsOf(scenarios, count).find((seed) => run(scenarios, seed).verdict === 'violation');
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

  it.for(wrongSolutionsOf(exercise))('$name violates $violates', async ({ name, text, violates }, context) => {
    const scenarios = load(text);
    await failingSeeds.replay(context, `${exercise.name}/${name}`, {
      isShownBy: (seed) => run(scenarios, seed).violations[0]?.property === violates,
      candidates: () => seedsOf(scenarios, LEARNER_SEEDS),
      controlOf: (seed) => run(load(solutionOf(file)), seed),
    });
  });
});

/** The exercises in which the learner edits a program, rather than functions that a provided program calls. */
const WITH_PROGRAMS = LADDER.filter((exercise) => readExerciseFile(exercise, exercise.file).includes('= program'));

it.each(sampled(WITH_PROGRAMS, 1))('$name fails if its programs do nothing', (exercise) => {
  const text = withEmptyHandlers(solutionOf(readExerciseFile(exercise, exercise.file)));
  expect(findFailingSeed(loadAttempt(exercise, text, temporaryFolder('empty-')), 5)).toBeDefined();
});
