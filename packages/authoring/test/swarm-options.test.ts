/** Tests the `defineScenario` options that the Raft and BarkFS swarms rely on. */
import { learnAndDraw, NO_FAULTS, runSeed, SeededStreams, SURVIVORS } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import {
  endCall,
  newCaller,
  onCallTimer,
  simplifySettings,
  startCall,
  withSurvivors,
  type CallTimer,
  type CreateObserver,
  type NodeProgram,
} from '../src/entries/protocols.ts';
import {
  always,
  at,
  defineScenario,
  eventually,
  group,
  liveness,
  MILLISECOND,
  observer,
  program,
  SECOND,
  storeClients,
  type Fault,
  type Node,
} from '../src/index.ts';

const idle = program({ start: () => ({}) });
const crash: Fault = { kind: 'crash', nodes: [0], at: SECOND, until: 2 * SECOND };
const seeds = (count: number): string[] => Array.from({ length: count }, (_, seed) => `${seed}`);

const greeter = program({
  start(node: Node<{ type: 'hello' }>) {
    node.sendToPeers({ type: 'hello' });
    return {};
  },
  on: { hello() {} },
});

describe('drawn settings', () => {
  const keeper: NodeProgram<{ value: number }, never, never, number> = {
    kind: 'keeper',
    messageTypes: [],
    timerTypes: [],
    start: (_host, value) => ({ value }),
    onMessage() {},
    onTimer() {},
  };
  const scenario = defineScenario({
    name: 'drawn',
    settings: (random) => ({ count: random.int(0, 3), lossPpm: random.int(1, 100), syncMicros: random.int(1, 100) }),
    nodes: ({ count }) => ({
      first: group(idle, { names: ['only'] }),
      keeper: group(keeper, {
        count,
        options: (position, id) => 10 * position + id,
        clock: (at) => ({ driftPpm: at }),
      }),
    }),
    faults: { kinds: [], simplifications: simplifySettings([(settings) => ({ ...settings, lossPpm: 0 })]) },
    network: ({ lossPpm }) => ({ lossPpm }),
    disk: ({ syncMicros }) => ({ syncMinMicros: syncMicros, syncMaxMicros: syncMicros }),
  });
  const settings = { count: 2, lossPpm: 7, syncMicros: 9 };

  it("determine the network, the disks, and each node's options and clock", () => {
    expect(scenario.build({ settings, faults: [] })).toMatchObject({
      network: { defaults: { lossPpm: 7 } },
      disk: { syncMinMicros: 9 },
      nodes: [{ name: 'only' }, { name: 'keeper1', options: 1 }, { options: 12, clock: { driftPpm: 1 } }],
    });
  });

  it('may leave a group empty', () => {
    expect(scenario.build({ settings: { ...settings, count: 0 }, faults: [] }).nodes).toHaveLength(1);
  });

  it("are shrunk with the scenario's own simplifications first", () => {
    expect(scenario.simplifications![0]!({ settings, faults: [] }, 0)?.settings.lossPpm).toBe(0);
  });
});

describe('faults from `faults.draw`', () => {
  const define = (requiresFaults: boolean, faults: Fault[] = [crash]) =>
    defineScenario({
      name: 'own',
      nodes: { server: [5, idle] },
      faults: { draw: () => ({ settings: {}, faults, requiresFaults }) },
    });

  it('are left out of the fault-free run unless the checks require them', () => {
    expect(runSeed(define(false), '1').plan.faults).toEqual([crash]);
    expect(runSeed(define(false), NO_FAULTS).plan.faults).toEqual([]);
    expect(runSeed(define(true), NO_FAULTS).plan.faults).toEqual([crash]);
  });

  it('may damage disks', () => {
    const { coverage } = runSeed(define(false, [{ ...crash, kind: 'wipe-disk' }]), '1');
    expect(coverage).toMatchObject({ 'fault/wipe-disk': 1 });
  });

  it('prevent the shrinker from removing nodes', () => {
    const scenario = define(false);
    const plan = learnAndDraw(scenario, '1');
    expect(scenario.simplifications!.map((simplify) => simplify(plan, 0)?.nodeCounts).filter(Boolean)).toEqual([]);
  });
});

