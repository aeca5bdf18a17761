/** The ready-made clients of a cluster. */
import { expect, it } from 'vitest';
import { firstSeeds, runCampaign } from '@barksim/fuzzer';
import { httpRegister } from '@barksim/services';
import { callFromEventLoop, NO_FAULTS, runSeed, type Scenario } from '@barksim/sim-core';
import { SLOW } from '../../../../test-kit.ts';
import * as scenarios from '../fixtures/clusters/store.sim.ts';

const run = (scenario: Scenario) => callFromEventLoop(() => runSeed(scenario, NO_FAULTS));

it.each([
  ['a register whose followers refuse', scenarios.register],
  ['a register whose followers redirect a write to a read', scenarios.redirecting],
  ['a register whose followers send a declared refusal with status 200', scenarios.apologizing],
  ['a set with a key for each value', scenarios.keys],
  ['a set whose followers lag', scenarios.lagging],
  ['a set that is read as a whole', scenarios.list],
])('passes %s, without a warning', SLOW, async (_what, scenario) => {
  const result = await runCampaign({ scenario, seeds: firstSeeds(1), checksSample: false });
  expect(result).toMatchObject({ seedsRun: 1, failures: [], gaps: [], remarks: [] });
});

it.each([
  ['a stale read at a follower', scenarios.staleRegister, /^linearizable/],
  ['a follower that never gets the values', scenarios.emptyFollower, /store2 lacks acknowledged values/],
  ['lost keys, although the reply names them', scenarios.lostKeys, /store1 lacks acknowledged values, such as id0x1/],
  ['a follower that serves only some keys', scenarios.failingKeys, /store2 lacks acknowledged values/],
  ['an error that is declared as a missing value', scenarios.missingByBody, /store2 lacks acknowledged values/],
  ['values that a list has lost', scenarios.lostList, /store1 lacks acknowledged values/],
  ['a follower that does not return', scenarios.deadFollower, /store2 does not answer/],
])('finds %s', SLOW, async (_what, scenario, pattern) => {
  const [violation] = (await run(scenario)).violations;
  expect(`${violation?.property}: ${violation?.seen}`).toMatch(pattern);
});

it('takes requests that do not fit the program for a usage error', SLOW, async () => {
  await expect(run(scenarios.wrongKey)).rejects.toThrow(
    /written value never succeeds.*store1 answers 404 "no \/y".*store1 listens on 80/s,
  );
  await expect(run(scenarios.oneKeySet)).rejects.toThrow('id0x1, the first of two added values, never succeeds');
  expect(scenarios.withWrongGroup).toThrow("unknown group 'stor' in `write`; did you mean store?");
});

it.each<[object, string]>([
  [{ write: 'PUT /x {value}' }, 'expected a method, GROUP:PORT/PATH'],
  [{ write: 'PUT kv:80/x 1' }, '`write` sends no value'],
  [{ write: 'PUT kv:80/{id} {value}' }, 'no other placeholders'],
  [{ read: 'GET kv:80/{key}' }, 'expected one fixed key'],
  [{ refusal: 'no leader' }, 'expected a regular expression'],
])('refuses the options %o', (options, message) => {
  expect(() => httpRegister({ write: 'PUT kv:80/x {value}', read: 'GET kv:80/x', ...options })).toThrow(message);
});
