/** Tests the shrinker's stages without simulating anything. A predicate decides which candidates fail. */
import {
  SECOND,
  STATE_MACHINE,
  type CallFault,
  type Fault,
  type Plan,
  type PlannedWork,
  type RunReport,
  type Scenario,
  type TraceLine,
  type Trigger,
} from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { dropSchedule, removeInputs, shortenPauses } from '../src/shrink/captured-runs.ts';
import { startEarlier } from '../src/shrink/earlier-times.ts';
import {
  sizeOf,
  type Candidate,
  type FailingRun,
  type StageContext,
  type StartStage,
} from '../src/shrink/failing-run.ts';
import { targetByTime, endAfterEffects, removeUnused } from '../src/shrink/fault-effects.ts';
import { dropMessages } from '../src/shrink/fewer-messages.ts';
import { overlapWork, removeWorkKinds, removeWork } from '../src/shrink/less-work.ts';
import { replaceFaultsByChance, replaceFaultsByOne } from '../src/shrink/other-causes.ts';
import { trySimilarPlans } from '../src/shrink/other-seeds.ts';
import { removeTriggers, shrinkTriggers } from '../src/shrink/simpler-triggers.ts';
import { chooseStrategy } from '../src/shrink/strategies.ts';

type Fails = (plan: Plan, seed: string) => boolean;

const always: Fails = () => true;
const never: Fails = () => false;
const pause = (at: number, nodes = [0]): Fault => ({ kind: 'pause', nodes, at, until: at + 10 });

function onCall(call: string, more: Partial<CallFault> = {}): CallFault {
  return { kind: 'call-fault', nodes: [0], call, action: 'fail', at: 0, ...more };
}

/** Returns a run that fails at time 1000. */
function runWith(fields: Partial<Plan>, more: object = {}): FailingRun {
  const plan = { settings: [], faults: [], ...fields };
  return {
    seed: 'found',
    plan,
    faultsFired: plan.faults,
    affectedCalls: [],
    events: 100,
    atMicros: 1_000,
    seen: '',
    ...more,
  };
}

/** Returns the smallest run, and all candidates. */
function shrink(stage: StartStage, start: FailingRun, fails: Fails, context: Partial<StageContext> = {}) {
  const tried: Candidate[] = [];
  const steps = stage(start, {
    found: start,
    scenario: {},
    draw: () => [],
    newSeed: () => 'new',
    ...context,
  } as StageContext);
  let step = steps.next();
  while (step.done !== true) {
    const { seed, plan, maxSize = Infinity } = step.value;
    tried.push(step.value);
    // As in a report, the triggers move to `drawn`.
    const { triggers, ...rest } = plan!;
    const reported = { ...rest, ...(triggers && { drawn: { faults: rest.faults, triggers } }) };
    const run = { ...start, seed, plan: reported, faultsFired: rest.faults };
    step = steps.next(fails(plan!, seed) && sizeOf(run) <= maxSize ? run : undefined);
  }
  return { ...step.value, tried };
}

/** A fake workload that stores its items' start times in the plan's settings. */
const work: PlannedWork = {
  node: 'test',
  itemsOf: ({ settings }) => settings.map((atMicros: number) => ({ atMicros })),
  replaceItems: (_plan, items) => ({ settings: items.map(({ atMicros }) => atMicros) }),
  sizesOf: (items) => [items.length],
  overlap: (items) => [items.map(() => items[0]!)],
  *removeCategories(items) {
    yield items.slice(1);
  },
  *simplify() {},
};

it.each([
  removeUnused,
  targetByTime,
  endAfterEffects,
  startEarlier,
  removeWork,
  removeWorkKinds,
  overlapWork,
  dropSchedule,
  removeInputs,
  shortenPauses,
  removeTriggers,
  replaceFaultsByOne,
])('%o yields no candidates if it has nothing to change', (stage) => {
  expect(shrink(stage, runWith({ faults: [pause(5)] }), always).tried).toEqual([]);
});

