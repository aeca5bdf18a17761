/** Mixes three kinds of nodes in one scenario: a state machine, a process, and a custom kind defined in this file. */
import { describe, expect, it } from 'vitest';
import { defineScenario, program, type Node, type Scenario } from '@barksim/authoring';
import type { NodeProgram, PlacedProgram } from '@barksim/authoring/protocols';
import { callFromEventLoop, learnAndDraw, runSeed, Timeline, type NodeKind, type Realm } from '@barksim/sim-core';
import { processOf } from './support/run-programs.ts';

/** Each adder's actual memory. Its state is only a summary. */
const numbers = new WeakMap<object, number[]>();

function adder(realm?: Realm): PlacedProgram {
  const nodeKind: NodeKind = {
    name: 'adder',
    canCheckpoint: false,
    runsOn: [],
    eventCost: 1,
    features: [],
    inspector: {},
    ...(realm && { realm }),
  };
  const created: NodeProgram<{ sum: number }, any, never, unknown> = {
    kind: 'adder',
    messageTypes: ['add'],
    timerTypes: [],
    start() {
      const state = { sum: 0 };
      numbers.set(state, []);
      return state;
    },
    onMessage(state, { number }) {
      numbers.get(state)!.push(number);
      state.sum = numbers.get(state)!.reduce((sum, each) => sum + each);
    },
    onTimer() {},
  };
  return { nodeKind, messageTypes: created.messageTypes, createProgram: () => created };
}

const senderTo = (receiver: string) =>
  program({
    start(node: Node) {
      for (const number of [1, 2]) node.after(number * 100_000, 'send', number);
      return {};
    },
    timers: { send: (_state, node, number) => node.send(node.find(receiver), { type: 'add', number }) },
  });

const ticker = processOf(
  'ticker',
  `import { expose } from 'barksim/inside';
   let ticks = 0;
   expose('ticks', () => ticks);
   setInterval(() => (ticks += 1), 400);`,
);

/** Returns a node's states before and after each of its events, as narrators see them. */
function changesOf(timeline: Timeline, node: string): unknown[] {
  const events = timeline.eventsBetween(1, timeline.totalEvents).filter(({ header }) => header.node === node);
  return events.map(({ change }) => [change?.before, change?.after]);
}

describe.each([
  ['before', (entries: [string, any][]) => entries],
  ['after', (entries: [string, any][]) => entries.toReversed()],
])('with the third kind %s the process', (_, order) => {
  const scenarioWith = (third: PlacedProgram, faults: ['dns-failure'] | [] = []): Scenario => {
    const nodes = Object.fromEntries(order(Object.entries({ third, machine: senderTo('third'), ticker })));
    return defineScenario({ name: 'test/kinds', nodes, faults, duration: '1s' });
  };

  it("records each node's actual state before and after its events", async () => {
    const [sums, ticks] = await callFromEventLoop(() => {
      const timeline = new Timeline(scenarioWith(adder()), '1');
      return [changesOf(timeline, 'third'), changesOf(timeline, 'ticker')];
    });
    expect(sums).toEqual([
      [{ sum: 0 }, { sum: 1 }],
      [{ sum: 1 }, { sum: 3 }],
    ]);
    expect(ticks).toEqual([0, 1].map((count) => [{ exposed: { ticks: count } }, { exposed: { ticks: count + 1 } }]));
  });

  it('installs a realm for both kinds', async () => {
    const calls: string[] = [];
    const realm = { install: () => void calls.push('install'), remove: () => void calls.push('remove') };
    const report = await callFromEventLoop(() => runSeed(scenarioWith(adder(realm)), '1'));
    expect(report.violations).toEqual([]);
    expect(Object.keys(report.processes)).toEqual(['ticker']);
    expect(calls.slice(-2)).toEqual(['install', 'remove']);
  });

  it('draws DNS failures only for the process', async () => {
    const scenario = scenarioWith(adder(), ['dns-failure']);
    const plans = await callFromEventLoop(() =>
      Array.from({ length: 20 }, (_, seed) => learnAndDraw(scenario, String(seed))),
    );
    const targets = new Set(plans.flatMap(({ faults }) => faults.flatMap((fault) => (fault as any).nodes)));
    const { nodes } = scenario.build(plans[0]!);
    expect([...targets].map((id) => nodes[id]!.name)).toEqual(['ticker']);
  });
});

it('runs a kind without a realm under the guards, and rejects DNS faults for it', () => {
  const nodes = { machine: senderTo('third'), third: adder() };
  const report = runSeed(defineScenario({ name: 'test/kinds', nodes, faults: [] }), '1');
  expect(report.violations).toEqual([]);
  expect(() => defineScenario({ name: 'test/kinds', nodes, faults: ['dns-failure'] })).toThrow('no node supports');
});

it('suggests nodeProcess() if a state machine sends a message to a process', async () => {
  const scenario = defineScenario({ name: 'test/kinds', nodes: { ticker, machine: senderTo('ticker') }, faults: [] });
  await expect(callFromEventLoop(() => runSeed(scenario, '1'))).rejects.toThrow(
    "machine sent 'add' to ticker, a Node.js process: expected TCP or UDP. Write the sender as a nodeProcess()",
  );
});
