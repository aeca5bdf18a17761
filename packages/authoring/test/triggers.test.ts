/** Tests faults that fire in response to events rather than at a set time. */
import { MILLISECOND, runSeed, SECOND, type Fault, type Scenario, type Trigger } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { SLOW } from '../../../testing/test-kit.ts';
import type { FaultOptions } from '../src/faults.ts';
import { defineScenario, program, type Node } from '../src/index.ts';

/** Repeatedly counts from 1 to 5, one step every 100 ms, and sends a message at each 1. */
const counter = program({
  start(node: Node<{ type: 'one' }>) {
    node.after('100ms', 'tick');
    return { items: [] as number[], deep: { phase: 'low' } };
  },
  on: { one() {} },
  timers: {
    tick(state, node) {
      node.after('100ms', 'tick');
      state.items = state.items.length === 5 ? [0] : [...state.items, 0];
      state.deep.phase = state.items.length > 3 ? 'high' : 'low';
      if (state.items.length === 1) node.sendToPeers({ type: 'one' });
    },
  },
});

const SLOW_LINKS = { kind: 'slow-link', from: ['it'], extraMicros: 1 } as const;

type Options = FaultOptions<'n', unknown, null>;

function scenarioWith(triggers: readonly Partial<Trigger>[], options: Options = {}): Scenario {
  const complete = triggers.map((trigger) => ({ when: 'sends:one', nodes: [0], fault: SLOW_LINKS, ...trigger }));
  return defineScenario({
    name: 'counters',
    nodes: { n: [3, counter] },
    duration: '2s',
    faults: { ...options, draw: () => ({ settings: null, faults: [], triggers: complete }) },
  });
}

function faultsOf(triggers: readonly Partial<Trigger>[], options?: Options): readonly Fault[] {
  return runSeed(scenarioWith(triggers, options), '0').faultsFired;
}

/** Faults end after 1.2 s. */
const millisOf = (trigger: Partial<Trigger>): number[] => faultsOf([trigger]).map(({ at }) => Math.floor(at / 1_000));

