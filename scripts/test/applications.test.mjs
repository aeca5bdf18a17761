/** Checks the case tables for `npm run test:applications`. Running the cases takes a separate install. */
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { APPLICATIONS } from '../applications/folders.mjs';
import { CASES, formatPage, PAGE_FILE } from '../applications/page.mjs';

/** @type {(name: string) => any} */
const readJson = (name) => JSON.parse(fs.readFileSync(path.join(APPLICATIONS, name), 'utf8'));

it('the applications page lists the cases', async () => {
  await expect(formatPage()).toMatchFileSnapshot(PAGE_FILE);
});

it('each program folder belongs to a case', () => {
  const folders = fs.readdirSync(path.join(APPLICATIONS, 'programs'));
  expect(CASES.map(({ name }) => name)).toEqual(expect.arrayContaining(folders));
});

it('the page names the versions that the lock file installs', () => {
  const { dependencies } = readJson('package.json');
  const { packages } = readJson('package-lock.json');
  for (const name of CASES.flatMap((each) => each.packages ?? []))
    expect({ [name]: dependencies[name] }).toEqual({ [name]: packages[`node_modules/${name}`].version });
});
