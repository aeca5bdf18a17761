import { runSeed, type PlantedBug, type Scenario } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { SLOW } from '../../../../testing/test-kit.ts';
import { runSearches, type Search } from '../../src/zoo/search.ts';

const catalogUrl = new URL('../../../fuzzer/test/support/token-ring.mjs', import.meta.url).href;
const { tokenRing } = (await import(catalogUrl)) as { tokenRing: Scenario };
const [D1] = tokenRing.bugs as [PlantedBug];

function search(changes: Partial<Search> = {}): Search {
  return { scenario: tokenRing, bug: D1, firstSeed: 0n, limit: 200, ...changes };
}

/** Runs searches and returns their results without the wall-clock time, which varies. */
async function resultsOf(searches: readonly Search[], count: number, signal = new AbortController().signal) {
  const results = await runSearches(searches, { workers: { count, catalogUrl }, signal });
  return results.map(({ wallMillis: _wallMillis, ...rest }) => rest);
}

it('a search ends at the first violation, with the same result for any number of workers', SLOW, async () => {
  let passing = 0n;
  while (runSeed(tokenRing, String(passing), { bug: D1.id }).verdict === 'violation') passing += 1n;
  const searches = [
    search({ firstSeed: 1_000n }),
    search({ firstSeed: passing, limit: 1 }),
    search({ bug: { ...D1, expectedProperties: ['ring/token-lost'] } }),
    search({ bug: { ...D1, id: 'unknown' } }),
  ];
  const results = await resultsOf(searches, 1);
  expect(results).toMatchObject([
    { outcome: 'found', property: 'ring/one-holder', seed: String(1_000 + results[0]!.seedsRun - 1) },
    { outcome: 'missed', seedsRun: 1, seed: null, property: null },
    { outcome: 'misjudged', property: 'ring/one-holder' },
    { outcome: 'broken', seed: '0', error: expect.stringContaining('unknown') },
  ]);
  expect(await resultsOf(searches, 3)).toEqual(results);
});

it('an interruption cancels searches that have not started', async () => {
  expect(await resultsOf([search()], 1, AbortSignal.abort())).toMatchObject([{ outcome: 'interrupted', seedsRun: 0 }]);
});
