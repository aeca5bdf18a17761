/** Fuzzes replicated servers with the default faults. Only `cutOff` and `minReplicas` specify a fault. */
import { beforeEach, describe, expect, it } from 'vitest';
import { callFromEventLoop, runSeed, type Scenario } from '@barksim/sim-core';
import { StoredRuns } from '../../../../testing/stored-runs.ts';
import { sized } from '../../../../testing/test-kit.ts';
import { needPostgres, needRedis } from '../installed-servers.ts';
import { cutOff, minReplicas, sentinel } from './sentinel.sim.ts';
import { ownPromotion, promotion, staleRead, synchronousPromotion, synchronousRead } from './standby.sim.ts';

const LONG = { timeout: 1_800_000 };

const storedSeeds = new StoredRuns<number>(new URL('../golden/failovers.json', import.meta.url));

const firstSeeds = (count: number): number[] => Array.from({ length: count }, (_, index) => index + 1);
const seedsWithLoss = (count: number): number[] => firstSeeds(count).map((turn) => 6 * turn - 3);

/** Runs seeds until one fails or produces a warning from a rule other than `mayWarn`. */
async function search(
  scenario: Scenario,
  seeds: readonly number[],
  mayWarn = '',
): Promise<{ problem?: string; promotions: number }> {
  let promotions = 0;
  for (const seed of seeds) {
    const { verdict, violations, remarks, coverage } = await callFromEventLoop(() => runSeed(scenario, String(seed)));
    promotions += coverage['database/promotion'] ?? 0;
    const warnings = remarks.filter(({ title }) => !title.startsWith(`${mayWarn}:`));
    if (verdict !== 'pass' || warnings.length > 0)
      return { problem: `seed ${seed}: ${[...violations, ...warnings][0]?.seen ?? verdict}`, promotions };
  }
  return { promotions };
}

describe('Redis with Sentinels', LONG, () => {
  beforeEach((context) => void needRedis(context));

  it.each([
    ['by default', sentinel],
    ['even with min-replicas-to-write', minReplicas],
  ])('loses acknowledged writes in a failover, %s', async (_settings, scenario) => {
    const { problem, promotions } = await search(scenario, firstSeeds(40));
    expect(problem).toContain('acknowledged writes are lost');
    expect(promotions).toBeGreaterThan(0);
  });

  it('runs the final check only after the former primary has been demoted', async () => {
    const { violations } = await callFromEventLoop(() => runSeed(cutOff, '1'));
    expect(violations[0]?.seen).toContain('acknowledged writes are lost');
  });
});

describe('PostgreSQL with a standby', LONG, () => {
  beforeEach((context) => void needPostgres(context));

  it('serves stale reads', async (context) => {
    await storedSeeds.replay(context, 'a stale read', {
      isShownBy: async (seed) => ((await search(staleRead, [seed])).problem ?? '').includes('the standby lacks'),
      candidates: () => firstSeeds(100),
    });
  });

  it('never serves stale reads with remote_apply', async () => {
    expect((await search(synchronousRead, firstSeeds(sized(2, 100)))).problem).toBeUndefined();
  });

  it('loses commits in a promotion', async (context) => {
    await storedSeeds.replay(context, 'a lost commit', {
      isShownBy: async (seed) => /the commit of \w+ is lost/.test((await search(promotion, [seed])).problem ?? ''),
      candidates: () => seedsWithLoss(100),
    });
  });

  it('loses no commits in a promotion if the standby is synchronous', async () => {
    const count = sized(2, 25);
    expect(await search(synchronousPromotion, seedsWithLoss(count))).toEqual({ promotions: count });
  });

  it('can be promoted by the test, even if the primary is only temporarily unreachable', async () => {
    // A commit on the old primary waits for its former standby forever.
    const { problem, promotions } = await search(ownPromotion, firstSeeds(sized(8, 25)), 'database/transactions-end');
    expect(problem).toBeUndefined();
    expect(promotions).toBeGreaterThan(sized(1, 5));
  });
});
