import { expect, it } from 'vitest';
import { callFromEventLoop, runSeed, type RunReport } from '@barksim/sim-core';
import { sized } from '../../../../testing/test-kit.ts';
import { aedes } from './scenario.ts';

const MAX_SEEDS = 100;

const run = (seed: number, bug?: string): Promise<RunReport> =>
  callFromEventLoop(() => runSeed(aedes, String(seed), bug === undefined ? {} : { bug }));

it('finds lost messages within 100 seeds, and passes the same seeds once the broker is patched', async () => {
  const seeds: number[] = [];
  let published: RunReport;
  do {
    seeds.push(seeds.length + 1);
    published = await run(seeds.length, 'aedes-persistence 11.0.0');
  } while (published.verdict === 'pass' && seeds.length < MAX_SEEDS);
  expect(published.violations).toMatchObject([{ property: 'every message arrives exactly once' }]);
  for (const seed of seeds.slice(-sized(1, MAX_SEEDS)))
    expect(await run(seed)).toMatchObject({ seed: String(seed), violations: [] });
});