describe('observers', () => {
  const atMostMessages =
    (limit: number): CreateObserver =>
    (_view, report) => {
      let count = 0;
      return {
        afterEvent() {},
        onSend(from) {
          count += 1;
          if (count > limit) report.violation(`at most ${limit}`, `${limit} messages`, `${count}`, [from]);
        },
        save: () => count,
        load: (saved) => (count = saved),
      };
    };

  it('see sent messages when combined with other observers and checks', () => {
    const violationWith = (...limits: number[]) => {
      const observers = limits.map(atMostMessages);
      const scenario = defineScenario({
        name: 'a',
        nodes: { n: [3, greeter] },
        faults: [],
        checks: [always('a', () => true), ...observers.map((create) => observer(create))],
      });
      return runSeed(scenario, '1').violations[0]?.property;
    };
    expect([violationWith(6, 7), violationWith(6, 5), violationWith(4, 6)]).toEqual([
      undefined,
      'at most 5',
      'at most 4',
    ]);
  });

  it('must implement the checkpoint methods', () => {
    const scenario = defineScenario({
      name: 'a',
      nodes: { idle },
      faults: [],
      checks: [observer(() => ({ afterEvent() {} }) as never)],
    });
    expect(() => runSeed(scenario, '1')).toThrow(/an observer has no save\(\) method/);
  });
});

describe('the liveness phase', () => {
  const server = program({
    start: () => ({}),
    on: {
      get: (_state, { id }: any, client, node) => node.send(client, { type: 'answer', id }),
      put: (_state, { id }: any, client, node) => node.send(client, { type: 'answer', id }),
    },
  });
  const withClientsThatAsk = (position: (attempt: number) => number) =>
    defineScenario({
      name: 'store',
      nodes: {
        server: [3, server],
        client: storeClients<any>({
          request: (request, node, attempt) => [node.group('server')[position(attempt)]!, request],
          answers: { answer: (message) => message },
        }),
      },
      duration: '3s',
      faults: { draw: () => ({ settings: {}, faults: [0, 1, 2].map((node) => ({ ...crash, nodes: [node] })) }) },
      checks: [liveness({ within: '1s', ppm: 500_000 })],
    });
  const reportsOf = (position: (attempt: number) => number) =>
    seeds(20).map((seed) => runSeed(withClientsThatAsk(position), seed));

  it('ends some runs, and passes if any healed majority serves the clients', () => {
    const reports = reportsOf((attempt) => attempt % 3);
    expect(new Set(reports.map(({ plan }) => plan.liveness?.core?.members.length))).toEqual(new Set([undefined, 3]));
    expect(reports.flatMap(({ violations }) => violations)).toEqual([]);
  });

  it('finds clients that depend on one server', () => {
    const [violation] = reportsOf(() => 0).flatMap(({ violations }) => violations);
    expect(violation).toMatchObject({
      property: 'a healed core makes progress',
      seen: expect.stringMatching(/^client/),
    });
  });

  it('skips end-of-run checks, which count as untested unless the user forced the phase', () => {
    const phase = { within: '1s', ppm: 1_000_000, check: () => true } as const;
    const scenario = defineScenario({
      name: 'idle',
      nodes: { idle },
      faults: [],
      checks: [eventually('last', () => false), liveness(phase)],
    });
    const countOf = (isForced: boolean) => runSeed(scenario, '1', { liveness: isForced }).tested.checks['last'];
    expect([countOf(false), countOf(true)]).toEqual([0, undefined]);
  });

  it("counts as untested in runs that don't include it", () => {
    const scenario = defineScenario({
      name: 'idle',
      nodes: { idle },
      faults: [],
      checks: [liveness({ within: '1s', ppm: 1, check: () => true })],
    });
    const countOf = (isForced: boolean) => Object.values(runSeed(scenario, '1', { liveness: isForced }).tested.checks);
    expect([countOf(false), countOf(true)]).toEqual([[0], [1]]);
  });

  it('is an error if there is nothing to check', () => {
    const scenario = defineScenario({
      name: 'idle',
      nodes: { idle },
      faults: [],
      checks: [liveness({ within: '1s' })],
    });
    expect(() => runSeed(scenario, '1', { liveness: true })).toThrow(/the liveness phase has nothing to check/);
  });
});

it('a listed bug has a description, and its programs are created once', () => {
  let count = 0;
  const programs = () => {
    count += 1;
    return { n: greeter };
  };
  const scenario = defineScenario({
    name: 'a',
    nodes: { n: [2, idle] },
    faults: [],
    bugs: [{ id: 'G', source: 'here', programs }],
  });
  expect([scenario.bugs[0]?.source, count]).toEqual(['here', 0]);
  expect([...seeds(2).map((seed) => runSeed(scenario, seed, { bug: 'G' }).events), count]).toEqual([2, 2, 1]);
});

