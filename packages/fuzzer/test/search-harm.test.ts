import { always, defineScenario, program, type Check } from '@barksim/authoring';
import {
  failureFileName,
  failureOf,
  NO_EXCEPTION,
  NO_RUNAWAY,
  runSeed,
  SeededStreams,
  Timeline,
  type Scenario,
} from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { SLOW } from '../../../testing/test-kit.ts';
import { mayLeadToHarm, searchHarm } from '../src/harm/search-harm.ts';
import { firstSeeds, replayFailure, runCampaign } from '../src/index.ts';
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
    clients: [2],
    onlyHarm: true,
  };
  const violation = { ...failure.violation, ...change };
  expect(mayLeadToHarm({ ...harmful, build: () => spec as never }, { ...failure, violation })).toBe(expected);
});

it('skips the search if the scenario declares no harm or the run only checked for harm', () => {
  expect(mayLeadToHarm(tokenRing, failure)).toBe(false);
  expect(mayLeadToHarm(harmful, { ...failure, plan: { ...failure.plan, onlyHarm: true } })).toBe(false);
});

/** A program that counts how many times it has booted. */
const replica = program({
  start(node) {
    node.after('20ms', 'tick');
    const boots = node.disk.cell<number>('boots');
    boots.write((boots.read() ?? 0) + 1);
    node.disk.sync();
    return { boots: boots.read()! };
  },
  timers: { tick: (_state, node) => void node.after('20ms', 'tick') },
});

/** Returns a scenario where every seed breaks the rule by restarting a node once. Harm requires several restarts. */
function restarting(
  on: ('n' | 'spare')[] = ['n'],
  limits: object = { atMost: { impaired: 3 } },
  checks: Check[] = [],
): Scenario {
  return defineScenario({
    name: 'restarting',
    duration: '2s',
    nodes: { n: [3, replica], spare: replica },
    faults: { on, ...limits, draw: () => [{ kind: 'crash', nodes: [0], at: 100_000, until: 110_000 }] },
    checks: [
      ...checks,
      always('no restart', ({ n }) => n.every(({ state }) => state.boots < 2)),
      always({ name: 'few restarts', harm: 'loss' }, ({ n }) => n.every(({ state }) => state.boots < 4)),
    ],
  });
}

const broken = failureOf(restarting(), runSeed(restarting(), '0'))!;

it('the search first continues the failing run', async () => {
  expect(await searchHarm(harmful, failure)).toMatchObject({ runs: 1, failure: { fingerprint: failure.fingerprint } });
});

it("branches find harm that no seed does, using only the scenario's fault kinds", async () => {
  const found = (await searchHarm(restarting(), broken)).failure!;
  expect(new Set(found.plan.faults.map(({ kind }) => kind))).toEqual(new Set(['crash']));
  expect(found.plan).not.toHaveProperty('rounds');
  expect(found).not.toHaveProperty('failingSeed');
  expect(replayFailure(restarting(), found).outcome).toBe('reproduced');
});

it.each([
  ['n', ['few restarts']],
  ['spare', []],
] as const)('an `onlyHarm` campaign branches from its seeds: faults on %s find %j', async (group, expected) => {
  const result = await runCampaign({ scenario: restarting([group]), seeds: firstSeeds(1), run: { onlyHarm: true } });
  expect(result.failures.map((each) => each.failure?.violation.property)).toEqual(expected);
  expect(result.nondeterministic).toEqual([]);
});

it("doesn't branch if the scenario draws its own faults without declaring limits", async () => {
  const result = await runCampaign({ scenario: restarting(['n'], {}), seeds: firstSeeds(1), run: { onlyHarm: true } });
  expect(result.failures).toEqual([]);
});

it('harm in the shrunk run is filed under the seed that broke the rule', async () => {
  const search = await searchHarm(harmful, { ...failure, seed: '77' }, { shrunk: failure });
  expect(failureFileName(search.failure!)).toContain('seed-77.');
});

it('no branch runs past `untilMicros`', async () => {
  let latestMicros = 0;
  const clock = always('clock', (_nodes, { view }) => {
    latestMicros = Math.max(latestMicros, view.nowMicros);
    return true;
  });
  const run = { onlyHarm: true, untilMicros: 120_000 };
  await runCampaign({ scenario: restarting(['n'], undefined, [clock]), seeds: firstSeeds(1), run });
  expect(latestMicros).toBeLessThanOrEqual(run.untilMicros);
});

