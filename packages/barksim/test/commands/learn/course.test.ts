/** The exercises of `barksim learn`: solutions pass, and each wrong solution violates the property that it names. */
import fs from 'node:fs';
import path from 'node:path';
import { exercisePrograms, LADDER, readExerciseFile, skeletonOf, solutionOf } from '@barksim/course';
import { runSeed } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { sampled, sized, SLOW, workingDirectory } from '../../../../../test-kit.ts';
import { findFailingSeed, loadAttempt, wrongSolutionsOf } from '../../support/course-attempts.ts';
import { installPackages } from '../../support/install-packages.ts';
import { barksim } from '../../support/run-barksim.ts';
import { typeErrors } from '../../support/type-errors.ts';

it('the files of all exercises have no type errors', SLOW, () => {
  installPackages();
  for (const exercise of LADDER) {
    fs.mkdirSync(path.join(workingDirectory(), exercise.name));
    for (const file of exercisePrograms(exercise))
      fs.writeFileSync(path.join(workingDirectory(), exercise.name, file), readExerciseFile(exercise, file));
  }
  expect(typeErrors({ noUnusedLocals: true, exactOptionalPropertyTypes: true })).toBe('');
});

describe.each(sampled(LADDER, 1))('$name', (exercise) => {
  const file = readExerciseFile(exercise, exercise.file);

  it('the solution passes', () => {
    const scenarios = loadAttempt(exercise, solutionOf(file));
    expect(findFailingSeed(scenarios, { seedCount: sized(10, 300) })?.property).toBeUndefined();
  });

  it('its text names each check, and each rule of Raft that a wrong solution violates', () => {
    const checks = loadAttempt(exercise, solutionOf(file))
      .flatMap((scenario) => Object.keys(runSeed(scenario, '1').tested.checks))
      .filter((name) => !name.startsWith('raft/'));
    expect(checks).not.toEqual([]);
    const names = [...checks, ...wrongSolutionsOf(exercise).map(({ violates }) => violates)];
    const rules = /^## What must hold$[^#]*/m.exec(readExerciseFile(exercise, 'README.md'))![0];
    expect(names.filter((name) => !rules.includes(name))).toEqual([]);
  });

  it('the file that the learner starts with fails', () => {
    expect(findFailingSeed(loadAttempt(exercise, skeletonOf(file)))).toBeDefined();
  });

  it.each(sampled(wrongSolutionsOf(exercise), 2))('$name violates $violates', ({ text, violates }) => {
    expect(findFailingSeed(loadAttempt(exercise, text), { violates })).toBeDefined();
  });
});

it('an unknown topic is an error that suggests a demonstration', async () => {
  const { status, stderr } = await barksim(['learn', 'pacel']);
  expect(status).toBe(2);
  expect(stderr).toBe('barksim: unknown topic "pacel"; did you mean pacelc?\n');
});