describe('the effects of faults', () => {
  it('show which faults are unused', () => {
    const faults = [onCall('hit'), onCall('too late'), onCall('missed'), pause(1), pause(1_000), pause(1_001)];
    const affectedCalls = [
      { position: 0, atMicros: 1_000 },
      { position: 1, atMicros: 1_001 },
    ];
    const start = runWith({ faults }, { affectedCalls, faultsFired: faults.slice(4) });
    expect(shrink(removeUnused, start, always).plan.faults).toEqual([onCall('hit'), pause(1_000)]);
    expect(shrink(removeUnused, start, never).plan.faults).toEqual(faults);
  });

  it.each([
    [100, { occurrence: 7 }, { occurrence: 1, at: 200 }],
    [299, { occurrence: 7 }, { occurrence: 7 }],
    [undefined, { count: 50 }, { count: 1 }],
  ])('on a call at 300, after one at %s, turn %j into %j', (previousMicros, before, after) => {
    const affectedCalls = [{ position: 0, atMicros: 300, previousMicros }];
    const start = runWith({ faults: [onCall('a', before), onCall('missed')] }, { affectedCalls });
    expect(shrink(targetByTime, start, always).plan.faults).toEqual([onCall('a', after), onCall('missed')]);
  });

  it.each([
    [9 * SECOND, SECOND + 320],
    [500, 500],
  ])('turn an end time of %i into %i', (before, until) => {
    const affectedCalls = [100, 300].map((atMicros) => ({ position: 0, atMicros }));
    const start = runWith({ faults: [onCall('a', { until: before, durationMicros: 20 })] }, { affectedCalls });
    expect(shrink(endAfterEffects, start, always).plan.faults).toMatchObject([{ until }]);
  });
});

describe('planned work', () => {
  const start = runWith({ settings: [500, 600, 700, 1_000, 1_100], faults: [pause(550)] });

  it.each<[string, StartStage, Fails, Partial<Plan>]>([
    ['after the violation is removed', removeUnused, always, { settings: [500, 600, 700, 1_000] }],
    ['can be removed one kind at a time', removeWorkKinds, always, { settings: [600, 700, 1_000, 1_100] }],
    ['may overlap instead of having faults', overlapWork, always, { settings: Array(5).fill(500), faults: [] }],
    [
      'keeps only what the failure needs',
      removeWork,
      ({ settings }) => settings.includes(600) && settings.includes(1_000),
      { settings: [600, 1_000] },
    ],
  ])('%s', (_what, stage, fails, change) => {
    expect(shrink(stage, start, fails, { work }).plan).toEqual({ ...start.plan, ...change });
  });

  it("moves with the faults to the original run's start, or halfway there", () => {
    const context = { work, found: runWith({ faults: [pause(100)] }) };
    expect(shrink(startEarlier, start, never, context).tried).toMatchObject([
      { plan: { settings: [100, 200, 300, 600, 700], faults: [pause(150)] }, maxEvents: 101 },
      { plan: { settings: [300, 400, 500, 800, 900], faults: [pause(350)] }, maxEvents: 101 },
    ]);
  });
});

describe('a captured run', () => {
  const inputsAt = (...times: number[]) =>
    times.map((atMicros) => ({ atMicros })) as NonNullable<Plan['inputs']>[number][];

  it('drops its schedule in favor of the first seed that also fails', () => {
    const { seed, plan, tried } = shrink(dropSchedule, runWith({ schedule: [] }), (_plan, seed) => seed === '3');
    expect([seed, plan.schedule, tried.length]).toEqual(['3', undefined, 4]);
  });

  it('keeps the inputs that it needs, even if that takes another seed', () => {
    const inputs = inputsAt(1, 2, 3, 4, 5);
    const fails: Fails = (plan, seed) => seed === '2' && plan.inputs!.includes(inputs[2]!);
    expect(shrink(removeInputs, runWith({ inputs }), fails).plan.inputs).toEqual(inputsAt(3));
  });

  it('halves its pauses down to 50 ms, as long as it fails', () => {
    const start = runWith({ inputs: inputsAt(400_000, 1_400_010), faults: [pause(600_000)] });
    const { plan } = shrink(shortenPauses, start, ({ inputs }) => inputs![0]!.atMicros >= 150_000);
    expect(plan).toMatchObject({ inputs: inputsAt(200_000, 300_010), faults: [pause(250_000)] });
  });
});

describe('faults that only cause a failure together', () => {
  it('are removed one by one if another seed has the same timing', () => {
    const start = runWith({ faults: [pause(1), pause(2), pause(3)] });
    const fails: Fails = ({ faults }, seed) => seed === '2' && faults.some(({ at }) => at === 2);
    expect(shrink(replaceFaultsByChance, start, fails)).toMatchObject({ seed: '2', plan: { faults: [pause(2)] } });
  });

  it('are replaced with one drawn fault, preferably on the most recently hit call', () => {
    const start = runWith(
      { faults: [onCall('a'), onCall('b')] },
      { affectedCalls: [{ position: 0 }, { position: 1 }] },
    );
    const delay = onCall('b', { action: 'delay', durationMicros: 5 });
    const draw = (): Plan[] => [
      { settings: 'of another cluster', faults: [onCall('c')] },
      { settings: [], faults: [pause(1), onCall('a', { at: 9 }), delay, onCall('d', { follows: 'any-call' })] },
      { settings: [], faults: [onCall('a', { at: 3 }), onCall('b', { count: 5 })], faultsEndMicros: 70 },
    ];
    expect(shrink(replaceFaultsByOne, start, never, { draw }).tried.map(({ plan }) => plan!.faults)).toEqual([
      [onCall('b', { occurrence: 1, until: 70 })],
      [{ ...delay, occurrence: 1 }],
      [onCall('a', { occurrence: 1, at: 3, until: 70 })],
    ]);
  });
});

