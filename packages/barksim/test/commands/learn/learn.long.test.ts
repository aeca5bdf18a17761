/** `barksim learn` as a learner uses it, from an empty directory to the fourth exercise. */
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { LADDER, readExerciseFile, solutionOf } from '@barksim/course';
import { afterAll, beforeEach, expect, it } from 'vitest';
import { workingDirectory } from '../../../../../test-kit.ts';
import { installPackages } from '../../support/install-packages.ts';
import { closeBrowser, openPage } from '../../support/open-page.ts';
import { inShell } from '../../support/run-barksim.ts';

const TRANSCRIPT = fileURLToPath(new URL('golden/learners-journey.txt', import.meta.url));

beforeEach(installPackages);
afterAll(closeBrowser);

it('leads from the first exercise to the next ones', async () => {
  const transcript: string[] = [];
  const learn = (action = ''): void => {
    const { stdout, stderr } = inShell(`node node_modules/.bin/barksim learn ${action}`);
    transcript.push(`$ npx barksim learn ${action}`.trimEnd(), stdout + stderr);
  };
  learn();
  for (const exercise of LADDER.slice(0, 4)) {
    learn();
    learn('hint');
    const file = path.join('sim/course', exercise.name, exercise.file);
    fs.writeFileSync(path.join(workingDirectory(), file), solutionOf(readExerciseFile(exercise, exercise.file)));
    transcript.push(`(fills the holes in ${file})\n`);
    learn();
  }
  learn('list');
  await expect(transcript.join('\n')).toMatchFileSnapshot(TRANSCRIPT);
});

it('a failed check offers a command that writes its page, even outside of a project', async (context) => {
  inShell('node node_modules/.bin/barksim learn');
  const { stdout } = inShell('node node_modules/.bin/barksim learn');
  const [, command] = /^View: +npx (.*) --open$/m.exec(stdout)!;
  const file = inShell(`node node_modules/.bin/${command}`).stdout.trim();
  const page = await openPage(context, path.join(workingDirectory(), file));
  await page.getByRole('listbox', { name: 'Events' }).waitFor();
  expect(await page.locator('h1').innerText()).toContain('each client hears its own words');
});

it('goes on after a chosen exercise', () => {
  inShell('node node_modules/.bin/barksim learn worker-pool');
  expect(inShell('node node_modules/.bin/barksim learn list').stdout).toMatch(/worker-pool .* next/);
  const exercise = LADDER.find(({ name }) => name === 'worker-pool')!;
  const file = path.join(workingDirectory(), 'sim/course/worker-pool', exercise.file);
  fs.writeFileSync(file, solutionOf(readExerciseFile(exercise, exercise.file)));
  expect(inShell('node node_modules/.bin/barksim learn').stdout).toContain('Exercise 3 of ');
});