it('a search that finds no harm falls back to another kind of failure', SLOW, async () => {
  const fragile = program({
    start: (node) => ({ timers: [node.after('1ms', 'tick'), node.after('2ms', 'fail')] }),
    timers: { tick() {}, fail: () => expect.fail('broken') },
  });
  const checks = [always('rule', () => false), always({ name: 'kept', harm: 'loss' }, () => true)];
  const scenario = defineScenario({ name: 'fragile', nodes: { fragile }, faults: [], checks });
  const search = await searchHarm(scenario, failureOf(scenario, runSeed(scenario, '0'))!);
  expect(search.failure?.violation.property).toBe(NO_EXCEPTION);
});

it("doesn't report false harm from a check that relies on the node count", async () => {
  const scenario = defineScenario({
    name: 'five',
    duration: '500ms',
    nodes: { n: [5, replica] },
    faults: ['crash'],
    checks: [
      always('rule', () => false),
      always({ name: 'all there', harm: 'loss' }, ({ n }) => n.length === 5 || n.every(({ isUp }) => isUp)),
    ],
  });
  expect((await runCampaign({ scenario, seeds: firstSeeds(1), run: { onlyHarm: true } })).failures).toEqual([]);
});

it('a check that crashes in a branch leaves its seed undecided', async () => {
  const typo = always(
    { name: 'typo', harm: 'loss' },
    (_nodes, { node }) => !(node?.state.boots > 2) || node!.state.no.field,
  );
  const scenario = restarting(['n'], undefined, [typo]);
  const { undecided } = await runCampaign({ scenario, seeds: firstSeeds(1), run: { onlyHarm: true } });
  expect(undecided).toMatchObject([{ seed: '0', reasons: [expect.stringContaining('in a variation of this run')] }]);
});

it('a run can be stepped through even if a check crashes in the event that breaks a rule', () => {
  const typo = always({ name: 'typo', harm: 'loss' }, ({ n }) => n[0].state.no.field);
  const scenario = defineScenario({
    name: 'both',
    nodes: { n: [3, replica] },
    checks: [always('rule', () => false), typo],
  });
  const plan = { settings: null, faults: [{ kind: 'crash', nodes: [1], at: 0 }] } as const;
  expect(new Timeline(scenario, '0', { plan }).worldAt(1).results.findings.firstViolation?.property).toBe('rule');
});

/** The rule only breaks if the first 11 rolls match seed 0's. Harm also requires the last roll to differ. */
const dice: Scenario = defineScenario({
  name: 'dice',
  duration: '200ms',
  nodes: { n: [3, replica] },
  faults: {
    atMost: { impaired: 3 },
    draw: (streams) => ({
      settings: { rolls: Array.from({ length: 12 }, () => streams.stream('dice').int(1, 6)) },
      faults: [{ kind: 'crash', nodes: [0], at: 100_000, until: 110_000 }],
    }),
  },
  checks: ({ rolls }: { rolls: number[] }) => {
    const first = new SeededStreams('0').stream('dice');
    const matches = rolls.map((roll) => roll === first.int(1, 6));
    const keepsRule = matches.slice(0, -1).includes(false);
    return [always('rule', () => keepsRule), always({ name: 'kept', harm: 'loss' }, () => keepsRule || matches[11]!)];
  },
});

it('mutants find harm that needs slightly different settings, without adding fault kinds', SLOW, async () => {
  const kinds = new Set<string>();
  const build: Scenario['build'] = (plan, bug) => {
    for (const { kind } of plan.faults) kinds.add(kind);
    return dice.build(plan, bug);
  };
  const search = await searchHarm({ ...dice, build }, failureOf(dice, runSeed(dice, '0'))!);
  expect(search.failure?.violation.harm).toBe('loss');
  expect(replayFailure(dice, search.failure!).outcome).toBe('reproduced');
  expect([...kinds]).toEqual(['crash']);
});

it('a search reports that it was interrupted', async () => {
  const interruption = new AbortController();
  const options = { signal: interruption.signal, onProgress: () => interruption.abort() };
  expect(await searchHarm(restarting(), broken, options)).toEqual({ runs: 1, problem: 'It was interrupted.' });
});

it('a search stops when a run throws', async () => {
  const search = await searchHarm({ ...harmful, build: () => tokenRing.build(failure.plan, 'D9') }, failure);
  expect(search).toEqual({ runs: 0, problem: expect.stringMatching(/could not continue .*no bug D9/) });
});
