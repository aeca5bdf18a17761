/** Uses `barksim learn` as a learner would, from an empty directory to the fourth exercise. */
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { exercisePrograms, LADDER, readExerciseFile, solutionOf } from '@barksim/course';
import { afterAll, beforeEach, expect, it } from 'vitest';
import { sized, workingDirectory } from '../../../../../testing/test-kit.ts';
import { installPackages } from '../../support/install-packages.ts';
// oxlint-disable-next-line no-restricted-imports -- test support has no entry
import { closeBrowser, openPage } from '../../../../view/test/support/open-page.ts';
import { barksim } from '../../support/run-barksim.ts';
import { typeErrors } from '../../support/type-errors.ts';

const TRANSCRIPT = fileURLToPath(new URL('golden/learners-journey.txt', import.meta.url));

const npx = (line: string, env = {}) => barksim(line.trimEnd().split(' '), { commandName: 'npx barksim', env });

/** Speeds up testing correct solutions, which would otherwise run every seed. */
const FEWER_SEEDS = { BARKSIM_SEEDS: String(sized(50, 1_000)) };

beforeEach(installPackages);
afterAll(closeBrowser);

it('guides the learner through the first four exercises', async () => {
  const transcript: string[] = [];
  const learn = async (action = '', env = {}, expectedStatus = 0): Promise<void> => {
    const { status, stdout, stderr } = await npx(`learn ${action}`, env);
    // A rewrite accepts any new transcript, so the verdicts are checked separately.
    expect(status, `${stdout}${stderr}`).toBe(expectedStatus);
    transcript.push(`$ npx barksim learn ${action}`.trimEnd(), stdout + stderr);
  };
  await learn();
  for (const exercise of LADDER.slice(0, 4)) {
    await learn('', {}, 1);
    await learn('hint');
    const file = path.join('sim/course', exercise.name, exercise.file);
    fs.writeFileSync(path.join(workingDirectory(), file), solutionOf(readExerciseFile(exercise, exercise.file)));
    transcript.push(`(fills in the blanks in ${file})\n`);
    await learn('', FEWER_SEEDS);
  }
  await learn('list');
  await expect(transcript.join('\n')).toMatchFileSnapshot(TRANSCRIPT);
});

it('a failed check prints a command that writes its page, even outside a project', async (context) => {
  await npx('learn');
  const { stdout } = await npx('learn');
  const [, command] = /^View: +npx barksim (.*) --open$/m.exec(stdout)!;
  const file = (await npx(command!)).stdout.trim();
  const page = await openPage(context, path.join(workingDirectory(), file));
  await page.getByRole('listbox', { name: 'Events' }).waitFor();
  expect(await page.locator('h1').innerText()).toContain('each client hears its own words');
});

it('continues from the exercise that the learner chose', async () => {
  await npx('learn worker-pool');
  expect((await npx('learn list')).stdout).toMatch(/worker-pool .* next/);
  const exercise = LADDER.find(({ name }) => name === 'worker-pool')!;
  const file = path.join(workingDirectory(), 'sim/course/worker-pool', exercise.file);
  fs.writeFileSync(file, solutionOf(readExerciseFile(exercise, exercise.file)));
  expect((await npx('learn', FEWER_SEEDS)).stdout).toContain('Exercise 3 of ');
});

it('keeps earlier work on the next exercise', async () => {
  const folder = path.join(workingDirectory(), 'sim/course');
  await npx('learn worker-pool');
  fs.appendFileSync(path.join(folder, 'worker-pool/pool.ts'), '// my work');
  await npx('learn echo');
  fs.writeFileSync(path.join(folder, 'echo/server.ts'), solutionOf(readExerciseFile({ name: 'echo' }, 'server.ts')));
  expect((await npx('learn', FEWER_SEEDS)).stdout).toContain('Exercise 2 of ');
  expect(fs.readFileSync(path.join(folder, 'worker-pool/pool.ts'), 'utf8')).toContain('// my work');
});

it('an unknown topic is an error that suggests a demonstration', async () => {
  const { status, stderr } = await barksim(['learn', 'pacel']);
  expect(status).toBe(2);
  expect(stderr).toBe('barksim: unknown topic "pacel"; did you mean pacelc?\n');
});

it('no exercise has type errors', () => {
  for (const exercise of LADDER) {
    fs.mkdirSync(path.join(workingDirectory(), exercise.name));
    for (const file of exercisePrograms(exercise))
      fs.writeFileSync(path.join(workingDirectory(), exercise.name, file), readExerciseFile(exercise, file));
  }
  expect(typeErrors({ noUnusedLocals: true, exactOptionalPropertyTypes: true })).toBe('');
});
