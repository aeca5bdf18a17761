import { scenarios } from '@barksim/scenarios';
import { expect, it } from 'vitest';
import { compareRates, recordedRates } from '../../src/zoo/compare-rates.ts';

const RECORDED = new Map([
  ['E1', 1],
  ['E2', 10],
]);

it('has a recorded rate for every known bug', () => {
  const bugs = scenarios.filter(({ name }) => name.endsWith('/swarm')).flatMap((swarm) => swarm.bugs);
  const rates = recordedRates();
  expect(bugs.filter(({ id }) => !(rates.get(id)! >= 1))).toEqual([]);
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
