import { scenarios } from '@barksim/scenarios';
import { expect, it } from 'vitest';
import { compareRates, savedRates } from '../../src/zoo/compare-rates.ts';

const SAVED = new Map([
  ['E1', 1],
  ['E2', 10],
]);

it('has a saved rate for every known bug', () => {
  const bugs = scenarios.filter(({ name }) => name.endsWith('/swarm')).flatMap((swarm) => swarm.bugs);
  const rates = savedRates();
  expect(bugs.filter(({ id }) => !(rates.get(id)! >= 1))).toEqual([]);
});

it('accepts equal and better rates', () => {
  const bugs = [
    { id: 'E1', medianSeeds: 1 },
    { id: 'E2', medianSeeds: 5 },
  ];
  expect(compareRates(SAVED, bugs)).toMatchObject({ isSlower: false, text: expect.stringMatching(/ 0\.71 times /) });
});

it('reports bugs that take more seeds, and bugs that are not found', () => {
  const slower = compareRates(SAVED, [{ id: 'E2', medianSeeds: 20 }]);
  expect(slower).toMatchObject({ isSlower: true, text: expect.stringContaining('| E2 | 10 | 20 |') });
  const missed = compareRates(SAVED, [{ id: 'E1', medianSeeds: Infinity }]);
  expect(missed).toMatchObject({ isSlower: true, text: expect.stringContaining('Not found: E1') });
});
