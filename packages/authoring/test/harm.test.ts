/** Tests the distinction between rules and harm, and that clients don't hide lost writes. */
import { learnAndDraw, runSeed, type Fault, type Scenario } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import {
  always,
  defineScenario,
  linearizable,
  observer,
  program,
  storeClients,
  type Check,
  type Node,
} from '../src/index.ts';
import { raftKit } from '../src/raft/raft-kit.ts';
import type { Message } from './support.ts';

const client = storeClients<Message>({
  request: (request, node) => [node.find('store'), request],
  answers: { answer: (message) => message },
});

/** A store that loses its third write but is otherwise correct. */
const store = program({
  start: (_node: Node<Message>) => ({ values: new Map<string, string>(), writes: 0 }),
  on: {
    get(state, { id, key }, from, node) {
      node.send(from, { type: 'answer', id, result: state.values.get(key) ?? null });
    },
    put(state, { id, key, value }, from, node) {
      state.writes += 1;
      if (state.writes !== 3) state.values.set(key, value);
      node.send(from, { type: 'answer', id, result: null });
    },
  },
});

function scenarioWith(...checks: Check[]): Scenario {
  return defineScenario({ name: 'forgetful', nodes: { store, client }, faults: [], duration: '3s', checks });
}

const fewWrites = always('few writes', ({ store }) => store.state.writes < 2);
const ONLY_WRITES = { readPpm: 0, burstLength: 1 };

function violationOf(scenario: Scenario, onlyAppends: boolean, onlyHarm = false) {
  const plan = { settings: null, faults: [], clientMix: { ...ONLY_WRITES, onlyAppends } };
  return runSeed(scenario, '0', { plan, onlyHarm }).violations[0];
}

describe('ready-made clients', () => {
  it('reveal a lost write by using new keys and reading them back', () => {
    expect(violationOf(scenarioWith(linearizable()), false)).toBeUndefined();
    expect(violationOf(scenarioWith(linearizable()), true)).toMatchObject({ property: 'linearizable' });
  });

  it('get their operation mix from the seed', () => {
    const scenario = scenarioWith(linearizable());
    const mixes = Array.from({ length: 60 }, (_, seed) => learnAndDraw(scenario, `${seed}`).clientMix);
    expect(mixes).toContain(undefined);
    for (const field of ['readPpm', 'burstLength', 'onlyAppends'] as const)
      expect(new Set(mixes.flatMap((mix) => mix?.[field] ?? [])).size).toBeGreaterThan(1);
  });
});

it("a state that the kit can't read is a usage error before the first fault, and inconclusive after it", () => {
  const view = ({ writes }: { writes: number }) => ({ term: writes < 2 ? 0 : Number.NaN, role: 'follower' as const });
  const scenario = scenarioWith(raftKit({ group: 'store', view }));
  const runWith = (faults: Fault[]) => runSeed(scenario, '0', { plan: { settings: null, faults } });
  expect(() => runWith([])).toThrow("store's `term` is NaN");
  expect(runWith([{ kind: 'pause', nodes: [0], at: 0, until: 10 }])).toMatchObject({
    verdict: 'inconclusive',
    inconclusive: [expect.stringContaining("store's `term` is NaN")],
  });
});

it('a condition marked as harm reports a failed assertion as harm, but not a programming error', () => {
  const plan = { settings: null, faults: [{ kind: 'pause', nodes: [0], at: 0, until: 10 }] as Fault[] };
  const runWith = (fail: (state: any) => boolean) => {
    const kept = always({ name: 'kept', harm: 'loss' }, ({ store }) => store.state.writes < 1 || fail(store.state));
    return runSeed(scenarioWith(kept), '0', { plan });
  };
  expect(runWith(() => expect.fail('lost')).violations).toMatchObject([{ harm: 'loss' }]);
  expect(runWith((state) => state.log.length > 0).inconclusive).toEqual([expect.stringContaining('TypeError')]);
});

it('an invalid delay after a fault is a violation, not a harness error', () => {
  const forgetful = program({
    start(node) {
      node.after(node.clock.monotonic() > 0 ? Number.NaN : 1_000, 'tick');
      return {};
    },
    timers: { tick() {} },
  });
  const faults: Fault[] = [{ kind: 'crash', nodes: [0], at: 100_000, until: 200_000 }];
  const { violations } = runSeed(defineScenario({ name: 'forgetful', nodes: { forgetful }, faults }), '0');
  expect(violations).toMatchObject([{ property: 'node/no-exception', seen: expect.stringContaining('NaN') }]);
});

describe('a run that checks only harm', () => {
  it('continues after a broken rule and reports the harm', () => {
    const scenario = scenarioWith(fewWrites, linearizable());
    expect(violationOf(scenario, true)).toMatchObject({ property: 'few writes' });
    expect(violationOf(scenario, true)).not.toHaveProperty('harm');
    expect(violationOf(scenario, true, true)).toMatchObject({ property: 'linearizable', harm: 'impossible-result' });
  });

  it('lists the broken rules and matches the normal run up to the first one', () => {
    const scenario = scenarioWith(fewWrites, linearizable());
    const { eventIndex, atMicros } = runSeed(scenario, '3').violations[0]!;
    const { brokenRules } = runSeed(scenario, '3', { onlyHarm: true });
    expect(brokenRules).toMatchObject([{ rule: 'few writes', eventIndex, atMicros }]);
  });

  it('includes the conditions and observer properties that are marked as harm', () => {
    const marked = always({ name: 'kept', harm: 'loss' }, ({ store }) => store.state.writes < 3);
    expect(violationOf(scenarioWith(fewWrites, marked), true, true)).toMatchObject({ property: 'kept', harm: 'loss' });
    const watcher = observer(
      (view, report) => ({
        afterEvent: () => report.violation(view.eventCount < 9 ? 'early' : 'late', '', '', []),
        save() {},
        load() {},
      }),
      { late: 'two-leaders' },
    );
    expect(violationOf(scenarioWith(watcher), true, true)).toMatchObject({ property: 'late', eventIndex: 9 });
  });

  it('is inconclusive if an observer throws after a broken rule', () => {
    const brittle = observer(
      (view, report) => ({
        afterEvent() {
          if (view.eventCount > 1) throw new Error('confused');
          report.violation('early', '', '', []);
        },
        save() {},
        load() {},
      }),
      { late: 'loss' },
    );
    expect(runSeed(scenarioWith(brittle), '0', { onlyHarm: true })).toMatchObject({
      verdict: 'inconclusive',
      inconclusive: ['early: the run could not continue after this rule was broken: Error: confused'],
      coverage: { 'ignored/early': 1 },
    });
  });

  it('does not count rules as tested', () => {
    const { tested } = runSeed(scenarioWith(fewWrites, linearizable()), '0', { onlyHarm: true });
    expect(Object.keys(tested.checks)).toEqual(['linearizable']);
  });

  it('is rejected if no check detects user-visible harm', () => {
    expect(() => violationOf(scenarioWith(fewWrites), true, true)).toThrow('no check detects user-visible harm');
  });

  it('rejects an unknown kind of harm', () => {
    expect(() => scenarioWith(always({ name: 'kept', harm: 'lost' as never }, () => true))).toThrow(
      /harm 'lost' for 'kept'/,
    );
  });
});
