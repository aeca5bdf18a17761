import { describe, expect, it } from 'vitest';
import {
  ContractError,
  failureOf,
  findStarvation,
  runSeed,
  type Fault,
  type LivenessDemand,
  type Plan,
  type Scenario,
  type WorldView,
} from '../../src/index.ts';
import { loadWorld, saveWorld, WorldSource, type World } from '../../src/internal.ts';
import { hostOf, note, notes, inbox, scenarioOf } from '../support/inbox-worlds.ts';
import { ringScenario } from '../support/ring.ts';

const PHASE = { atMicros: 1_000_000, boundMicros: 500_000 };

/** Every node is affected by a fault when the phase starts. The third node is not in the core. */
const faults: readonly Fault[] = [
  { kind: 'crash', at: 100_000, until: 1_200_000, nodes: [1] },
  { kind: 'crash', at: 100_000, until: 1_200_000, nodes: [2] },
  { kind: 'pause', at: 200_000, until: 1_300_000, nodes: [0] },
  { kind: 'partition', at: 300_000, until: 1_300_000, groups: [[0], [1], [2, 3]] },
  { kind: 'slow-link', at: 300_000, extraMicros: 50_000 },
  { kind: 'clock-drift', at: 300_000, until: 1_100_000, nodes: [0, 3], driftPpm: 100_000 },
  { kind: 'slow-disk', at: 300_000, nodes: [0, 3], extraMicros: 7_000 },
  { kind: 'crash', at: 1_100_000, until: 1_150_000, nodes: [0, 3] },
];

function demand(overrides: Partial<LivenessDemand> = {}): LivenessDemand {
  return {
    property: 'test/converges',
    expected: 'the core converges',
    chooseCore: () => ({ members: [0, 1], clients: [] }),
    check: () => undefined,
    ...overrides,
  };
}

function withPhase(scenario: Scenario): Scenario {
  return { ...scenario, withLiveness: (plan: Plan): Plan => ({ ...plan, liveness: { ...PHASE, core: null } }) };
}

const fourNodes = { programs: [inbox(), inbox(), inbox(), inbox()], faults, durationMicros: 1_000 };

function worldInPhase(overrides: Partial<LivenessDemand> = {}): World {
  const scenario = withPhase(
    scenarioOf({
      ...fourNodes,
      link: { delay: { kind: 'constant', micros: 100 } },
      spec: { liveness: demand(overrides) },
    }),
  );
  const world = new WorldSource(scenario, '1', { liveness: true }).create();
  world.bootAll();
  world.runUntil(PHASE.atMicros);
  return world;
}

describe('during the liveness phase', () => {
  it('core members are healthy and can reach each other', () => {
    const world = worldInPhase();
    expect([0, 1].map((node) => world.view.isUp(node) && !world.view.isPaused(node))).toEqual([true, true]);
    hostOf(world, 0).send(1, note('within'));
    const clock = world.view.monotonicClockOf(0);
    world.runUntil(PHASE.atMicros + 100);
    expect(notes(world, 1)).toEqual(['within']);
    expect(world.view.monotonicClockOf(0) - clock).toBe(100);
    expect(world.nodes[0]?.disk.extraSyncMicros).toBe(0);
  });

  it('other faults stay active, and no new ones start', () => {
    const world = worldInPhase();
    world.runUntil(PHASE.atMicros + PHASE.boundMicros);
    expect([0, 1, 2, 3].map((node) => world.view.isUp(node))).toEqual([true, true, false, true]);
    hostOf(world, 3).send(0, note('into the core'));
    hostOf(world, 0).send(3, note('out of it'));
    const clock = world.view.monotonicClockOf(3);
    world.runUntil(world.nowMicros + 100_000);
    expect([notes(world, 0), notes(world, 3)]).toEqual([[], []]);
    expect(world.view.monotonicClockOf(3) - clock).toBe(110_000);
    expect(world.nodes[3]?.disk.extraSyncMicros).toBe(7_000);
  });

  it("the core's clients can reach all nodes", () => {
    const world = worldInPhase({ chooseCore: () => ({ members: [0, 1], clients: [0] }) });
    hostOf(world, 0).send(3, note('a request'));
    hostOf(world, 3).send(0, note('its answer'));
    world.runUntil(PHASE.atMicros + 100);
    expect([notes(world, 0), notes(world, 3)]).toEqual([['its answer'], ['a request']]);
  });
});

