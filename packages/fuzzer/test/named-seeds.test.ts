import { runSeed, type Scenario } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import type { Checkpoint } from '../src/campaign/campaign-result.ts';
import type { CampaignProgress } from '../src/campaign/campaign-options.ts';
import { runCampaign } from '../src/campaign/run-campaign.ts';
import { RunSum } from '../src/seeds/run-totals.ts';
import { runBatch } from '../src/seeds/run-batch.ts';
import { bySeed, firstSeeds, seedsOfShard } from '../src/seeds/seed-sequence.ts';
import { tokenRing } from './support/token-ring.mjs';

/** The seed `again-3` repeats the plan of seed 3. A campaign runs three such seeds, and defers a fourth. */
function withNamedSeeds(base: Scenario): Scenario {
  return {
    ...base,
    extension: {
      rules: [],
      severities: {},
      faultKinds: [],
      planFields: {},
      namedSeeds: {
        first: 'again-0',
        list: () => [
          { seeds: ['again-0', 'again-1'], turn: 'before' },
          { seeds: ['again-2'], turn: 'after' },
          { seeds: ['again-3'], turn: 'deferred' },
        ],
        search(_scenario, seed) {
          const [, sharedSeed] = /^again-(\d+)$/.exec(seed) ?? [];
          if (sharedSeed === undefined) return undefined;
          return runSeed(base, seed, { plan: { ...runSeed(base, sharedSeed).plan, sharedSeed } });
        },
        renew: (_scenario, plan) => plan,
      },
    },
  };
}

const scenario = withNamedSeeds(tokenRing);
const deadlines = [{ property: 'sum', atMicros: 0, expected: '', check: () => 'it is violated' }];

it('named seeds affect the fingerprint, but not the seed count, coverage or check counts', async () => {
  const sum = new RunSum();
  for (const seed of ['again-0', 'again-1', 'again-2', '7']) sum.addRun(runSeed(scenario, seed));
  const seeds = { first: 7n, count: 1 };
  const { faults, coverage, tested } = await runCampaign({ scenario: tokenRing, seeds });
  const result = await runCampaign({ scenario, seeds });
  expect(result.tested.checks).toEqual(tested.checks);
  expect(result).toMatchObject({ fingerprint: sum.totals().fingerprint, seedsRun: 1, faults, coverage });
});

it('a campaign that resumes after every batch runs each named seed once', async () => {
  const seeds = firstSeeds(2);
  let earlier: Checkpoint | undefined;
  const save = (checkpoint: Checkpoint) => (earlier = checkpoint);
  const ends = [];
  while (earlier?.result.endedBy !== 'seeds') {
    const stop = new AbortController();
    const onProgress = ({ stageMillis }: CampaignProgress) => stageMillis > 0 && stop.abort();
    const result = await runCampaign({ scenario, seeds, signal: stop.signal, onProgress }, undefined, {
      earlier,
      save,
    });
    ends.push(result.endedBy);
  }
  expect(ends).toContain('interrupted');
  const { fingerprint, tested } = await runCampaign({ scenario, seeds });
  expect(earlier.result).toMatchObject({ fingerprint, tested });
});

it.each([
  [{}, 3],
  [{ timeBudgetMillis: 60_000 }, 2],
])("a campaign with %j resumes at a named seed that couldn't run", async (budget, count) => {
  const { namedSeeds } = scenario.extension!;
  const search: NonNullable<typeof namedSeeds>['search'] = (...args) => {
    if (args[1] === 'again-1') throw new Error('no luck');
    return namedSeeds!.search(...args);
  };
  const broken = { ...scenario, extension: { ...scenario.extension!, namedSeeds: { ...namedSeeds!, search } } };
  let earlier: Checkpoint | undefined;
  const save = (checkpoint: Checkpoint) => (earlier = checkpoint);
  const options = { seeds: firstSeeds(1), returnsBroken: true, ...budget };
  await runCampaign({ ...options, scenario: broken }, undefined, { earlier, save });
  expect(earlier!.namedSeeds).toEqual(['again-0']);
  const late = { ...earlier!, result: { ...earlier!.result, wallMillis: 60_000 } };
  await runCampaign({ ...options, scenario }, undefined, { earlier: late, save });
  expect(earlier!.namedSeeds).toEqual(['again-0', 'again-1', 'again-2'].slice(0, count));
});

it('a named seed is verified like any other', () => {
  const task = { seeds: ['again-0', 'again-1'], options: { strict: true }, bail: false, throughImmer: ['again-1'] };
  expect(runBatch(scenario, task)).toMatchObject({ verified: [['again-1', expect.any(String)]], nondeterministic: [] });
});

it.each([
  ['without a time budget', {}, ['again-0', 'again-1', '0', '1', 'again-2'], 1],
  ['with a time budget', { timeBudgetMillis: 1e9 }, ['again-0', 'again-1', 'again-2', 'again-3', '0', '1'], 0],
  ['in shard 1 of 2', { seeds: seedsOfShard(firstSeeds(2), { number: 1, count: 2 }) }, ['again-0', 'again-1', '0'], 1],
  ['in shard 2 of 2', { seeds: seedsOfShard(firstSeeds(2), { number: 2, count: 2 }) }, ['1', 'again-2'], 0],
])('runs the groups in the right order %s', async (_when, options, expected, deferred) => {
  const order: string[] = [];
  let hasPassedFirstRun = false;
  const broken = withNamedSeeds({
    ...tokenRing,
    build: (plan) => ({ ...tokenRing.build(plan), ...(hasPassedFirstRun && { deadlines }) }),
  });
  const { failures, tested } = await runCampaign({
    scenario: broken,
    seeds: firstSeeds(2),
    checksSample: false,
    onProgress: () => (hasPassedFirstRun = true),
    onViolation: ({ seed }) => order.push(seed),
    ...options,
  });
  expect([order, tested.deferredSeeds]).toEqual([expected, deferred]);
  expect(failures).toEqual(failures.toSorted(bySeed));
});

it('named seeds come first, and each group is in one shard', async () => {
  const broken = withNamedSeeds({
    ...tokenRing,
    build: (plan) => ({ ...tokenRing.build(plan), ...(plan.sharedSeed !== undefined && { deadlines }) }),
  });
  const seeds = firstSeeds(2);
  expect(await runCampaign({ scenario: broken, seeds, bail: true })).toMatchObject({
    seedsRun: 0,
    failures: [{ seed: 'again-0' }],
  });
  const { failures } = await runCampaign({ scenario: broken, seeds: seedsOfShard(seeds, { number: 2, count: 2 }) });
  expect([{ seed: '0' }, ...failures].sort(bySeed)).toMatchObject([{ seed: 'again-2' }, { seed: '0' }]);
});
