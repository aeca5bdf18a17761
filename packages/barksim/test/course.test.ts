/** The exercises of `barksim learn`: solutions pass, and each wrong solution violates the property that it names. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import {
  exercisePrograms,
  LADDER,
  readExerciseFile,
  skeletonOf,
  solutionOf,
  withHolesOf,
  type Exercise,
} from '@barksim/course';
import { transformSync } from 'oxc-transform';
import { beforeEach, expect, it } from 'vitest';
import { sampled, sized, SLOW } from '../../../test-kit.ts';
import { installPackages } from './support/install-packages.ts';
import { barksim, workingDirectory } from './support/spawn-barksim.ts';
import { typeErrors } from './support/type-errors.ts';

const COURSE = fileURLToPath(new URL('../../course/exercises', import.meta.url));

beforeEach(installPackages);

interface Attempt {
  readonly name: string;
  readonly text: string;
  /** The property that it violates, `any`, or `none`. */
  readonly violates: string;
}

function attemptsOf(exercise: Exercise): Attempt[] {
  const solution = readExerciseFile(exercise, exercise.file);
  const wrong = fs.readdirSync(path.join(COURSE, exercise.name, 'wrong')).map((file): Attempt => {
    const text = readExerciseFile(exercise, `wrong/${file}`);
    return { name: file, text: withHolesOf(solution, text), violates: /VIOLATES (.*)/.exec(text)![1]! };
  });
  return [
    { name: 'solution', text: solutionOf(solution), violates: 'none' },
    { name: 'skeleton', text: skeletonOf(solution), violates: 'any' },
    ...sampled(wrong, 2),
  ];
}

/** Prints the first violation of each attempt. */
const JUDGE = `
  import fs from 'node:fs';
  import { runSeed } from 'barksim';
  const judged = {};
  for (const name of fs.readdirSync('attempts')) {
    judged[name] = 'none';
    const seeds = name === 'solution' ? ${sized(10, 300)} : 1000;
    for (const scenario of Object.values(await import('./attempts/' + name + '/exercise.sim.js'))) {
      for (let seed = 0; seed < seeds && judged[name] === 'none'; seed += 1)
        judged[name] = (await runSeed(scenario, String(seed), { strict: seed < 3 })).violations[0]?.property ?? 'none';
    }
  }
  console.log(JSON.stringify(judged));
`;

it('the files of all exercises have no type errors', SLOW, () => {
  for (const exercise of LADDER) {
    fs.mkdirSync(path.join(workingDirectory(), exercise.name));
    for (const file of exercisePrograms(exercise))
      fs.writeFileSync(path.join(workingDirectory(), exercise.name, file), readExerciseFile(exercise, file));
  }
  expect(typeErrors({ noUnusedLocals: true, exactOptionalPropertyTypes: true })).toBe('');
});

/** Removes the types, because Node.js 20 cannot run TypeScript. */
function compile(text: string): string {
  return transformSync('exercise.ts', text).code.replace(/(from ["']\.\/.*)\.ts(["'])/g, '$1.js$2');
}

it.each(sampled(LADDER, 1))('$name: the solution passes, and wrong solutions do not', (exercise) => {
  const attempts = attemptsOf(exercise);
  for (const { name, text } of attempts) {
    const directory = path.join(workingDirectory(), 'attempts', name);
    fs.mkdirSync(directory, { recursive: true });
    for (const file of exercisePrograms(exercise)) {
      const compiled = compile(file === exercise.file ? text : readExerciseFile(exercise, file));
      fs.writeFileSync(path.join(directory, file.replace('.ts', '.js')), compiled);
    }
  }
  fs.writeFileSync(path.join(workingDirectory(), 'package.json'), '{"type":"module"}');
  fs.writeFileSync(path.join(workingDirectory(), 'judge.js'), JUDGE);
  const { stdout, stderr } = spawnSync(process.execPath, ['judge.js'], { cwd: workingDirectory(), encoding: 'utf8' });
  expect(stderr).toBe('');
  const judged = JSON.parse(stdout) as Record<string, string>;
  const expected = attempts.map(({ name, violates }) => [name, violates === 'any' ? judged[name] : violates]);
  expect(judged).toEqual(Object.fromEntries(expected));
  expect(judged['skeleton']).not.toBe('none');
});

it('an unknown topic is an error that suggests a demonstration', async () => {
  const { status, stderr } = await barksim(['learn', 'pacel']);
  expect(status).toBe(2);
  expect(stderr).toBe('barksim: unknown topic "pacel"; did you mean pacelc?\n');
});
