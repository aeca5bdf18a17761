import { failureOf, NO_EXCEPTION, NO_RUNAWAY, runSeed, type Scenario } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { mayLeadToHarm, searchHarm } from '../src/harm/search-harm.ts';
import { tokenRing } from './support/token-ring.mjs';

const failure = failureOf(tokenRing, runSeed(tokenRing, '2', { bug: 'D1' }))!;
const harms = { 'ring/one-holder': 'impossible-result' } as const;
const harmful: Scenario = { ...tokenRing, harms, build: (plan, bug) => ({ ...tokenRing.build(plan, bug), harms }) };

it.each<[object, boolean]>([
  [{ nodes: ['n1'] }, true],
  [{ nodes: ['n3', 'n1'] }, true],
  [{ nodes: ['n3'] }, false],
  [{ harm: 'impossible-result' }, false],
  [{ title: 'a built-in rule' }, false],
  [{ property: NO_EXCEPTION }, false],
  [{ property: NO_RUNAWAY }, false],
  [{ property: 'recovers' }, false],
  [{ property: 'converges' }, false],
])('with n3 as the client, a violation with %j calls for a search: %s', (change, expected) => {
  const spec = {
    deadlines: [{ property: 'recovers' }, { property: 'ends' }],
    liveness: { property: 'converges' },
    onlyHarm: { clients: [2] },
  };
  const violation = { ...failure.violation, ...change };
  expect(mayLeadToHarm({ ...harmful, build: () => spec as never }, { ...failure, violation })).toBe(expected);
});

it('there is no search if the scenario names no harm, or if the run has checked only harm', () => {
  expect(mayLeadToHarm(tokenRing, failure)).toBe(false);
  expect(mayLeadToHarm(harmful, { ...failure, plan: { ...failure.plan, onlyHarm: true } })).toBe(false);
});

it.each([
  ['2', 1],
  ['1', 3],
])('a search that starts with the failing seed %s reaches harm in run %i', async (seed, runs) => {
  expect(await searchHarm(harmful, { ...failure, failingSeed: { seed, untilMicros: 450_000 } })).toMatchObject({
    runs,
    failure: {
      violation: { harm: 'impossible-result' },
      failingSeed: { seed: '2', onlyHarm: true, untilMicros: 450_000 },
    },
  });
});

it('an interrupted search says so', async () => {
  const interruption = new AbortController();
  const options = { signal: interruption.signal, onProgress: () => interruption.abort() };
  expect(await searchHarm(harmful, { ...failure, failingSeed: { seed: '1' } }, options)).toEqual({
    runs: 1,
    problem: 'It was interrupted.',
  });
});

it('a search ends at a seed that cannot run', async () => {
  const search = await searchHarm({ ...harmful, build: () => tokenRing.build(failure.plan, 'D9') }, failure);
  expect(search).toEqual({ runs: 0, problem: expect.stringMatching(/seed 0 cannot run: .*no bug D9/) });
});
