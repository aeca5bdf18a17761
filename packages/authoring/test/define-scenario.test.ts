import {
  ContractError,
  learnAndDraw,
  MILLISECOND,
  runSeed,
  type RunReport,
  type Scenario,
  type TraceLine,
} from '@barksim/sim-core';
import { listenToPreparations } from '@barksim/sim-core/internal';
import { scriptNode } from '@barksim/sim-core/testing';
import { describe, expect, it } from 'vitest';
import { sampled, sized, SLOW } from '../../../testing/test-kit.ts';
import type { FaultChoice } from '../src/faults.ts';
import { defineScenario, eventually, program, progress, storeClients, type Node } from '../src/index.ts';
import { storeScenario } from './support.ts';

const SEEDS = sized(20, 50);

function firstViolation(scenario: Scenario, bug?: string): RunReport | undefined {
  for (let seed = 0; seed < SEEDS; seed += 1) {
    const report = runSeed(scenario, String(seed), bug === undefined ? {} : { bug });
    if (report.verdict !== 'pass') return report;
  }
  return undefined;
}

describe('a key-value store on one server', () => {
  it('is linearizable and serves its clients once the faults end', SLOW, () => {
    expect(firstViolation(storeScenario)?.violations).toBeUndefined();
  });

  it.each(sampled(['answers-at-once', 'executes-retries'], 1))('is not linearizable with the bug %s', (bug) => {
    const { violations, events } = firstViolation(storeScenario, bug)!;
    const [violation] = violations;
    expect(violation!.property).toBe('linearizable');
    expect(violation!.seen).toMatch(/\((get|put) .*?, called by client\d /);
    // The wrong answer came before the end of the run.
    expect(violation!.eventIndex).toBeLessThan(events);
  });
});

it('a program may send and store parts of its state, and change what it receives', () => {
  interface Item {
    values: number[];
  }
  const sharing = program({
    start: (node: Node<{ type: 'item'; item: Item }>) => {
      node.after('1ms', 'send', { values: [0] });
      return { item: node.disk.cell<Item>('item').read() ?? { values: [] } };
    },
    timers: {
      send(state, node, first: Item) {
        state.item = first;
        node.sendToGroup({ type: 'item', item: state.item });
        state.item.values.push(1);
      },
    },
    on: {
      item(state, { item }, _from, node) {
        item.values.push(2);
        state.item = item;
        node.disk.cell('item').write(state.item);
        state.item.values.push(3);
      },
    },
  });
  const scenario = defineScenario({ name: 'sharing', nodes: { node: [3, sharing] }, faults: ['crash'] });
  const [direct, throughImmer] = (['direct', 'immer'] as const).map((handlers) =>
    runSeed(scenario, '3', { strict: true, handlers }),
  );
  expect(direct!.verdict).toBe('pass');
  expect(throughImmer!.fingerprint).toBe(direct!.fingerprint);
});

it('a program may send a message to several nodes at once', () => {
  const caller = program({
    start(node: Node<{ type: 'call' }>) {
      node.send(node.group('callee'), { type: 'call' });
      node.sendWhenDurable(node.group('callee'), { type: 'call' });
    },
  });
  const callee = program({
    start: (_node: Node<{ type: 'call' }>) => ({ calls: 0 }),
    on: { call: (state) => void (state.calls += 1) },
  });
  const scenario = defineScenario({
    name: 'calls',
    nodes: { caller, callee: [3, callee] },
    faults: [],
    checks: [
      eventually('each is called twice', ({ callee }) => callee.every(({ state }) => state.calls === 2) || 'not so'),
    ],
  });
  expect(runSeed(scenario, '0').verdict).toBe('pass');
});

it('a run that is cut short does not fail its end-of-run checks', () => {
  const { violations } = runSeed(
    defineScenario({
      name: 'short',
      nodes: { idle },
      faults: [],
      checks: [eventually('it never ends', () => 'it ended')],
    }),
    '0',
    { untilMicros: 1_000 },
  );
  expect(violations).toEqual([]);
});

describe('faults', () => {
  /** Uses its disk, its wall clock and the network, so that all faults can affect it. */
  const busy = program({
    start(node: Node<{ readonly type: 'hello' }>) {
      node.disk.cell('started').write(node.clock.wall());
      node.after('1s', 'greet');
      return {};
    },
    on: { hello() {} },
    timers: { greet: (_state, node) => node.send(node.peers, { type: 'hello' }) },
  });
  const scenario = (faults: FaultChoice<'server'>): Scenario =>
    defineScenario({ name: 'busy', nodes: { server: [3, busy] }, faults });
  const kinds = (one: Scenario): Set<string> => {
    const drawn = Array.from({ length: 100 }, (_, seed) => runSeed(one, `${seed}`, { untilMicros: 1 }).plan.faults);
    return new Set(drawn.flat().map(({ kind }) => kind));
  };

  it('are limited to the listed kinds, unless the scenario asks for all', SLOW, () => {
    expect([...kinds(scenario([]))]).toEqual([]);
    expect([...kinds(scenario(['crash', 'pause']))].toSorted()).toEqual(['crash', 'pause']);
    expect(kinds(scenario('all')).size).toBeGreaterThan(20);
  });

  it(
    'default to the common kinds that the nodes support, unless the scenario lists kinds or draws its own',
    SLOW,
    () => {
      const options = { name: 'busy', nodes: { server: [3, busy] } } as const;
      const common = kinds(defineScenario(options));
      expect([...common]).toEqual(expect.arrayContaining(['call-fault', 'crash', 'partition', 'pause', 'slow-link']));
      expect(common).not.toContain('deploy');
      for (const kind of ['crash', 'clock-reset'] as const) common.delete(kind);
      expect(kinds(scenario({ on: ['server'], except: ['crash'] }))).toEqual(common);
      expect([
        ...kinds(defineScenario({ ...options, faults: { draw: () => ({ settings: {}, faults: [] }) } })),
      ]).toEqual([]);
    },
  );

  it('that lose durable data are drawn only if the scenario allows them', SLOW, () => {
    expect(kinds(scenario('all'))).not.toContain('wipe-disk');
    expect(kinds(scenario({ kinds: 'all', atMost: { damaged: 1 } }))).toContain('wipe-disk');
    expect(kinds(scenario(['wipe-disk']))).toContain('wipe-disk');
  });

  it('can refer to nodes by name or by role', () => {
    const report = runSeed(
      defineScenario({
        name: 'named',
        nodes: { server: [3, idle] },
        faults: {
          kinds: [
            { kind: 'pause', nodes: ['server2'], at: 100_000, until: 200_000 },
            { kind: 'pause', nodes: ['last'], at: 300_000, until: 400_000 },
          ],
          roles: { last: ({ server }) => server.at(-1) },
        },
      }),
      '0',
    );
    expect(report.faultsFired.map((fault) => 'nodes' in fault && fault.nodes)).toEqual([[1], [2]]);
  });

  it('affect only the nodes in the given groups', () => {
    const nodes = { client: [3, idle], server: [2, idle] } as const;
    const scenario = defineScenario({ name: 'servers', nodes, faults: { kinds: ['crash', 'pause'], on: ['server'] } });
    const plans = Array.from({ length: 50 }, (_, seed) => learnAndDraw(scenario, String(seed)));
    const affected = plans.flatMap(({ faults }) => faults.flatMap((fault) => ('nodes' in fault ? fault.nodes : [])));
    expect(new Set(affected)).toEqual(new Set([3, 4]));
  });
});

const idle = program({ start: (_node: Node) => ({}) });

describe('a scenario gives a clear message', () => {
  const run = (define: () => Scenario): string => {
    try {
      runSeed(define(), '0');
      return '';
    } catch (error) {
      expect(error).toBeInstanceOf(ContractError);
      return (error as Error).message;
    }
  };
  const withStart = (start: (node: Node) => unknown): Scenario =>
    defineScenario({
      name: 'mistaken',
      nodes: { server: [2, program({ start, on: { ping() {} } })], other: idle },
      faults: [],
    });

  it('for unknown nodes, groups, timers and faults', () => {
    expect(run(() => withStart((node) => node.find('servr')))).toMatch(
      /unknown node 'servr' in node.find\(\); did you mean server1/,
    );
    expect(run(() => withStart((node) => node.group('x')))).toMatch(
      /unknown group 'x' in node.group\(\): expected one of server, other/,
    );
    expect(run(() => withStart((node) => node.after(1, 'tick')))).toMatch(
      /unknown timer 'tick' in server's `timers`: none are defined/,
    );
    expect(run(() => defineScenario({ name: 'x', nodes: { idle }, faults: ['crsh' as 'crash'] }))).toMatch(
      /unknown fault 'crsh'; did you mean crash/,
    );
  });

  it.each<[string, object]>([
    ["`answers.answer` didn't return an object", { answers: { answer() {} } }],
    ['`answers.answer` returned no `id`', { answers: { answer: () => ({ result: null }) } }],
    ["`request` didn't return a pair", { request: (request: unknown) => request }],
    ['`request` returned "store" as the destination', { request: (request: unknown) => ['store', request] }],
    ['`request` returned undefined as the destination', { request: (request: unknown) => [undefined, request] }],
    ["there is a handler for 'anwser'", { answers: { anwser() {} } }],
  ])('for clients: %s', (message, mistake) => {
    const reply = (_state: unknown, { id }: any, from: number, node: Node<any>) =>
      node.send(from, { type: 'answer', id });
    const store = program({ start: () => ({}), on: { get: reply, put: reply } });
    const client = storeClients<any>({ request: (request) => [0, request], answers: {}, ...mistake });
    expect(() => runSeed(defineScenario({ name: 'x', nodes: { store, client }, faults: [] }), '1')).toThrow(message);
  });

  function runStore(answer: (message: any) => any, trace: (line: TraceLine) => void): RunReport {
    const reply = (_state: unknown, { id }: any, from: number, node: Node<any>) =>
      node.send(from, { type: 'answer', id });
    const store = program({ start: () => ({}), on: { get: reply, put: reply } });
    const client = storeClients<any>({ request: (request) => [0, request], answers: { answer } });
    const scenario = defineScenario({
      name: 'x',
      nodes: { store, client },
      faults: [],
      checks: [progress()],
    });
    return runSeed(scenario, '1', { trace });
  }

  it('for a reply with `value` but no `result`, which is valid and only gets a note', () => {
    const notes = new Set<unknown>();
    const trace = ({ kind, data }: TraceLine) => kind === 'note' && notes.add(data);
    expect(runStore(({ id }) => ({ id, value: 'a' }), trace).verdict).toBe('pass');
    expect([...notes]).toEqual(['records null, because `answers.answer` returned `value` but no `result`']);
  });

  it('for a reply whose `id` has the wrong type', () => {
    const notes = new Set<unknown>();
    const trace = ({ kind, data }: TraceLine) => kind === 'note' && notes.add(data);
    const { violations } = runStore(({ id }) => ({ id: String(id) }), trace);
    expect(violations).toMatchObject([{ seen: 'client has never completed an operation' }]);
    expect([...notes]).toEqual(['ignores a reply, because its `id` has type string instead of number']);
  });

  it('for a short time limit without a unit', () => {
    expect(() => progress({ within: 5000 })).toThrow("Write '5ms', or '5000ms' if you meant milliseconds");
    expect(() => progress({ within: '5ms' })).not.toThrow();
  });

  it('for a short delay without a unit', () => {
    function hintsFor(delay: 20 | '20us'): string[] {
      const ticker = program({
        start: (node) => ({ timer: node.after(delay, 'tick') }),
        timers: { tick: (_state, node) => node.after(delay, 'tick') },
      });
      const hints: string[] = [];
      const stopListening = listenToPreparations((text) => hints.push(text));
      runSeed(defineScenario({ name: 'ticker', nodes: { ticker }, faults: [], duration: '200ms' }), '0');
      stopListening();
      return hints;
    }
    expect(hintsFor(20)).toEqual([expect.stringMatching(/'tick' .* means microseconds/)]);
    expect(hintsFor('20us')).toEqual([]);
  });

  it('for a handler that returns a new state, but not for one that returns another object', () => {
    function runWith(tick: (state: any) => unknown): void {
      const ticker = program({
        start: (node) => ({ timer: node.after('1ms', 'tick'), term: 0, votes: new Map(), queue: [{ id: 1 }] }),
        timers: { tick },
      });
      runSeed(defineScenario({ name: 'ticker', nodes: { ticker }, faults: [] }), '0', { strict: true });
    }
    expect(() => runWith((state) => ({ ...state, leader: 1 }))).toThrow('returned a new state');
    expect(() => runWith(() => ({ term: 1 }))).toThrow('returned a new state');
    expect(() => runWith(() => ({ term: 1, changed: true }))).toThrow('returned a new state');
    runWith((state) => (state.queue[0] = { term: 1 }));
    runWith((state) => state.votes.set(1, true));
    runWith((state) => state.queue.shift());
  });

  it('for a message without a handler', () => {
    const message = run(() => withStart((node) => node.send(node.find('other'), { type: 'ping' })));
    expect(message).toMatch(/sent 'ping' to other, which has no handler for it.*add 'ping' to `on` in other's program/);
  });

  it('for a run that is too short for its properties', () => {
    const short = (): Scenario =>
      defineScenario({
        name: 'x',
        nodes: { idle },
        faults: [],
        duration: '1s',
        checks: [progress({ within: '2s' })],
      });
    expect(run(short)).toMatch(
      /'clients make progress' is checked at 2.600000s, after the end of the run at 1.000000s/,
    );
    expect(
      run(() => defineScenario({ name: 'x', nodes: { idle }, faults: [], duration: 0.5 * MILLISECOND + 0.1 })),
    ).toMatch(/`duration` .* is 500\.1; expected a duration/);
  });
});

describe("a scenario's node", () => {
  it('can run on its own in a unit test', () => {
    const store = scriptNode(storeScenario, 'store');
    store.receive(1, { type: 'put', id: 1, key: 'a', value: 'x' });
    expect(store.host.sent).toEqual([]);
    store.endSync();
    expect(store.host.sent).toEqual([{ to: 1, message: { type: 'answer', id: 1, result: null } }]);
    store.restart();
    store.receive(2, { type: 'get', id: 1, key: 'a' });
    expect(store.host.sent.at(-1)).toEqual({ to: 2, message: { type: 'answer', id: 1, result: 'x' } });
    expect(() => scriptNode(storeScenario, 'shop')).toThrow('store has no node shop: expected one of store, client1');
  });
});