describe('a trigger', () => {
  it.each<[Partial<Trigger>, number[]]>([
    [{ when: 'sends:one' }, [100, 600, 1_100]],
    [{ when: 'shrinks:items' }, [600, 1_100]],
    [{ when: 'changes:deep.phase' }, [400, 600, 900, 1_100]],
    [{ when: 'grows:items', rareMicros: 150 * MILLISECOND }, [100, 700]],
    [{ when: 'changes:deep.phase', rareMicros: SECOND }, [400, 600]],
    [{ when: 'grows:items', calmMicros: 350 * MILLISECOND }, [400, 800]],
    [{ fromMicros: 200 * MILLISECOND, delayMicros: 50 * MILLISECOND }, [650, 1_150]],
    [{ when: 'changes:deep' }, []],
    [{ ppm: 0 }, []],
  ])('%j fires at %j ms', (trigger, millis) => {
    expect(millisOf(trigger)).toEqual(millis);
  });

  it('does not pile up delays that would last long beyond the end of all faults', () => {
    const fault = { ...SLOW_LINKS, extraMicros: 300 * MILLISECOND };
    expect(millisOf({ when: 'grows:items', fault, lastsMicros: 450 * MILLISECOND })).toEqual([100, 200, 700]);
  });

  it('also counts the delays at the other end of a link', () => {
    const delay = { fault: { ...SLOW_LINKS, extraMicros: 250 * MILLISECOND }, lastsMicros: 450 * MILLISECOND };
    const own = { ...delay, when: 'grows:items', fromMicros: 150 * MILLISECOND };
    const early = (triggers: Partial<Trigger>[]): number[] =>
      faultsOf(triggers).flatMap(({ at }) => (at < 550 * MILLISECOND ? Math.floor(at / 1_000) : []));
    expect(early([own])).toEqual([200, 300]);
    expect(early([own, { ...delay, nodes: [1] }])).toEqual([100, 200]);
  });

  it("takes effect before the triggering event's messages arrive", () => {
    const fault = { kind: 'partition', groups: [['it'], ['others']] } as const;
    const { coverage } = runSeed(scenarioWith([{ nodes: [0, 1, 2], fault, ppm: 1_000_000 }]), '0');
    expect(coverage['network/cut']).toBeGreaterThanOrEqual(2);
  });

  it('assigns one role to each of its nodes', () => {
    const fault = { kind: 'partition', groups: [['it', 'peer'], ['others']] } as const;
    const [first] = faultsOf([{ nodes: [0, 1, 2], fault }]) as readonly Extract<Fault, { kind: 'partition' }>[];
    expect(first!.groups.map((group) => group.length)).toEqual([2, 1]);
    expect(first!.groups.flat().toSorted()).toEqual([0, 1, 2]);
  });

  it('ends a fault when its duration is up, when the next one starts, or when all faults end', () => {
    const endsOf = (trigger: Partial<Trigger>): number[] =>
      faultsOf([trigger]).map((fault) => Math.floor((fault as { until: number }).until / 1_000));
    expect(endsOf({ lastsMicros: 150 * MILLISECOND })).toEqual([250, 750, 1_200]);
    expect(endsOf({ endsOthers: true })).toEqual([600, 1_100, 1_200]);
    expect(endsOf({})).toEqual([1_200, 1_200, 1_200]);
  });

  it('only joins another one in the same event if it is stacked, and then starts after it', () => {
    const restart = { fault: { kind: 'crash', nodes: [1] }, lastsMicros: 1 } as const;
    expect(faultsOf([{}, restart]).map(({ kind }) => kind)).not.toContain('crash');
    const [first, second] = faultsOf([{}, { ...restart, isStacked: true }]);
    expect([first!.kind, second!.kind, second!.at - first!.at]).toEqual(['slow-link', 'crash', 2]);
  });

  it("gets the faults from `kinds` too, unless it's drawn alone", () => {
    const countFaults = (isAlone: boolean): number => {
      const faults: Options = { kinds: ['crash'], draw: () => ({ settings: null, faults: [], isAlone }) };
      const scenario = defineScenario({ name: 'counters', nodes: { n: [3, counter] }, duration: '2s', faults });
      return ['0', '1', '2'].flatMap((seed) => runSeed(scenario, seed).faultsFired).length;
    };
    expect(countFaults(false)).toBeGreaterThan(0);
    expect(countFaults(true)).toBe(0);
  });

  it('counts as untested until it fires, unless it is optional', () => {
    const checksOf = (trigger: Partial<Trigger>) => runSeed(scenarioWith([trigger]), '0').tested.checks;
    expect(checksOf({ when: 'grows:itmes' })).toEqual({ 'trigger on grows:itmes': 0 });
    expect(checksOf({})).toEqual({ 'trigger on sends:one': 3 });
    expect(checksOf({ when: 'grows:itmes', isOptional: true })).toEqual({});
  });

  it('stops after 2,000 faults if it is optional, because its fault may keep firing it', SLOW, () => {
    const announcer = program({
      start(node: Node<{ type: 'one' }>) {
        node.after('100us', 'announce');
        return {};
      },
      on: { one() {} },
      timers: { announce: (_state, node) => node.sendToPeers({ type: 'one' }) },
    });
    const trigger = {
      when: 'sends:one',
      nodes: [0],
      fault: { kind: 'crash', nodes: ['it'] },
      lastsMicros: 1,
      isOptional: true,
    };
    const draw = () => ({ settings: null, faults: [], triggers: [trigger as Trigger] });
    const scenario = defineScenario({ name: 'loop', nodes: { n: [2, announcer] }, duration: '2s', faults: { draw } });
    expect(runSeed(scenario, '0').faultsFired).toHaveLength(2_000);
  });

  it("respects the scenario's limits", () => {
    const crash: Partial<Trigger> = { nodes: [0, 1, 2], fault: { kind: 'crash', nodes: ['it'] } };
    expect(faultsOf([crash]).length).toBeGreaterThan(1);
    expect(faultsOf([crash], { atMost: { impaired: 1 } })).toHaveLength(1);
  });

  it.each<[object, string]>([
    [{ when: 'sends:two' }, "triggers[0].when is 'sends:two'; expected changes:FIELD, "],
    [{ lasts: 5 }, 'triggers[0].lasts is not a known field'],
    [{ fault: { kind: 'crash' } }, 'triggers[0].fault.nodes is missing'],
    [{ fault: { ...SLOW_LINKS, until: 5 } }, 'triggers[0].fault must not set `at` or `until`'],
    [{ fault: { kind: 'crash', nodes: ['itself'] } }, "unknown node or role 'itself' in triggers[0].fault"],
    [{ fault: { kind: 'call-fault' } }, 'triggers[0].fault needs a fixed end time'],
    [{ nodes: [3] }, 'triggers[0].nodes includes 3; expected 0 to 2'],
  ])('%j is rejected', (trigger, message) => {
    expect(() => faultsOf([trigger])).toThrow(message);
  });
});