it('a handler table can call other nodes over a lossy network', () => {
  type Message = { type: 'ping' | 'pong'; number: number };
  const callee = program({
    start: (_node: Node<Message>) => ({}),
    on: { ping: (_state, { number }, from, node) => node.send(from, { type: 'pong', number }) },
  });
  const caller = program({
    start(node: Node<Message>) {
      const calls = newCaller<Message>({ service: node.group('callee'), attemptTimeoutMicros: 5_000 }, node.random);
      const request = (number: number): Message => ({ type: 'ping', number });
      startCall(calls, { request, callee: node.find('callee') }, node);
      return { calls, attempts: 0 };
    },
    on: { pong: (state, { number }, _from, node) => (state.attempts = endCall(state.calls, number, node)!.attempts) },
    timers: { call: (state, node, { number }: CallTimer) => onCallTimer(state.calls, number, node) },
  });
  const scenario = defineScenario({
    name: 'call',
    nodes: { callee, caller },
    faults: [{ ...crash, at: 0 }],
    checks: [eventually('was repeated and answered', (nodes) => nodes.caller.state.attempts > 1)],
  });
  expect(runSeed(scenario, '1', { strict: true }).violations).toEqual([]);
});

it('a listed bug that refers to an unknown group is rejected', () => {
  const scenario = defineScenario({
    name: 'a',
    nodes: { idle },
    faults: [],
    bugs: [{ id: 'G', programs: () => ({ idel: idle }) as never }],
  });
  expect(() => runSeed(scenario, '1', { bug: 'G' })).toThrow("unknown group 'idel' in the bug 'G'");
});

it("a deadline's result is interpreted like any other check's", () => {
  const verdictOf = (result: boolean) => {
    const checks = [at(1, 'a', () => result)];
    return runSeed(defineScenario({ name: 'a', nodes: { idle }, faults: [], checks }), '1').verdict;
  };
  expect([verdictOf(true), verdictOf(false)]).toEqual(['pass', 'violation']);
});

const quiet = { afterEvent() {}, save() {}, load() {} };

it('an exhaustive search rejects observers, because they would not see messages', () => {
  const scenario = defineScenario({ name: 'a', nodes: { idle }, faults: [], checks: [observer(() => quiet)] });
  expect(() => scenario.exploreScope!()).toThrow('observer() needs events');
});

it.each([
  ["faults.draw().settings is missing; expected the run's settings", { faults: { draw: () => ({ faults: [] }) } }],
  ['`faults.except` has no effect', { faults: { except: ['pause'], draw: () => [] } }],
  ['more are available in scenarios with a nodeProcess()', { faults: ['slow-commits'] }],
  ["'crash' is in both `faults.kinds` and `faults.except`", { faults: { kinds: ['crash'], except: ['crash'] } }],
  [
    '`faults.timeouts` in defineScenario() is "150ms"; expected a list, such as [\'150ms\']',
    { faults: { timeouts: '150ms' } },
  ],
  ['faults[0].at is "1s"', { faults: [{ ...crash, at: '1s' }] }],
  ["two checks named 'ready'", { checks: [at('5s', 'ready', () => true), at('50s', 'ready', () => false)] }],
  ["the check 'ready' returned undefined", { checks: [eventually('ready', ({ idle: { state } }) => state.isReady)] }],
  ['end it with `return true`', { checks: [at('1s', 'asserts', (() => {}) as never)] }],
  ["the check 'ready' returned a promise", { checks: [eventually('ready', (async () => false) as never)] }],
  [
    "`faults` in defineScenario() is null; expected 'common', 'all', a list such as ['crash'], [] for none",
    { faults: null },
  ],
  ['group idle has undefined nodes', { nodes: { idle: [undefined, idle] } }],
  ['`faults.on` have no nodes', { nodes: () => ({ idle, none: [0, idle] }), faults: { on: ['none'] } }],
  ['invalid argument to observer()', { checks: [observer({} as never)] }],
  ['observer method onsend()', { checks: [observer(() => ({ ...quiet, onsend() {} }))] }],
  [
    "an observer's atTheEnd() is async",
    { checks: [observer(() => ({ ...quiet, atTheEnd: (async () => {}) as never }))] },
  ],
  ["returned the string 'bad'", { checks: [observer(() => ({ ...quiet, atTheEnd: () => 'bad' }))] }],
  ['unknown node -1', { checks: [observer((view: any) => ({ ...quiet, atTheEnd: () => view.stateOf(-1) }))] }],
  [
    'invalid violation',
    { checks: [observer((_: any, report: any) => ({ ...quiet, atTheEnd: () => report.violation('a') }))] },
  ],
  ['the time passed to at()', { checks: [at('soon' as never, 'a', () => true)] }],
  [
    'did not return a plan',
    { settings: () => ({ n: 2 }), faults: { simplifications: [(plan: object) => ({ ...plan, n: 1 })] } },
  ],
  ['threw TypeError', { faults: { draw: (streams: any) => streams.int(1, 2) } }],
  [
    "unknown option 'clock.drift' in group idle; did you mean driftPpm?",
    { nodes: { idle: group(idle, { clock: { drift: 5 } as never }) } },
  ],
  ["two bugs have the id 'a'", { bugs: [0, 1].map(() => ({ id: 'a', programs: () => ({ idle }) })) }],
  ['group idle has `options`', { nodes: { idle: group(idle, { options: 1 as never }) } }],
  [
    '`faults.roles.leader` in defineScenario() is "idle"; expected a function',
    { faults: { roles: { leader: 'idle' } } },
  ],
  ['`ppm` in liveness() is 0.5', { checks: [liveness({ within: '1s', ppm: 0.5 })] }],
  ['`within` in liveness() is missing', { checks: [liveness({} as never)] }],
  ["unknown option 'network.loss' in defineScenario(); did you mean lossPpm?", { network: () => ({ loss: 1 }) }],
  ['`faults.until` is 20', { duration: '10s', faults: { until: '20s' } }],
])('an invalid option is rejected: %s', (text, options) => {
  expect(() =>
    runSeed(defineScenario({ name: 'a', nodes: { idle }, faults: [], ...(options as object) }), '1'),
  ).toThrow(text);
});