describe('a failure that needs one of four triggers', () => {
  const needed: Trigger = { when: 'sends:b', nodes: [0], fault: { kind: 'crash', nodes: ['it'] }, delayMicros: 5 };
  const triggers = ['a', 'b', 'c', 'd'].map((type) => ({ ...needed, when: `sends:${type}`, ppm: 10, calmMicros: 9 }));
  const start = runWith({ faults: [pause(1)], drawn: { faults: [pause(1)], triggers } });
  const fails: Fails = (plan) =>
    plan.triggers!.some(({ when, delayMicros }) => when === 'sends:b' && delayMicros === 5);

  it('loses the other triggers and its timed faults', () => {
    expect(shrink(removeTriggers, start, fails).plan.drawn).toEqual({ faults: [], triggers: [triggers[1]] });
  });

  it('has its trigger and settings simplified until a pass makes no progress', () => {
    const scenario = {
      build: () => ({ nodes: [{ name: 'n1' }] }),
      simplifications: [(plan: Plan) => ({ ...plan, settings: 'simple' })],
    } as unknown as Scenario;
    const stages = shrinkTriggers(start);
    const runs = [start];
    let step = stages.next();
    for (; step.done !== true; step = stages.next(runs.at(-1)!))
      runs.push(shrink(step.value, runs.at(-1)!, fails, { scenario }));
    expect(step.value.plan.settings).toBe('simple');
    expect(step.value.plan.drawn).toEqual({ faults: [], triggers: [{ ...needed, endsOthers: true }] });
    // Two passes of three stages.
    expect(runs.slice(1)).toHaveLength(6);
  });
});

it('removes a fault that only the first seed needs, and gives up after 150 misses in a row', () => {
  const fails: Fails = ({ faults }, seed) => seed === 'new' && faults.length === 1 && faults[0]!.at === 2;
  const { plan, seed, tried } = shrink(trySimilarPlans, runWith({ faults: [pause(1), pause(2)] }), fails);
  expect({ faults: plan.faults, seed }).toEqual({ faults: [pause(2)], seed: 'new' });
  expect(tried).toHaveLength(2 + 150);
});

it('gives up on dropping single messages after 150 misses in a row', () => {
  const lines = Array.from({ length: 1_000 }, () => ({ kind: 'send', from: 'a', to: 'b', type: 'ping' }) as TraceLine);
  const fails: Fails = ({ interventions }) => interventions!.at(-1)!.on === 'a>b ping #100';
  expect(shrink(dropMessages, runWith({}), fails, { trace: () => lines }).tried).toHaveLength(100 + 150);
});

describe('the strategy for processes', () => {
  const scenario = { nodeKinds: [STATE_MACHINE, { ...STATE_MACHINE, features: ['connections'] }], extension: { work } };
  const found = runWith({ settings: [5, 6], faults: [pause(1, [0, 1]), pause(2)] });
  const strategy = chooseStrategy(scenario as unknown as Scenario, found.plan);

  it('keeps only the fault and the work item that the failure needs', () => {
    const fails: Fails = ({ settings, faults }) => settings.includes(5) && faults.some(({ at }) => at === 2);
    let smallest = found;
    for (const round of strategy.rounds) {
      const stages = round(smallest);
      for (let step = stages.next(); step.done !== true; step = stages.next(smallest))
        smallest = shrink(step.value, smallest, fails, { work, found });
    }
    expect(smallest.plan).toMatchObject({ settings: [5], faults: [pause(2)] });
  });

  it.each<[string, number, Partial<Plan>]>([
    ['fewer faults', 450, { faults: [pause(2)] }],
    ['less work', 101, { settings: [5] }],
    ['faults on fewer nodes', 101, { faults: [pause(1), pause(2)] }],
    ['a fault on more calls', 60, { faults: [onCall('a', { count: 2 }), pause(2)] }],
    ['nothing simpler', 60, {}],
  ])('lets a candidate with %s take %i events', (_what, expected, change) => {
    const candidate = { seed: '0', plan: { ...found.plan, ...change }, maxEvents: 60 };
    expect(strategy.maxEventsOf(candidate, { ...found, events: 50 }, found)).toBe(expected);
  });

  it('charges for events, extra work and boots', () => {
    const report = {
      events: 100,
      extraWork: 7,
      tested: { nodes: { app: { app1: { boots: 1 }, app2: { boots: 2 } } } },
    };
    expect([strategy.costOf(report as unknown as RunReport, 0), strategy.costOf(undefined, 0)]).toEqual([137, 200]);
  });
});
