import { describe, expect, it, vi } from 'vitest';
import {
  countFaults,
  failureOf,
  replayOptions,
  runSeed,
  type Failure,
  type Fault,
  type NodeProgram,
  type Plan,
  type Scenario,
  type WorldView,
} from '@barksim/sim-core';
import { IS_LONG_RUN, SLOW } from '../../../testing/test-kit.ts';
import { replayFailure } from '../src/failure/replay-failure.ts';
import { changePlan, type StartStage } from '../src/shrink/failing-run.ts';
import { removeFaults } from '../src/shrink/fewer-faults.ts';
import { shrinkFailure, type ShrinkProgress } from '../src/shrink/shrink-failure.ts';
import * as strategies from '../src/shrink/strategies.ts';

const TICK_MICROS = 1_000;
const LIMIT = { maxEvents: IS_LONG_RUN ? 500_000 : 150_000 };

interface Tick {
  readonly type: 'tick';
}

/** Every node sends a message to the next one every millisecond. */
const chatty: NodeProgram<{ heard: number; size: number }, Tick, Tick, { size: number }> = {
  kind: 'chatty',
  messageTypes: ['tick'],
  timerTypes: ['tick'],
  start(host, { size }) {
    host.after(TICK_MICROS, { type: 'tick' });
    return { heard: 0, size };
  },
  onMessage(state) {
    state.heard += 1;
  },
  onTimer(state, _timer, host) {
    host.send((host.id + 1) % state.size, { type: 'tick' });
    host.after(TICK_MICROS, { type: 'tick' });
  },
};

type Check = (view: WorldView) => boolean;

/** Returns a scenario that violates a property as soon as the property's predicate returns true. */
function scenarioOf(
  plan: Plan,
  properties: Readonly<Record<string, Check>>,
  changes: Partial<Scenario> = {},
): Scenario {
  return {
    name: 'test/chatty',
    summary: '',
    description: '',
    durationMicros: 200_000,
    bugs: [],
    expectedCoverage: [],
    draw: () => plan,
    build: ({ settings: { size } }) => ({
      nodes: Array.from({ length: size }, (_, id) => ({ name: `n${id + 1}`, program: chatty, options: { size } })),
      network: {
        defaults: {
          delay: { kind: 'uniform', minMicros: 100, maxMicros: 900 },
          lossPpm: 0,
          duplicatePpm: 0,
          duplicateSpreadMicros: 0,
          reorderPpm: 0,
          reorderWindowMicros: 0,
          fifo: false,
        },
      },
      disk: { syncMinMicros: 100, syncMaxMicros: 100 },
      observer: (view, report) => ({
        afterEvent() {
          for (const [name, fails] of Object.entries(properties))
            if (fails(view)) report.violation(name, `not ${name}`, name, []);
        },
        save: () => null,
        load() {},
      }),
    }),
    ...changes,
  };
}

function find(scenario: Scenario): Failure {
  return failureOf(scenario, runSeed(scenario, '0'))!;
}

function crash(node: number, at: number, until: number): Fault {
  return { kind: 'crash', nodes: [node], at, until };
}

/** Twenty staggered crashes, only one of which hits n5. */
const TWENTY_CRASHES: readonly Fault[] = Array.from({ length: 20 }, (_, position) =>
  position === 13 ? crash(4, 65_500, 70_000) : crash(position % 4, 5_000 * position, 5_000 * position + 4_000),
);

const isDown = (view: WorldView, ...nodes: number[]): boolean => nodes.every((node) => !view.isUp(node));