it("`kinds: 'common'` adds the default faults to those from `draw`", () => {
  const faultsOf = (faults: object): Fault[][] => {
    const scenario = defineScenario({ name: 'a', nodes: { greeter: [3, greeter] }, faults });
    return seeds(8).map((seed) => [...learnAndDraw(scenario, seed).faults]);
  };
  const usual = faultsOf({});
  expect(usual.flat()).not.toEqual([]);
  expect(faultsOf({ kinds: 'common', draw: () => [crash] })).toEqual(usual.map((faults) => [crash, ...faults]));
  expect(faultsOf({ draw: () => [crash] })).toEqual(usual.map(() => [crash]));
});

describe('a random power loss', () => {
  const writer = program({
    start(node) {
      node.disk.cell('boots').write(1);
      return {};
    },
  });

  function survivorsOf(node: typeof idle, orderedWrites = false, duration: '1s' | '8s' = '1s'): Set<unknown> {
    const faults = { kinds: ['crash'], orderedWrites } as const;
    const scenario = defineScenario({ name: 'survivors', nodes: { node }, duration, faults });
    const crashes = seeds(40).flatMap((seed) => runSeed(scenario, seed).faultsFired);
    return new Set(crashes.map((fault) => ('survives' in fault ? fault.survives : 'nothing')));
  }

  it('picks any of the outcomes that the disk contract allows', () => {
    expect(survivorsOf(writer)).toEqual(new Set(SURVIVORS.filter((survives) => survives !== 'unordered')));
  });

  it('is only unordered if all of its nodes are declared to survive that', () => {
    const picks = (nodes: (number | string)[]): unknown[] => {
      const faults = Array.from({ length: 100 }, (_, at) => ({ kind: 'crash' as const, nodes, at }));
      const plan = withSurvivors(new SeededStreams('1'), { faults }, { servers: [0, 1], unordered: [0] });
      return plan.faults.map((fault) => 'survives' in fault && fault.survives);
    };
    expect([[0], [0, 1], ['leader']].map((nodes) => picks(nodes).includes('unordered'))).toEqual([true, false, false]);
  });

  it('keeps writes in order if the scenario says that its file system does', () => {
    expect(survivorsOf(writer, true)).toEqual(new Set(['nothing', 'everything', 'prefix']));
  });

  it('picks outcomes for a node that only starts to write late', () => {
    const lateWriter = program({
      start(node) {
        node.after(5 * SECOND, 'save');
        return {};
      },
      timers: { save: (_state, node) => node.disk.cell('value').write(1) },
    });
    expect(survivorsOf(lateWriter, false, '8s')).toContain('everything');
  });

  it("doesn't name survivors for a node that never uses its disk", () => {
    expect(survivorsOf(idle)).toEqual(new Set(['nothing']));
  });
});

it('fails the syncs of a program that handles their failure, by default', () => {
  const node: NodeProgram<{ hasFailed: boolean }, never, { type: 'save' }, undefined> = {
    kind: 'store',
    messageTypes: [],
    timerTypes: ['save'],
    start(host) {
      host.after(1, { type: 'save' });
      return { hasFailed: false };
    },
    onMessage() {},
    onTimer(_state, timer, host) {
      host.disk.cell('value').write(1);
      host.disk.sync();
      host.after(100 * MILLISECOND, timer);
    },
    onSyncFailed: (state) => void (state.hasFailed = true),
  };
  const scenario = defineScenario({
    name: 'syncs',
    nodes: { store: node },
    duration: '2s',
    checks: [always('syncs succeed', ({ store }) => store.state?.hasFailed !== true)],
  });
  const violated = seeds(50).flatMap((seed) => runSeed(scenario, seed).violations.map(({ property }) => property));
  expect(violated).toContain('syncs succeed');
});
