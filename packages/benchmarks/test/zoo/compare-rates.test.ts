import fs from 'node:fs';
import { expect, it } from 'vitest';
import { compareRates, recordedRates } from '../../src/zoo/compare-rates.ts';

const RECORDED = new Map([
  ['E1', 1],
  ['E2', 10],
]);

it('docs/internals/known-bugs.md has a rate for every known bug', () => {
  const page = fs.readFileSync(new URL('../../../../docs/internals/known-bugs.md', import.meta.url), 'utf8');
  const count = /^(\d+) bugs, /m.exec(page)?.[1];
  expect(recordedRates(page).size).toBe(Number(count));
});

it('accepts equal and better rates', () => {
  const bugs = [
    { id: 'E1', medianSeeds: 1 },
    { id: 'E2', medianSeeds: 5 },
  ];
  expect(compareRates(RECORDED, bugs)).toMatchObject({ isSlower: false, text: expect.stringMatching(/ 0\.71 times /) });
});

it('reports bugs that take more seeds, and bugs that are not found', () => {
  const slower = compareRates(RECORDED, [{ id: 'E2', medianSeeds: 20 }]);
  expect(slower).toMatchObject({ isSlower: true, text: expect.stringContaining('| E2 | 10 | 20 |') });
  const missed = compareRates(RECORDED, [{ id: 'E1', medianSeeds: Infinity }]);
  expect(missed).toMatchObject({ isSlower: true, text: expect.stringContaining('Not found: E1') });
});
