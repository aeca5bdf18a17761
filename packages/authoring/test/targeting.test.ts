import {
  DiskError,
  FAULT_DEFINITIONS,
  learnAndDraw,
  runSeed,
  SECOND,
  SeededStreams,
  type CallFault,
  type Fault,
  type FaultBudget,
  type Scenario,
} from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import type { FaultChoice } from '../src/faults.ts';
import { always, defineScenario, program, type Node, type Program } from '../src/index.ts';

type Message = { readonly type: 'ask' } | { readonly type: 'answer' };

/** Sends its peers a request every second, with a 300 ms timeout. */
const askerWith = (onTimeout: (node: Node<Message>) => object) =>
  program({
    start(node: Node<Message>) {
      node.after('1s', 'tick');
      return { timeout: 0 };
    },
    on: {
      ask: (_state, _message, from, node) => node.send(from, { type: 'answer' }),
      answer: (state, _message, _from, node) => node.cancelTimer(state.timeout),
    },
    timers: {
      tick(state, node) {
        node.send(node.peers, { type: 'ask' });
        state.timeout = node.after('300ms', 'timeout');
        node.after('1s', 'tick');
      },
      timeout: (state, node) => void Object.assign(state, onTimeout(node)),
    },
  });
const asker = askerWith(() => ({}));

const scenarioWith = (faults: FaultChoice<'asker'>): Scenario =>
  defineScenario({ name: 'askers', nodes: { asker: [3, asker] }, faults });

function faultsOf(scenario: Scenario, first: number, count: number): Fault[] {
  return Array.from({ length: count }, (_, n) => learnAndDraw(scenario, String(first + n)).faults).flat();
}

const targetedOf = (faults: readonly Fault[]): CallFault[] => faults.filter((fault) => fault.kind === 'call-fault');

it('drawing a plan never starts the profiling run', () => {
  const scenario = scenarioWith(['call-fault']);
  expect(() => scenario.draw(new SeededStreams('1'))).toThrow('call `learning.learn()`');
  scenario.learning!.learn();
  expect(scenario.draw(new SeededStreams('1'))).toEqual(learnAndDraw(scenario, '1'));
});

describe('faults that target calls', () => {
  const scenario = scenarioWith(['call-fault', 'pause', 'crash']);

  it.each([0, 1e15])('try each action on each kind of call soon after seed %i', (first) => {
    const tried = targetedOf(faultsOf(scenario, first, 36)).map(({ call, action }) => `${call} ${action}`);
    for (const call of ['ask', 'answer']) {
      expect(tried).toEqual(
        expect.arrayContaining(['fail', 'delay', 'hold', 'pause'].map((each) => `${call} ${each}`)),
      );
      expect(tried.some((each) => each === `${call} kill` || each === `${call} crash`)).toBe(true);
    }
  });

  it('try pairs of faults after the most common single faults', () => {
    const hasPairs = (count: number): boolean =>
      targetedOf(faultsOf(scenario, 0, count)).some(({ follows }) => follows !== undefined);
    expect([hasPairs(5), hasPairs(36)]).toEqual([false, true]);
  });

  it('delay a call beyond its timeout', () => {
    const delays = targetedOf(faultsOf(scenario, 0, 100)).filter(({ action }) => action === 'delay');
    expect(
      delays.some(({ durationMicros = 0 }) => durationMicros > 0.3 * SECOND && durationMicros < 0.6 * SECOND),
    ).toBe(true);
  });

  it('only stop callers in ways that the scenario allows', () => {
    const actions = targetedOf(faultsOf(scenarioWith(['call-fault', 'pause']), 0, 100)).map(({ action }) => action);
    expect(new Set(actions)).toEqual(new Set(['fail', 'delay', 'hold', 'pause']));
  });

  it('do not depend on the seeds that ran before', () => {
    expect(faultsOf(scenarioWith(['call-fault', 'pause', 'crash']), 29, 1)).toEqual(faultsOf(scenario, 29, 1));
  });

  it("can be replayed from the report's plan", () => {
    for (let seed = 18; seed < 40; seed += 1) {
      const { plan, fingerprint } = runSeed(scenario, String(seed));
      expect(runSeed(scenario, String(seed), { plan }).fingerprint).toBe(fingerprint);
    }
  });
});

it("draws no disk faults for nodes that don't use a disk, unless the scenario lists them", () => {
  const ofDisks = FAULT_DEFINITIONS.filter(({ family }) => family === 'disks').map(({ kind }) => kind);
  const isFutile = ({ kind }: Fault): boolean => ofDisks.includes(kind);
  expect(faultsOf(scenarioWith('all'), 0, 100).filter(isFutile)).toEqual([]);
  expect(faultsOf(scenarioWith(['slow-disk']), 0, 10).filter(isFutile)).not.toEqual([]);
});

