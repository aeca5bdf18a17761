/** Tests `httpKeyValue` against small clusters. */
import { expect, it } from 'vitest';
import { withStory } from '@barksim/debugger';
import { firstSeeds, runCampaign } from '@barksim/fuzzer';
import { httpKeyValue } from '@barksim/services';
import {
  callFromEventLoop,
  failureOf,
  learnAndDraw,
  NO_FAULTS,
  runSeed,
  SECOND,
  type Scenario,
} from '@barksim/sim-core';
import { SLOW } from '../../../../testing/test-kit.ts';
import { findAlone, findClusterGroups } from '../../src/obligations/members.ts';
import * as scenarios from '../fixtures/clusters/store.sim.ts';

const run = (scenario: Scenario) => callFromEventLoop(() => runSeed(scenario, NO_FAULTS));

it.each([
  ['a store whose followers refuse requests', scenarios.refusing],
  ['a store whose followers redirect a write to a read', scenarios.redirecting],
  ['a store whose followers send a declared refusal with status 200', scenarios.apologizing],
  ['a store that closes the connection to end a body', scenarios.closing],
  ['lagging followers when stale reads are allowed', scenarios.lagging],
  ['a member that is declared to be independent', scenarios.independent],
])('passes %s without warnings', SLOW, async (_what, scenario) => {
  const result = await runCampaign({ scenario, seeds: firstSeeds(1), checksSample: false });
  expect(result).toMatchObject({ seedsRun: 1, failures: [], gaps: [], remarks: [] });
});

it.each([
  ['a stale read from a follower', scenarios.stale, /^linearizable/],
  ['an empty follower, with stale reads allowed', scenarios.emptyFollower, /store2 is missing the acknowledged value/],
  ['an invented value, with stale reads allowed', scenarios.inventing, /id999x9.*never written/],
  ['lost keys, even if the response echoes them', scenarios.lostKeys, /^linearizable/],
  ['a follower that serves only some keys', scenarios.failingKeys, /store2 is missing the acknowledged value/],
  ['an error that the `missing` pattern matches', scenarios.missingByBody, /^linearizable/],
  ['a follower that never restarts', scenarios.deadFollower, /store2 does not answer \(ECONNREFUSED\)/],
  ['a follower that hangs', scenarios.hanging, /store2 does not answer \(ETIMEDOUT\)/],
])('finds %s', SLOW, async (_what, scenario, pattern) => {
  const [violation] = (await run(scenario)).violations;
  expect(`${violation?.property}: ${violation?.seen}`).toMatch(pattern);
});

it('labels the calls in a story with the names that the violation uses', SLOW, async () => {
  const report = await run(scenarios.lostKeys);
  const { story } = await callFromEventLoop(() =>
    withStory(scenarios.lostKeys, failureOf(scenarios.lostKeys, report)!),
  );
  const names = (text: string): Set<string> => new Set(text.match(/\bop\d+/g));
  const calls = story!.lines.filter(({ text }) => text.startsWith('test calls '));
  expect(names(JSON.stringify(calls))).toEqual(names(report.violations[0]!.seen));
});

it.each([
  ['closes connections without warning', scenarios.closingSilently],
  ['sends stray bytes after a response', scenarios.strayBytes],
  ['compresses unless it is asked not to', scenarios.defaultGzip],
  ['loses a follower permanently', scenarios.lostFollower],
  ['is killed between the headers and a body of unknown length', scenarios.lateBody],
])('finds no violation in a store that %s', SLOW, async (_what, scenario) => {
  expect(await run(scenario)).toMatchObject({ violations: [], verdict: 'pass' });
});

it.each([
  ['HPE_INVALID_CHUNK_SIZE', scenarios.badChunk],
  ['HPE_INVALID_CONSTANT', scenarios.noHttp],
  ['unrequested content-encoding gzip', scenarios.alwaysGzip],
])('says why it cannot read a response: %s', SLOW, async (reason, scenario) => {
  await expect(run(scenario)).rejects.toThrow(reason);
});

it('varies the size of values by seed, and uses the largest without faults', SLOW, async () => {
  const { blackBoxes } = scenarios;
  const planOf = (seed: string) => callFromEventLoop(() => learnAndDraw(blackBoxes, seed));
  const sizes = new Set<number | undefined>();
  for (let seed = 0; seed < 20; seed += 1) sizes.add((await planOf(String(seed))).workload!.valueBytes);
  expect(sizes).toEqual(new Set([undefined, 1_024, 16_384]));
  expect((await planOf(NO_FAULTS)).workload).toMatchObject({ valueBytes: 16_384, hasFullValues: true });
});

it('reports data loss as harm even if the scenario has its own checks', SLOW, async () => {
  const { violations } = await run(scenarios.ownChecks);
  expect(violations).toMatchObject([{ property: 'linearizable', harm: 'impossible-result' }]);
});

