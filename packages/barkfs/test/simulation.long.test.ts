/** Runs the real servers in simulated processes. */
import { runSeed } from 'barksim';
import { expect, test } from 'vitest';
import { searchSeeds, sized } from '../../../testing/test-kit.ts';
import webdav from '../sim/webdav.sim.ts';

const seeds = (count: number): string[] => Array.from({ length: count }, (_, at) => String(at));

test.each(seeds(sized(1, 20)))('WebDAV requests are linearizable (seed %s)', async (seed) => {
  expect(await runSeed(webdav, seed)).toMatchObject({ verdict: 'pass', violations: [] });
});

test.each(webdav.bugs.map(({ id }) => id))('a search finds the bug %s', async (bug) => {
  const report = await searchSeeds(
    (seed) => runSeed(webdav, seed, { bug }),
    ({ verdict }) => verdict === 'violation',
    40,
  );
  expect(report).toMatchObject({ violations: [{ property: 'linearizable' }] });
});