describe('a run with a liveness phase', () => {
  const ring = withPhase(
    ringScenario({
      faults,
      tokens: 8,
      spec: {
        liveness: demand({ chooseCore: (_view, random) => ({ members: [0, 1, random.int(2, 4)], clients: [] }) }),
      },
    }),
  );

  it('lasts until the end of the phase, and reports the core', () => {
    const brief = { ...ring, durationMicros: 10 };
    const report = runSeed(brief, '3', { liveness: true });
    expect(report).toMatchObject({ verdict: 'pass', simulatedMicros: 1_500_000, coverage: { 'liveness/phase': 1 } });
    expect(report.plan.liveness?.core?.members).toEqual([0, 1, expect.any(Number)]);
    expect(runSeed(brief, '3').plan.liveness).toBeUndefined();
  });

  it('can be replayed from the plan in its report', () => {
    for (const seed of ['1', '2', '3', '4']) {
      const report = runSeed(ring, seed, { liveness: true, strict: true });
      expect(runSeed(ring, seed, { plan: report.plan, strict: true })).toEqual(report);
      expect(runSeed(ring, seed, { plan: report.plan, strict: true, handlers: 'immer' }).fingerprint).toBe(
        report.fingerprint,
      );
    }
  });

  it('resumes from a checkpoint within the phase', () => {
    const source = new WorldSource(ring, '5', { liveness: true });
    const first = source.create();
    first.bootAll();
    first.runUntil(1_200_000);
    const restored = source.create();
    loadWorld(restored, saveWorld(first));
    for (const world of [first, restored]) world.runUntil(source.untilMicros);
    expect(restored.fingerprint.toString()).toBe(first.fingerprint.toString());
    expect(restored.faults.core).toEqual(first.faults.core);
  });

  it('can compare with the state at the start of the phase', () => {
    const begun: LivenessDemand = demand({
      begin: (view: WorldView) => view.stateOf(0).passed,
      check: (view, _core, passed: number) =>
        view.stateOf(0).passed > passed ? undefined : `no token passed since ${passed}`,
    });
    expect(
      runSeed(withPhase(ringScenario({ faults, spec: { liveness: begun } })), '1', { liveness: true }).verdict,
    ).toBe('pass');
  });

  it('does not check deadlines after the start of the phase', () => {
    const deadline = (atMicros: number) => ({
      property: 'test/quiet',
      atMicros,
      expected: 'quiet',
      check: () => 'noise',
    });
    const verdictWith = (atMicros: number): string =>
      runSeed(withPhase(ringScenario({ spec: { liveness: demand(), deadlines: [deadline(atMicros)] } })), '1', {
        liveness: true,
      }).verdict;
    expect([verdictWith(PHASE.atMicros), verdictWith(PHASE.atMicros + 1)]).toEqual(['violation', 'pass']);
  });

  it('is rejected if the scenario does not support it, or if the phase is invalid', () => {
    expect(() => runSeed(ringScenario(), '1', { liveness: true })).toThrow('test/ring has no liveness phase');
    const plan: Plan = { settings: {}, faults: [], liveness: { ...PHASE, core: null } };
    expect(() => runSeed(ringScenario(), '1', { plan })).toThrow(ContractError);
    const nobody = { ...plan, liveness: { ...PHASE, core: { members: [7], clients: [] } } };
    expect(() => runSeed(ring, '1', { plan: nobody })).toThrow(
      'contains unknown node 7: expected a node id from 0 to 4',
    );
  });
});

describe('a core that makes no progress', () => {
  /** The first node sends a request to the second every 10 ms. The reply needs the third node, which is cut off. */
  const programs = [
    inbox({
      start: (host) => void host.after(10_000, { type: 'Tick' }),
      onTimer: (_state, _timer, host) => {
        host.send(1, { type: 'Ping' });
        host.after(10_000, { type: 'Tick' });
      },
    }),
    inbox({
      start: (host) => void host.after(60_000_000, { type: 'Alarm' }),
      onMessage: (_state, _message, _from, host) => host.send(2, { type: 'Pong' }),
    }),
    inbox({ onMessage: (_state, _message, _from, host) => host.send(0, { type: 'Pong' }) }),
  ];
  const scenario = withPhase(
    scenarioOf({
      programs,
      faults: [{ kind: 'partition', at: 500_000, until: 1_100_000, groups: [[2], [0, 1]] }],
      link: { delay: { kind: 'constant', micros: 100 } },
      spec: { liveness: demand({ check: () => 'no answer' }) },
    }),
  );

  it("causes a violation that lists the core's members", () => {
    const [violation] = runSeed(scenario, '1', { liveness: true }).violations;
    expect(violation).toMatchObject({
      property: 'test/converges',
      expected: 'the core converges',
      seen: 'no answer',
      atMicros: 1_500_000,
      nodes: ['n1', 'n2'],
    });
  });

  it('is explained by lost messages, timers that never fire and repeated steps', () => {
    const failure = failureOf(scenario, runSeed(scenario, '1', { liveness: true }))!;
    const starvation = findStarvation(scenario, failure);
    expect(starvation?.undelivered).toEqual([{ from: 'n2', to: 'n3', type: 'Pong', sent: 50, drops: { cut: 50 } }]);
    expect(starvation?.unfired).toEqual([{ node: 'n2', type: 'Alarm', dueInMicros: 58_500_000 }]);
    expect(starvation?.cycles).toEqual([
      { node: 'n1', steps: ['timer Tick'], repeats: 50, periodMicros: 10_000 },
      { node: 'n2', steps: ['Ping from n1'], repeats: 50, periodMicros: 10_000 },
    ]);
  });
});
