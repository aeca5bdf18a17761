import vm from 'node:vm';
import { copyData, runSeed, type RunOptions } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { always, defineScenario, observer, program, type Check, type Node } from '../src/index.ts';

class Point {
  x = 1;
}
class Tally extends Map {}

const cycle: Record<string, unknown> = {};
cycle['next'] = cycle;

const PLAIN = {
  numbers: [NaN, -0, Infinity],
  missing: undefined,
  nothing: null,
  map: new Map([[{ id: 1 }, new Set(['a'])]]),
  ...(JSON.parse('{"__proto__":1}') as object),
};

const NOT_PLAIN: readonly (readonly [string, unknown])[] = [
  [' is a Buffer', Buffer.from('hi')],
  [' is a Uint8Array', new Uint8Array(2)],
  [' is a Date', new Date(0)],
  [' is a Point', new Point()],
  [' is a Tally', new Tally()],
  [' is an Error', new Error('no')],
  [' is a bigint', 1n],
  [' is a function', () => 1],
  [' is a symbol', Symbol('a')],
  ['.get("a")[1] is a RegExp', new Map([['a', [0, /a/]]])],
  ['.next is an object that contains itself', cycle],
];

/** Passes a value to the host, and calls `receive` with what comes back. */
type Crossing = (node: Node, value: unknown, receive: (value: unknown) => void) => void;

const CROSSINGS: Readonly<Record<string, Crossing>> = {
  'message.data': (node, data) => node.send(node.id, { type: 'echo', data }),
  'timer.data': (node, data) => void node.after(1, 'echo', data),
  'value.data'({ disk }, data, receive) {
    disk.cell('cell').write({ data });
    receive(disk.cell<{ data: unknown }>('cell').read()!.data);
  },
  'record.data'({ disk }, data, receive) {
    const log = disk.log<{ data: unknown }>('log');
    log.append({ data });
    receive(log.get(log.lastIndex).data);
  },
};

function cross(crossing: Crossing, value: unknown, options: RunOptions = {}): unknown[] {
  const received: unknown[] = [];
  const receive = (data: unknown): void => void received.push(data);
  const echo = program({
    start(node: Node) {
      crossing(node, value, receive);
      return {};
    },
    on: { echo: (_state, { data }) => receive(data) },
    timers: { echo: (_state, _node, data) => receive(data) },
  });
  runSeed(defineScenario({ name: 'echo', nodes: { echo }, faults: [] }), '0', options);
  return received;
}

describe.each(Object.entries(CROSSINGS))('%s', (path, crossing) => {
  it('preserves plain data', () => {
    for (const strict of [false, true]) expect(cross(crossing, PLAIN, { strict })).toStrictEqual([PLAIN]);
  });

  it('rejects anything else and reports its path', () => {
    for (const [problem, value] of NOT_PLAIN)
      expect(() => cross(crossing, value)).toThrow(`${path}${problem}: expected`);
  });
});

describe('non-plain data is rejected with its path', () => {
  it.each(NOT_PLAIN)('in a history, and in the state of a strict run: %s', (problem, data) => {
    expect(() => cross(({ history }) => void history.invoke({ data }), data)).toThrow(`operation.data${problem}`);
    expect(() => cross(({ history }) => history.ok(history.invoke({}), data), data)).toThrow(`result${problem}`);
    const start = (node: Node) => {
      node.after(1, 'tick');
      return { data };
    };
    const keeper = program({ start, timers: { tick() {} } });
    const scenario = defineScenario({ name: 'keeper', nodes: { keeper }, faults: [] });
    expect(() => runSeed(scenario, '0', { strict: true })).toThrow(`state.data${problem}`);
  });

  it.each([
    ['a Map', new Map()],
    ['NaN', NaN],
    ['Infinity', Infinity],
    ['undefined', undefined],
    ['a Date', new Date(0)],
  ])('in settings, including %s, which would not survive in a failure file', (what, limit) => {
    const idle = program({ start: () => ({}) });
    const scenario = defineScenario({ name: 'drawn', settings: () => ({ limit }), nodes: { idle }, faults: [] });
    expect(() => runSeed(scenario, '0')).toThrow(`settings.limit is ${what}: expected data that a failure file`);
  });
});

it.each(['state', 'timer.data'])('a cycle in %s after a fault ends only that run', (path) => {
  const damaged = program({
    start(node: Node) {
      if (node.clock.monotonic() === 0) return {};
      node.after(1, 'tick', path === 'state' ? null : cycle);
      return { next: cycle };
    },
    timers: { tick() {} },
  });
  const faults = [{ kind: 'crash', nodes: [0], at: 100_000, until: 200_000 }] as const;
  const scenario = defineScenario({ name: 'damaged', nodes: { damaged }, faults });
  expect(runSeed(scenario, '0', { strict: true }).inconclusive).toEqual([expect.stringContaining(`${path}.next`)]);
});

it('data from another realm is plain', () => {
  expect(copyData(vm.runInNewContext('({ list: [new Map([[1, new Set([2])]])] })'))).toEqual({
    list: [new Map([[1, new Set([2])]])],
  });
});

describe('a message that its receiver changes', () => {
  const peer = program({
    start: (node: Node) => ({ timer: node.after('1ms', 'send') }),
    timers: {
      send(_state, node) {
        node.sendToGroup({ type: 'jobs', jobs: ['only'] });
        node.after('20ms', 'send');
      },
    },
    on: {
      jobs: (_state, { jobs }, _from, node) => node.probe.always(jobs.pop() === 'only', 'intact', 'a job', 'none'),
    },
  });
  const seesHandled = always('intact', (_nodes, { view }) => (view.handled as any)?.jobs?.length !== 0);
  const keepsSent = observer((_view, report) => {
    let sent = { jobs: ['only'] };
    return {
      onSend: (_from, _to, message) => void (sent = message),
      afterEvent: () => void (sent.jobs.length === 0 && report.violation('intact', 'a job', 'none', [])),
      save() {},
      load() {},
    };
  });

  it.for<[string, Check[]]>([
    ['other receivers and duplicates', []],
    ['a check of the handled message', [seesHandled]],
    ['an observer of sent messages', [keepsSent]],
  ])('stays the same for %s', ([who, checks]) => {
    const name = who.replaceAll(' ', '-');
    const faults = [
      { kind: 'duplication', at: 0, ppm: 500_000, spreadMicros: 5_000 },
      { kind: 'duplication', at: 0, ppm: 500_000, afterMicros: 100_000 },
    ] as const;
    const scenario = defineScenario({ name, duration: '1s', nodes: { peer: [3, peer] }, faults, checks });
    const { violations, coverage } = runSeed(scenario, '0');
    expect(violations).toEqual([]);
    expect(Object.keys(coverage)).toEqual(expect.arrayContaining(['network/duplicated', 'network/replayed']));
  });
});