describe('the shrinker', () => {
  it('keeps the two of twenty faults that the failure needs', SLOW, async () => {
    const faults = TWENTY_CRASHES.with(12, crash(1, 60_000, 68_000));
    const scenario = scenarioOf({ settings: { size: 5 }, faults }, { 'two-down': (view) => isDown(view, 1, 4) });
    const shrunk = (await shrinkFailure(scenario, find(scenario), LIMIT))!;
    expect(shrunk.plan.faults).toMatchObject([
      { kind: 'crash', nodes: [1] },
      { kind: 'crash', nodes: [4] },
    ]);
  });

  it('sticks to the same property, even if others fail earlier without the faults', SLOW, async () => {
    const scenario = scenarioOf(
      { settings: { size: 2 }, faults: [crash(0, 10_000, 90_000), crash(1, 50_000, 60_000)] },
      { 'second-down': (view) => isDown(view, 1), 'long-run': (view) => view.nowMicros > 20_000 && view.isUp(0) },
    );
    const failure = find(scenario);
    const shrunk = (await shrinkFailure(scenario, failure, LIMIT))!;
    expect(shrunk.violation.property).toBe(failure.violation.property);
    expect(shrunk.events).toBeLessThanOrEqual(failure.events);
    expect(replayFailure(scenario, shrunk)).toMatchObject({ outcome: 'reproduced', isSameRun: true });
  });

  it('drops unneeded messages, but never ends up with more faults than before', SLOW, async () => {
    const heard = (view: WorldView): boolean => (view.stateOf(0) as { heard: number }).heard >= 30;
    const shrinkWith = async (faults: readonly Fault[]) => {
      const scenario = scenarioOf({ settings: { size: 4 }, faults }, { 'heard-thirty': heard });
      const small = (await shrinkFailure(scenario, find(scenario), LIMIT))!;
      const receivers = new Set<string | undefined>();
      runSeed(scenario, small.seed, {
        ...replayOptions(small),
        trace: ({ kind, node }) => void (kind === 'message' && receivers.add(node)),
      });
      return { ...small, receivers };
    };
    expect((await shrinkWith([1, 2, 3].map((node) => crash(node, 100, 200)))).receivers).toEqual(new Set(['n1']));
    expect(countFaults((await shrinkWith([crash(1, 100, 200)])).plan)).toBe(1);
  });

  it('returns the best run so far when its budget runs out', async () => {
    const faults = TWENTY_CRASHES.with(12, crash(1, 60_000, 68_000));
    const scenario = scenarioOf({ settings: { size: 5 }, faults }, { 'two-down': (view) => isDown(view, 1, 4) });
    const { plan, foundIn } = (await shrinkFailure(scenario, find(scenario), { maxEvents: 12_000 }))!;
    expect(foundIn?.maxEvents).toBe(12_000);
    expect(plan.faults.length).toBeLessThan(faults.length);
  });

  it.for([200_000, 1_200_000])('adds only a few interventions, even with a budget of %i', SLOW, async (maxEvents) => {
    // There are many links, and silencing any of them would save events.
    const faults = Array.from({ length: 20 }, (_, position) => crash(1, 100 + 10 * position, 105 + 10 * position));
    const scenario = scenarioOf({ settings: { size: 16 }, faults }, { late: (view) => view.nowMicros >= 20_000 });
    const { plan } = (await shrinkFailure(scenario, find(scenario), { maxEvents }))!;
    expect(plan.interventions?.length ?? 0).toBeLessThanOrEqual(6);
  });

  it("doesn't drop messages if the scenario never does", async () => {
    const heard = (view: WorldView): boolean => (view.stateOf(0) as { heard: number }).heard >= 3;
    const plan = { settings: { size: 4 }, faults: [crash(1, 100, 200)] };
    const scenario = scenarioOf(plan, { 'heard-three': heard }, { losesMessages: false });
    const shrunk = (await shrinkFailure(scenario, find(scenario), LIMIT))!;
    expect(shrunk.plan.interventions).toBeUndefined();
  });

  it("doesn't add a fault to a fault-free failure, even if that would save events", async () => {
    const heard = (view: WorldView): boolean => (view.stateOf(0) as { heard: number }).heard >= 3;
    const otherSeeds = { settings: { size: 4 }, faults: [crash(1, 100, 100_000)] };
    const scenario = scenarioOf(otherSeeds, { 'heard-three': heard });
    for (const faults of [[], [crash(1, 100_000, 110_000)]]) {
      const failure = failureOf(scenario, runSeed(scenario, '0', { plan: { ...otherSeeds, faults } }))!;
      const { plan } = (await shrinkFailure(scenario, failure, LIMIT))!;
      expect([plan.faults, plan.interventions]).toEqual([[], undefined]);
    }
  });

  it('keeps a fault if removing it would make the run longer than the original', async () => {
    const plan = { settings: { size: 4 }, faults: [crash(1, 48_000, 60_000)] };
    const scenario = scenarioOf(plan, { late: (view) => view.nowMicros >= 50_000 }, { losesMessages: false });
    const failure = find(scenario);
    const withoutFaults = runSeed(scenario, '0', { plan: { ...plan, faults: [] } });
    expect(withoutFaults.events).toBeGreaterThan(failure.events);
    const shrunk = (await shrinkFailure(scenario, failure, { maxEvents: 50_000 }))!;
    expect(shrunk.events).toBeLessThanOrEqual(failure.events);
  });

  it.for([3_000, 10_000, 30_000, 100_000])(
    'never returns a longer run than the original, even if it stops after %i events',
    async (maxEvents) => {
      // Each crash saves events, so every removal makes the run a little longer.
      const scenario = scenarioOf(
        { settings: { size: 5 }, faults: TWENTY_CRASHES },
        { late: (view) => view.nowMicros >= 100_000 },
        { losesMessages: false },
      );
      const failure = find(scenario);
      const shrunk = (await shrinkFailure(scenario, failure, { maxEvents }))!;
      expect(shrunk.violation.eventIndex).toBeLessThanOrEqual(failure.violation.eventIndex);
    },
  );

  it('simplifies settings, and moves faults to the nodes that are left', async () => {
    const scenario = scenarioOf(
      { settings: { size: 7 }, faults: [crash(5, 10_000, 50_000)] },
      { 'one-down': (view) => Array.from({ length: view.nodeCount }).some((_, node) => !view.isUp(node)) },
      { simplifications: [(plan) => ({ ...plan, settings: { size: 2 } })] },
    );
    const shrunk = (await shrinkFailure(scenario, find(scenario), LIMIT))!;
    expect(shrunk.nodeNames).toEqual(['n1', 'n2']);
    expect(shrunk.plan.faults).toMatchObject([{ kind: 'crash', nodes: [1] }]);
  });

  it('does not end a run early if the property must hold at its end', async () => {
    const scenario = scenarioOf({ settings: { size: 2 }, faults: [] }, {});
    const { build } = scenario;
    const atTheEnd: Scenario = {
      ...scenario,
      build: (plan) => ({
        ...build(plan),
        observer: (_view, report) => ({
          afterEvent() {},
          atTheEnd: () => report.violation('silent-at-the-end', 'silence', 'ticks', []),
          save: () => null,
          load() {},
        }),
      }),
    };
    const shrunk = (await shrinkFailure(atTheEnd, find(atTheEnd), LIMIT))!;
    expect(shrunk.simulatedMicros).toBe(atTheEnd.durationMicros);
  });

  it('is deterministic, and stops when its event budget runs out', async () => {
    const scenario = scenarioOf({ settings: { size: 5 }, faults: TWENTY_CRASHES }, { down: (view) => isDown(view, 4) });
    const failure = find(scenario);
    const progress: ShrinkProgress[] = [];
    const options = { maxEvents: 100_000, onProgress: (state: ShrinkProgress) => progress.push(state) };
    const shrunk = await shrinkFailure(scenario, failure, options);
    expect(await shrinkFailure(scenario, failure, { maxEvents: 100_000 })).toEqual(shrunk);
    expect(progress.at(-2)!.events).toBeLessThan(100_000);
  });

  it('returns undefined if the failure is gone', async () => {
    const plan: Plan = { settings: { size: 2 }, faults: [crash(1, 10_000, 20_000)] };
    const failure = find(scenarioOf(plan, { down: (view) => isDown(view, 1) }));
    expect(await shrinkFailure(scenarioOf(plan, {}), failure)).toBeUndefined();
  });

  it("doesn't mistake an internal error for a fix", async () => {
    const plan = { settings: { size: 2 }, faults: [] };
    const failure = find(scenarioOf(plan, { never: () => true }));
    const broken = scenarioOf(plan, { never: () => expect.unreachable('the server is missing') });
    await expect(shrinkFailure(broken, failure)).rejects.toThrow('the server is missing');
  });
});

