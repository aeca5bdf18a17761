/** Serial runs with Redis, SQLite, SMTP, GraphQL and tRPC. */
import { withStory } from '@barksim/debugger';
import { firstSeeds, runCampaign, verdictOf } from '@barksim/fuzzer';
import { callFromEventLoop, failureOf, runSeed, type Scenario } from '@barksim/sim-core';
import { beforeEach, expect, it } from 'vitest';
import { sized } from '../../../../testing/test-kit.ts';
import { needRedis } from '../installed-servers.ts';
import * as club from './serial-runs/club.sim.ts';
import * as prices from './serial-runs/prices.sim.ts';

const fuzz = (scenario: Scenario, seeds: number) =>
  runCampaign({ scenario, seeds: firstSeeds(seeds), bail: true, checksSample: false });
const run = (scenario: Scenario, seed: string) => callFromEventLoop(() => runSeed(scenario, seed));

beforeEach(needRedis);

// The first two of the five trials fail with two instances.
it.each([0, 1, 2, 3, 4].slice(0, sized(2, 5)))('passes a single instance in trial %i', async (number) => {
  const { verdict, tested } = await run(club.single, `trial-${number}`);
  expect(verdict).toBe('pass');
  expect(tested.serialRuns).toMatchObject({ planned: { pairs: { 5: 1 } }, compared: { pairs: 1 } });
});

it('finds a race between two instances across SQLite, Redis and email, and shows its source lines', async () => {
  const report = await run(club.double, 'trial-0');
  const { violation, story } = await callFromEventLoop(() => withStory(club.double, failureOf(club.double, report)!));
  expect(violation.title).toContain('mutation join twice at once (extra row in club.members)');
  expect(story!.overlap!.join('\n')).toMatch(
    /^the first \w+ \w+ EXISTS.*club.mjs:\d+.*\nthe second \w+ \w+ EXISTS.*INCR.*\nthe first \w+ \w+ INCR/,
  );
  expect(JSON.stringify(report.plan)).not.toContain('correct-horse');
});

it('finds a GET that fills a cache with an old value', async () => {
  const { failures } = await fuzz(prices.staleCache, 3);
  expect(failures).toMatchObject([
    { title: 'data/serializable: GET /price and PUT /price at once (extra row in redis.price)' },
  ]);
});

it('reports a route that only sets an expiring key as untested, unless the key is waived', async () => {
  expect((await fuzz(prices.expiring, 1)).gaps).toMatchObject([{ rule: 'data/compared', subject: 'GET /offer' }]);
  expect(verdictOf(await fuzz(prices.waivingKey, 1))).toBe('pass');
});

it('finds a race in a tRPC procedure', async () => {
  expect((await run(club.double, 'trial-1')).violations[0]?.title).toContain(
    'POST /trpc/member.join twice at once (extra row in club.members)',
  );
});

it('reports which writes happened and which are missing after a fault', async () => {
  const { seen } = (await run(club.disturbed, 'trial-0')).violations[0]!;
  expect(seen).toContain('written: a new row in redis.joins:*');
  expect(seen).toContain('missing: a new row in mail.mails');
});