describe('the default faults reach file operations', () => {
  /** Returns the call faults of the first seed that breaks a store whose cells `first` and `second` belong together. */
  function findBreakingFaults(store: Program<any, any>, faults: FaultChoice<'store'> = {}): CallFault[] {
    const checks = [always('both or neither', (nodes) => nodes.store.every((node: any) => !node.state.isBroken))];
    const scenario = defineScenario({ name: 'store', nodes: { store: [2, store] }, faults, checks });
    for (let seed = 0; seed < 300; seed += 1) {
      const { violations, plan, affectedCalls } = runSeed(scenario, String(seed));
      if (violations.length > 0) return affectedCalls.map(({ position }) => plan.faults[position] as CallFault);
    }
    return [];
  }

  /** Ignores a failed write, so only a fault on that very call can break the store. */
  function writeBoth({ disk }: Node<any>): { isBroken: boolean } {
    try {
      disk.cell('first').write(1);
    } catch (error) {
      if (!(error instanceof DiskError)) throw error;
    }
    disk.cell('second').write(1);
    return { isBroken: disk.cell('first').read() === undefined };
  }

  const installer = program({ start: (node) => (node.clock.wall() === 0 ? writeBoth(node) : { isBroken: false }) });

  it('that only the first boot makes', () => {
    expect(findBreakingFaults(installer)).toContainEqual(
      expect.objectContaining({ call: 'write first', fromBoot: true }),
    );
  });

  it('that only the first boot makes, if the scenario has its own budget', () => {
    const budget: FaultBudget = { limits: [], allows: () => true };
    expect(findBreakingFaults(installer, { budget })).toContainEqual(expect.objectContaining({ fromBoot: true }));
  });

  it('that only the first boot makes, unless the budget refuses', () => {
    expect(findBreakingFaults(installer, { budget: { limits: [], allows: () => false } })).toEqual([]);
  });

  it("that only the first boot makes, and says what to do if the budget reads a state that isn't there yet", () => {
    const budget: FaultBudget = { limits: [], allows: (view) => !view.stateOf(0).isBroken };
    expect(() => findBreakingFaults(installer, { budget })).toThrow('check `fault.fromBoot` first');
  });

  it('that only a timeout leads to', () => {
    expect(findBreakingFaults(askerWith(writeBoth))).toContainEqual(expect.objectContaining({ call: 'write first' }));
  });
});

describe.each(['fail', 'kill'] as const)('if the call fault `%s` leaves a state half updated, `always`', (action) => {
  const bank = program({
    start(node) {
      node.after('100ms', 'transfer');
      return { from: 1, to: 0 };
    },
    timers: {
      transfer(state, node) {
        state.from -= 1;
        node.disk.log('audit').append(1);
        state.to += 1;
      },
    },
  });
  const clock = program({
    start: (node) => ({ ticks: 0, timer: node.after('10ms', 'tick') }),
    timers: {
      tick: (state, node) => void Object.assign(state, { ticks: state.ticks + 1, timer: node.after('10ms', 'tick') }),
    },
  });
  const faults: Fault[] = [
    { kind: 'call-fault', nodes: [0], action, durationMicros: SECOND, at: 0, until: 3 * SECOND },
  ];

  function verdictOf(condition: Parameters<typeof always>[1]): string {
    const checks = [always('the condition', condition)];
    return runSeed(defineScenario({ name: 'bank', nodes: { bank, clock }, faults, checks }), '1').verdict;
  }

  it('gives no verdict if it fails on that state', () => {
    expect(verdictOf(({ bank }: any) => bank.state.from + bank.state.to === 1)).toBe('inconclusive');
  });

  it('passes if it holds on that state, or skips the node', () => {
    expect(verdictOf(({ bank }: any) => bank.state.from >= 0)).toBe('pass');
    expect(verdictOf(({ bank }: any) => !bank.isUp || bank.state.from + bank.state.to === 1)).toBe('pass');
  });

  it('gives no verdict if it fails later on what it remembers from that state', () => {
    const keepsTotal: Parameters<typeof always>[1] = ({ bank }: any, { memory }) => {
      const total = bank.state.from + bank.state.to;
      memory.set('least', Math.min(total, memory.get('least') ?? total));
      return total === memory.get('least');
    };
    expect(verdictOf(keepsTotal)).toBe('inconclusive');
  });

  it('still fails once the node is back', () => {
    expect(verdictOf(({ bank, clock }: any) => bank.state.from >= 0 && clock.state.ticks < 20)).toBe('violation');
  });
});