it('does not pass a cluster that one member never joins', SLOW, async () => {
  const { gaps } = await runCampaign({ scenario: scenarios.alone, seeds: firstSeeds(1), checksSample: false });
  expect(gaps).toMatchObject([{ rule: 'process/joins', text: expect.stringContaining('store3 never exchanged') }]);
});

/** Returns the groups that violate `process/joins`. A black box such as `a1` is in the group `a`. */
function findUnjoined(names: readonly string[], senders: object, calledGroup?: string): unknown[] {
  const cluster: any = {
    serversByGroup: () => [[...names.keys()]],
    nodeKinds: names.map(() => ({ isBlackBox: true })),
    hasOnlyBlackBoxes: true,
    groupOf: (id: number) => names[id]![0],
  };
  const nodes: any = { test: { test: {} } };
  for (const name of names) nodes[name[0]!] = { ...nodes[name[0]!], [name]: {} };
  return [...new Map(findClusterGroups(cluster, calledGroup))]
    .flatMap(([group, peers]) => findAlone({ nodes, senders } as any, group, peers))
    .map(({ subject }) => subject);
}

it('treats a black box in another group as a peer, but ignores clients', () => {
  expect(findUnjoined(['a', 'b1', 'b2'], { a: { b1: 1, b2: 1 } })).toEqual([]);
  expect(findUnjoined(['a', 'b1', 'b2'], { a: { b1: 1 }, b2: { test: 1 } })).toEqual(['b']);
});

it.each([undefined, 'a'])('requires a one-node group to join unless it is the only server (calling %s)', (called) => {
  expect(findUnjoined(['a', 'b', 'c'], { a: { b: 1 } }, called)).toEqual(['c']);
  expect(findUnjoined(['a'], {}, called)).toEqual([]);
});

it('rejects a client whose history cannot be checked', SLOW, async () => {
  await expect(run(scenarios.wrapped)).rejects.toThrow('httpKeyValue() functions are only called from your own');
  await expect(run(scenarios.twoClients)).rejects.toThrow('two httpKeyValue() clients');
});

it('rejects a final check that does not await the client', SLOW, async () => {
  await expect(run(scenarios.unawaited)).rejects.toThrow('an httpKeyValue() request is in progress');
});

it('sends bursts after a fault', SLOW, async () => {
  const { plan, tested } = await callFromEventLoop(() => runSeed(scenarios.refusing, '0'));
  const { steps } = plan.workload!;
  // A step fails at most once for each member.
  expect(tested.nodes['test']!['test']!.operations['write']!['unknown']).toBeGreaterThan(3 * steps.length);
});

it('sends a burst before a planned fault, even if the shrinker removes that fault', SLOW, async () => {
  const { plan } = await callFromEventLoop(() => runSeed(scenarios.refusing, '0'));
  expect(plan.workload!.bursts).toEqual([{ atMicros: 2_980_000 }]);
  expect(scenarios.refusing.extension!.work!.replaceItems(plan, []).workload!.bursts).toEqual([]);
  const idle = { ...plan, faults: [], workload: { ...plan.workload!, steps: [] } };
  const { tested } = await callFromEventLoop(() => runSeed(scenarios.refusing, '0', { plan: idle }));
  // The other two are from the setup and the final check.
  expect(tested.nodes['test']!['test']!.operations['write']!['ok']).toBe(3);
});

it('keeps watching black boxes for 4 s after the faults end', SLOW, async () => {
  const { verdict, plan, simulatedMicros } = await run(scenarios.blackBoxes);
  expect(verdict).toBe('pass');
  expect(simulatedMicros - plan.faultsEndMicros!).toBe(4 * SECOND);
});

it('reports a usage error if the requests do not match the program', SLOW, async () => {
  await expect(run(scenarios.wrongKey)).rejects.toThrow(
    /written value never succeeds.*store1 answers 404 "no \/y\/key0x1".*store1 listens on 80/s,
  );
  expect(scenarios.withWrongGroup).toThrow("unknown group 'stor' in `write`; did you mean store?");
});

it.each<[object, string]>([
  [{ write: 'PUT /x {value}' }, 'expected a method, GROUP:PORT/PATH'],
  [{ write: 'PUT kv:80/{key} 1' }, '`write` must contain {value}'],
  [{ write: 'PUT kv:80/{id} {value}' }, 'only the placeholders'],
  [{ read: 'GET kv:80/x' }, 'expected {key} in its path or its body'],
  [{ maxValueBytes: -1 }, 'maxValueBytes'],
  [{ refusal: 'no leader' }, 'expected a regular expression'],
])('rejects the options %o', (options, message) => {
  expect(() => httpKeyValue({ write: 'PUT kv:80/{key} {value}', read: 'GET kv:80/{key}', ...options })).toThrow(
    message,
  );
});
