import { runSeed, type RunReport } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { SLOW } from '../../../testing/test-kit.ts';
import { BatchSize } from '../src/campaign/batch-size.ts';
import { RunSum, type CountedRemark } from '../src/seeds/run-totals.ts';
import { firstSeeds } from '../src/seeds/seed-sequence.ts';
import { findMismatches } from '../src/seeds/verify-batch.ts';
import { Verifier } from '../src/verify/verifier.ts';
import { tokenRing } from './support/token-ring.mjs';

it.each([
  [0, [4, 16, 64, 256, 1_000]],
  [10, [4, 16, 25, 25]],
  [900, [1, 1]],
])('if a seed takes %i ms, batches grow to %j', (millis, sizes) => {
  const size = new BatchSize();
  for (const expected of sizes) {
    size.learn(size.current, size.current * millis);
    expect(size.current).toBe(expected);
  }
});

it('merges remarks with the same title and keeps the first seed', () => {
  const remark = (title: string, seed: string, seeds: number): CountedRemark => ({
    kind: 'warning',
    title,
    seen: seed,
    seed,
    seeds,
  });
  const sum = new RunSum();
  for (const each of [remark('b', '10', 2), remark('b', '9', 3), remark('a', '11', 1)]) sum.addRemark(each);
  expect(sum.totals().remarks).toEqual([remark('a', '11', 1), remark('b', '9', 5)]);
});

it("reports a mismatch if a seed's rerun or its Immer run differs", () => {
  const differing = ['1 direct', '2 immer', '3 immer'];
  const run = (seed: string, handlers: string) =>
    ({ fingerprint: differing.includes(`${seed} ${handlers}`) ? 'other' : 'same' }) as RunReport;
  const fingerprints = new Map(['0', '1', '2', '3'].map((seed) => [seed, 'same']));
  expect(findMismatches(fingerprints, ['0', '2'], run)).toEqual(['1', '2']);
});

it('a verified campaign compares every third seed with its run in another process', SLOW, async () => {
  const options = { strict: true, untilMicros: 10_000 };
  const catalogUrl = new URL('./support/token-ring.mjs', import.meta.url).href;
  const verifier = new Verifier(tokenRing, firstSeeds(9), options, { every: 3, catalogUrl });
  expect(verifier.choose(['2', '3', '4', '5', '6'], 2)).toEqual(['3', '6']);
  const fingerprints = new Map([
    ['3', runSeed(tokenRing, '3', options).fingerprint],
    ['6', 'other'],
  ]);
  expect(await verifier.compareInChildProcess(fingerprints)).toEqual(['6']);
});
