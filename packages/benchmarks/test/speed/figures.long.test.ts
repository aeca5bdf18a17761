import fs from 'node:fs';
import { expect, it } from 'vitest';
import { skipForMissing } from '../../../../test-kit.ts';
// From the build, because commands load a compiled module that prints their time.
import { SECTIONS } from '../../dist/speed/figures.js';

const FIND_BROWSER = new URL('../../../barksim/test/support/find-browser.mjs', import.meta.url).href;
const { findBrowser } = (await import(FIND_BROWSER)) as { findBrowser(): string | undefined };

it('the page has a section for each measurement, and no other', () => {
  const page = fs.readFileSync(new URL('../../../../docs/internals/performance.md', import.meta.url), 'utf8');
  expect(Array.from(page.matchAll(/<!-- (.+): begin -->/g), ([, name]) => name)).toEqual(Object.keys(SECTIONS));
});

it.for(Object.keys(SECTIONS))('the section %s has a number in each row', async (name, context) => {
  if (name === 'page' && findBrowser() === undefined)
    skipForMissing(context, 'Chromium', 'run `npm run install-test-tools`');
  const [, ...rows] = await SECTIONS[name]!(0.01);
  expect(rows.length).toBeGreaterThan(1);
  for (const [, measured] of rows) expect(measured).toMatch(/^-?\d/);
});