it('runs a rejected candidate only once', async () => {
  const plan = { settings: { size: 2 }, faults: [crash(1, 10_000, 20_000)] };
  const scenario = scenarioOf(plan, { down: (view) => isDown(view, 1) });
  const round: strategies.Round = function* () {
    yield removeFaults;
    yield removeFaults;
  };
  const strategy = { ...strategies.chooseStrategy(scenario, plan), rounds: [round] };
  vi.spyOn(strategies, 'chooseStrategy').mockReturnValue(strategy);
  const runs: number[] = [];
  await shrinkFailure(scenario, find(scenario), { onProgress: (progress) => runs.push(progress.runs) });
  // The first run is the original.
  expect(runs).toEqual([2, 2]);
});

it.each([
  ['its last run, if that adds six interventions', 6, 6],
  ['the best run, if its last one adds more', 7, 0],
])('a stage that uses up its share of the budget passes on %s', async (_what, added, kept) => {
  const plan = { settings: { size: 5 }, faults: TWENTY_CRASHES };
  const scenario = scenarioOf(plan, { 'fifth-down': (view) => isDown(view, 4) });
  const interventions = Array.from(
    { length: added },
    (_, at) => ({ on: `n1>n2 tick #${at + 1}`, action: 'drop' }) as const,
  );
  const endless: StartStage = function* (start) {
    for (;;) yield changePlan(start, { faults: [crash(4, 10_000, 20_000)], interventions });
  };
  const round: strategies.Round = function* () {
    yield endless;
  };
  const strategy = { ...strategies.chooseStrategy(scenario, plan), rounds: [round], isBetter: () => false };
  vi.spyOn(strategies, 'chooseStrategy').mockReturnValue(strategy);
  const shrunk = (await shrinkFailure(scenario, find(scenario), { maxEvents: 10_000 }))!;
  expect(shrunk.plan.interventions ?? []).toHaveLength(kept);
});
