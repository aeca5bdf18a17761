import { runSeed, type Scenario, type Severities } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { countFailedSeeds } from '../src/campaign/campaign-result.ts';
import { FingerprintSum } from '../src/seeds/fingerprint-sum.ts';
import { runBatch } from '../src/seeds/run-batch.ts';
import { bySeed } from '../src/seeds/seed-sequence.ts';
import { tokenRing } from './support/token-ring.mjs';

/** The seed `again-3` repeats the plan of seed 3. A campaign runs two such seeds. */
function withNamedSeeds(base: Scenario): Scenario {
  return {
    ...base,
    extension: {
      rules: [],
      severities: {},
      faultKinds: [],
      planFields: {},
      namedSeeds: {
        nameAfter: (seed) => `again-${seed}`,
        findPlan(_scenario, seed, campaign) {
          const [, sharedSeed] = /^again-(\d+)$/.exec(seed) ?? [];
          if (sharedSeed === undefined || (campaign?.position ?? 0) >= 2) return undefined;
          return { ...runSeed(base, sharedSeed).plan, sharedSeed };
        },
        renew: (_scenario, plan) => plan,
      },
    },
  };
}

const scenario = withNamedSeeds(tokenRing);
const task = { seeds: ['0', '1', '2'], options: {}, bail: false };

it('named seeds are part of the fingerprint, and not of the number of seeds, their coverage or their checks', () => {
  const sum = new FingerprintSum();
  for (const seed of ['0', 'again-0', '1', 'again-1', '2']) sum.addRun(runSeed(scenario, seed));
  const { faults, coverage, tested } = runBatch(tokenRing, task);
  expect(runBatch(scenario, task).tested.checks).toEqual(tested.checks);
  expect(runBatch(scenario, task)).toMatchObject({ fingerprint: sum.result(), seedsRun: 3, faults, coverage });
});

it('a named seed is verified with the seed that it follows', () => {
  const { verified, nondeterministic } = runBatch(scenario, {
    ...task,
    options: { strict: true },
    throughImmer: ['1'],
  });
  expect(verified.map(([seed]) => seed)).toEqual(['1', 'again-1']);
  expect(nondeterministic).toEqual([]);
});

it('the failure of a named seed counts for the seed that it follows, and is sorted behind it', () => {
  const broken = withNamedSeeds({ ...tokenRing, build: (plan) => tokenRing.build(plan, 'D1') });
  const seeds = Array.from({ length: 50 }, (_, seed) => String(seed));
  const failed = seeds.filter((seed) => runSeed(broken, seed).verdict === 'violation').slice(0, 2);
  const { failing } = runBatch(broken, { ...task, seeds: [failed[0]!], firstSeed: failed[0]! });
  expect(failing.map(({ seed }) => seed)).toEqual([failed[0], `again-${failed[0]}`]);
  expect(countFailedSeeds(failing)).toBe(1);
  const later = { seed: failed[1]! };
  expect([later, ...failing.toReversed()].sort(bySeed)).toEqual([...failing, later]);
});

it('with bail, a missing timeout does not hide wrong data in the named seed', () => {
  const missed = (property: string) => [{ property, atMicros: 0, expected: '', check: () => 'it is violated' }];
  const base = withNamedSeeds({
    ...tokenRing,
    build: (plan) => ({ ...tokenRing.build(plan), deadlines: missed(plan.sharedSeed ? 'sum' : 'timeout') }),
  });
  const failingWith = (severities: Severities): string[] =>
    runBatch({ ...base, extension: { ...base.extension!, severities } }, { ...task, bail: true }).failing.map(
      ({ seed, property }) => `${seed} ${property}`,
    );
  expect(failingWith({ timeout: 'missing-timeout' })).toEqual(['again-0 sum', '0 timeout']);
  expect(failingWith({})).toEqual(['0 timeout']);
});
