import { runSeed, type PlantedBug, type Scenario } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { SLOW } from '../../../../testing/test-kit.ts';
import { runHunts, type Hunt } from '../../src/zoo/hunt.ts';

const catalogUrl = new URL('../../../fuzzer/test/support/token-ring.mjs', import.meta.url).href;
const { tokenRing } = (await import(catalogUrl)) as { tokenRing: Scenario };
const [D1] = tokenRing.bugs as [PlantedBug];

function hunt(changes: Partial<Hunt> = {}): Hunt {
  return { scenario: tokenRing, bug: D1, firstSeed: 0n, limit: 200, ...changes };
}

/** Omits the wall-clock time, which differs between equal hunts. */
async function resultsOf(hunts: readonly Hunt[], count: number, signal = new AbortController().signal) {
  const results = await runHunts(hunts, { workers: { count, catalogUrl }, signal });
  return results.map(({ wallMillis: _wallMillis, ...rest }) => rest);
}

it('a hunt ends at the first violation, with the same result for any number of workers', SLOW, async () => {
  let passing = 0n;
  while (runSeed(tokenRing, String(passing), { bug: D1.id }).verdict === 'violation') passing += 1n;
  const hunts = [
    hunt({ firstSeed: 1_000n }),
    hunt({ firstSeed: passing, limit: 1 }),
    hunt({ bug: { ...D1, expectedProperties: ['ring/token-lost'] } }),
    hunt({ bug: { ...D1, id: 'unknown' } }),
  ];
  const results = await resultsOf(hunts, 1);
  expect(results).toMatchObject([
    { outcome: 'found', property: 'ring/one-holder', seed: String(1_000 + results[0]!.seedsRun - 1) },
    { outcome: 'missed', seedsRun: 1, seed: null, property: null },
    { outcome: 'misjudged', property: 'ring/one-holder' },
    { outcome: 'broken', seed: '0', error: expect.stringContaining('unknown') },
  ]);
  expect(await resultsOf(hunts, 3)).toEqual(results);
});

it('an interruption ends the hunts that have not started', async () => {
  expect(await resultsOf([hunt()], 1, AbortSignal.abort())).toMatchObject([{ outcome: 'interrupted', seedsRun: 0 }]);
});
