import { always, defineScenario, eventually, program, progress, type Node } from '@barksim/authoring';
import type { DiskError, FaultKind, Host, NodeId, NodeProgram, Typed } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { explore } from '../src/index.ts';

type Vote = { readonly type: 'vote' } | { readonly type: 'grant'; readonly to: NodeId };

/** Elects a leader with two out of three votes. With `send`, a crash can make a voter forget its vote. */
const voter = (send: 'send' | 'sendWhenDurable') =>
  program({
    start(node: Node<Vote>) {
      node.after('10ms', 'stand');
      return { votes: 0, isLeader: false };
    },
    timers: {
      stand: (_state, node) => node.sendToGroup({ type: 'vote' }),
    },
    on: {
      vote(_state, _message, from, node) {
        const vote = node.disk.cell<NodeId>('vote');
        if (vote.read() !== undefined && vote.read() !== from) return;
        vote.write(from);
        node[send](from, { type: 'grant', to: from });
      },
      grant(state) {
        state.votes += 1;
        state.isLeader ||= state.votes === 2;
      },
    },
  });

const electionWith = (symmetric: 'voter'[]) =>
  defineScenario({
    name: 'election',
    nodes: { voter: [3, voter('sendWhenDurable')] },
    faults: ['crash', 'loss'],
    duration: '1s',
    checks: [
      always(
        'there is one leader',
        ({ voter }) => voter.filter(({ state }) => state.isLeader).length <= 1 || 'there are two',
      ),
    ],
    bugs: { 'votes-before-saving': { voter: voter('send') } },
    explore: { timers: 2, crashes: 1, symmetric },
  });
const election = electionWith([]);

it('completes on a correct protocol, with a deterministic state count', () => {
  const { end, states, violation } = explore(election);
  expect({ end, violation }).toEqual({ end: 'complete', violation: undefined });
  expect(states).toBeGreaterThan(500);
  expect(explore(election).states).toBe(states);
});

it('finds the shortest path to a bug that needs a crash before a sync', () => {
  const bug = 'votes-before-saving';
  const { violation, report } = explore(election, { bug });
  expect(violation).toMatchObject({ property: 'there is one leader', isStuck: false });
  // Three nodes boot. One votes for both of the others, crashing in between.
  expect(violation!.path).toHaveLength(10);
  expect(report).toMatchObject({ bug, violations: [{ property: 'there is one leader' }] });
  expect(explore(election, { bug, bounds: { crashes: 0 } }).end).toBe('complete');
});

it('finds a crash between two writes of one handler', () => {
  const bank = program({
    start(node: Node<never>) {
      node.after('10ms', 'transfer');
      return { total: (node.disk.cell<number>('from').read() ?? 1) + (node.disk.cell<number>('to').read() ?? 0) };
    },
    timers: {
      transfer(_state, { disk }) {
        disk.cell('from').write(0);
        disk.cell('to').write(1);
        disk.sync();
      },
    },
  });
  const checks = [always('no money is lost', ({ bank }) => bank.state.total === 1 || 'it is lost')];
  const { report } = explore(
    defineScenario({ name: 'bank', nodes: { bank }, faults: ['crash'], duration: '1s', checks }),
  );
  expect(report?.plan.faults).toMatchObject([{ kind: 'crash', survives: 'prefix' }]);
});

describe('disk errors', () => {
  type Reaction =
    | 'throws'
    | 'wraps'
    | 'exits'
    | 'ignores writes'
    | 'ignores syncs'
    | 'ignores writes in recovery'
    | 'ignores a full disk';

  /** The store saves a value and confirms it to a client. After a restart, it moves the value to another cell. */
  function storeThat(reaction: Reaction, faults: readonly FaultKind[] = ['crash', 'call-fault']) {
    function write(host: Host, name: string, isIgnored: boolean): void {
      try {
        host.disk.cell(name).write(1);
      } catch (error) {
        if (reaction === 'exits') host.exit(1);
        if (reaction === 'wraps') throw new Error('cannot save', { cause: error });
        if (reaction === 'ignores a full disk' && (error as DiskError).code === 'ENOSPC') return;
        if (!isIgnored) throw error;
      }
    }
    const store: NodeProgram<{ hasValue: boolean }, Typed, Typed, undefined> = {
      kind: 'store',
      messageTypes: ['saved'],
      timerTypes: ['save'],
      start(host) {
        const hasValue = host.disk.cellNames().length > 0;
        if (hasValue) {
          write(host, 'moved', reaction === 'ignores writes in recovery');
          host.disk.cell('value').remove();
        } else host.after(10_000, { type: 'save' });
        return { hasValue: host.disk.cellNames().length > 0 };
      },
      onMessage() {},
      onTimer(state, _timer, host) {
        write(host, 'value', reaction === 'ignores writes');
        state.hasValue = true;
        host.sendWhenDurable(1, { type: 'saved' });
      },
      onSyncFailed(_state, error, host) {
        if (reaction !== 'ignores syncs') throw error;
        host.send(1, { type: 'saved' });
      },
    };
    const client = program({
      start: (_node: Node<{ type: 'saved' }>) => ({ isSaved: false }),
      on: { saved: (state) => void (state.isSaved = true) },
    });
    return defineScenario({
      name: 'store',
      nodes: { store, client },
      faults: { kinds: faults, on: ['store'] },
      duration: '1s',
      checks: [
        always('no value is lost', ({ store, client }) => !store.isUp || store.state.hasValue || !client.state.isSaved),
      ],
    });
  }

  it.each([
    ['ignores writes', 'write value'],
    ['ignores syncs', 'sync disk'],
    ['ignores writes in recovery', 'write moved'],
  ] as const)('expose a program that %s', (reaction, call) => {
    expect(explore(storeThat(reaction)).report?.plan.faults).toContainEqual(expect.objectContaining({ call }));
  });

  it.each(['throws', 'wraps', 'exits'] as const)('do not expose a program that %s', (reaction) => {
    expect(explore(storeThat(reaction)).end).toBe('complete');
  });

  it.each(['call-fault', 'disk-full'] as const)('include ENOSPC, with `%s`', (kind) => {
    const { report } = explore(storeThat('ignores a full disk', ['crash', kind]));
    expect(report?.plan.faults).toContainEqual(expect.objectContaining({ action: 'cut-write' }));
  });

  it("don't include broken hardware, and the result says so", () => {
    expect(explore(storeThat('throws', ['crash', 'sync-lies', 'disk-full'])).ignored).toEqual(['sync-lies']);
  });

  it('are limited to the kinds that the scenario lists', () => {
    expect(explore(storeThat('ignores a full disk', ['crash', 'disk-errors', 'sync-fails'])).end).toBe('complete');
  });

  it("don't happen if the scenario's faults leave out `call-fault`", () => {
    expect(explore(storeThat('ignores writes', ['crash'])).end).toBe('complete');
  });
});

describe.each([
  [['crash'], 'crash'],
  [['disk-errors'], 'call-fault'],
] as const)('with the faults %j, the first boot', (kinds, kind) => {
  const store = program({
    start({ disk }) {
      if (disk.cell('header').read() === undefined) {
        disk.cell('header').write(1);
        disk.cell('body').write(1);
        disk.sync();
      }
      return { isWhole: disk.cell('body').read() !== undefined };
    },
  });
  const checks = [always('the store is whole', ({ store }: any) => store.state.isWhole)];
  const exploreWith = (atomicFirstBoot: boolean) =>
    explore(defineScenario({ name: 'store', nodes: { store }, faults: { kinds, atomicFirstBoot }, checks }));

  it('can be interrupted, and an ordinary run confirms that', () => {
    expect(exploreWith(false).report?.plan.faults).toMatchObject([{ kind }]);
  });

  it('is spared if the scenario declares it atomic', () => {
    expect(exploreWith(true).end).toBe('complete');
  });

  it('is spared if no server may be down', () => {
    const faults = { kinds, atMost: { impaired: 0 } };
    expect(explore(defineScenario({ name: 'store', nodes: { store }, faults, checks })).end).toBe('complete');
  });
});

it('refuses to skip progress() silently', () => {
  const options = { name: 'idle', nodes: { node: program({ start: () => ({}) }) }, checks: [progress()] };
  expect(() => explore(defineScenario(options))).toThrow('the search ignores progress()');
  const { undecidedStates, ignored } = explore(defineScenario({ ...options, explore: {} }));
  expect([undecidedStates, ignored]).toEqual([undefined, ['progress()']]);
});

it('reports when it stops at the state limit', () => {
  expect(explore(election, { maxStates: 100 })).toMatchObject({ end: 'limit', violation: undefined });
});

describe('liveness', () => {
  const asker = (repeats: boolean, counts = false) =>
    program({
      start(node: Node<{ type: 'ask' | 'answer' }>) {
        node.after('10ms', 'ask');
        return { isDone: false, ticks: 0 };
      },
      timers: {
        ask(state, node) {
          if (state.isDone) return;
          node.sendToPeers({ type: 'ask' });
          node.after('10ms', repeats ? 'ask' : 'tick');
        },
        tick(state, node) {
          if (counts) state.ticks += 1;
          node.after('10ms', 'tick');
        },
      },
      on: {
        ask: (_state, _message, from, node) => node.send(from, { type: 'answer' }),
        answer: (state) => void (state.isDone = true),
      },
    });
  const scenario = defineScenario({
    name: 'asking',
    nodes: { asker: [2, asker(true)] },
    faults: ['loss', 'crash'],
    duration: '1s',
    checks: [eventually('all are done', ({ asker }) => asker.every(({ state }) => state.isDone) || 'somebody waits')],
    bugs: { 'asks-once': { asker: asker(false) }, 'asks-once-and-counts': { asker: asker(false, true) } },
  });

  it('holds if every state can reach the goal, even if that takes more timers than the bounds allow', () => {
    expect(explore(scenario, { bounds: { timers: 1 } })).toMatchObject({ end: 'complete', undecidedStates: 0 });
  });

  it.each(['asks-once', 'asks-once-and-counts'])('%s is stuck after a loss, although its timers still fire', (bug) => {
    const { violation, report } = explore(scenario, { bug });
    expect(violation).toMatchObject({ property: 'all are done', seen: 'somebody waits', isStuck: true });
    // Two nodes boot, and one asks.
    expect(violation!.path).toHaveLength(3);
    expect(report?.violations).toMatchObject([{ property: 'all are done' }]);
  });

  it('is checked only once per state on the way to the goal', () => {
    const counter = program({
      start(node) {
        node.after('10ms', 'count');
        return { count: 0 };
      },
      timers: {
        count(state, node) {
          state.count += 1;
          node.after('10ms', 'count');
        },
      },
    });
    const checked: number[] = [];
    const counting = defineScenario({
      name: 'counting',
      nodes: { counter: [1, counter] },
      faults: [],
      duration: '1s',
      checks: [
        eventually('it reaches 4', ({ counter }) => {
          const { count } = counter[0]!.state;
          checked.push(count);
          return count >= 4 || 'it is lower';
        }),
      ],
    });
    expect(explore(counting, { bounds: { timers: 3 } })).toMatchObject({ end: 'complete', undecidedStates: 0 });
    expect(checked).toEqual([0, 1, 2, 3, 4]);
  });

  it('is undecided if reaching the goal takes more messages than the bounds allow', () => {
    const { end, undecidedStates } = explore(scenario, { bounds: { messages: 0, timers: 0, crashes: 0 } });
    expect({ end, undecidedStates }).toEqual({ end: 'complete', undecidedStates: 1 });
  });

  it('is violated if a node ignores a message that arrives too early', () => {
    const sleeper = program({
      start(node: Node<{ type: 'hello' }>) {
        node.sendToPeers({ type: 'hello' });
        node.after(0, 'wake');
        return { isAwake: false, hasHeard: false };
      },
      timers: { wake: (state) => void (state.isAwake = true) },
      on: { hello: (state) => void (state.hasHeard = state.isAwake) },
    });
    const sleeping = defineScenario({
      name: 'sleeping',
      nodes: { sleeper: [2, sleeper] },
      faults: [],
      checks: [eventually('all hear', ({ sleeper }) => sleeper.every(({ state }) => state.hasHeard) || 'one has not')],
    });
    expect(explore(sleeping).report?.violations).toMatchObject([{ property: 'all hear' }]);
  });
});

describe('symmetry', () => {
  const symmetric = electionWith(['voter']);

  it('cuts the state count about sixfold with three nodes', () => {
    const ratio = explore(symmetric, { symmetry: false }).states / explore(symmetric).states;
    expect(ratio).toBeGreaterThan(5);
    expect(ratio).toBeLessThanOrEqual(6);
  });

  it('finds an equally short path to a bug, which an ordinary run confirms', () => {
    const { violation, report } = explore(symmetric, { bug: 'votes-before-saving' });
    expect(violation!.path).toHaveLength(10);
    expect(report?.violations).toMatchObject([{ property: 'there is one leader' }]);
  });

  const greeting = (replies: (from: NodeId, node: Node) => boolean, forbidden?: NodeId) => {
    const greeter = program({
      start(node: Node<{ type: 'hello' | 'reply' }>) {
        node.send(node.random.pick(node.peers), { type: 'hello' });
        return { friend: -1 };
      },
      on: {
        hello: (_state, _message, from, node) => void (replies(from, node) && node.send(from, { type: 'reply' })),
        reply: (state, _message, from) => void (state.friend = from),
      },
    });
    return defineScenario({
      name: 'greeting',
      nodes: { node: [3, greeter] },
      faults: [],
      checks: [
        always('friends are allowed', ({ node }) => node.every(({ state }) => state.friend !== forbidden) || 'no'),
      ],
      explore: { symmetric: ['node'] },
    });
  };

  it('accepts ids in states, and messages to a random node', () => {
    expect(explore(greeting(() => true)).end).toBe('complete');
  });

  it('refuses a handler that compares ids', () => {
    expect(() => explore(greeting((from, node) => from < node.id))).toThrow(
      /when node\d handles hello from node\d, the result depends on node ids/,
    );
  });

  it('refuses a property that tells the nodes apart', () => {
    expect(() => explore(greeting(() => true, 2))).toThrow("'friends are allowed' depends on node ids");
  });
});

it('refuses a handler that depends on its clock, unless the scenario allows it', () => {
  const watch = program({
    start(node: Node) {
      node.after('1ms', 'look');
      return { lookedAtMicros: 0 };
    },
    timers: { look: (state, node) => void (state.lookedAtMicros = node.clock.monotonic()) },
  });
  const search = (options: object) =>
    explore(defineScenario({ name: 'watch', nodes: { watch }, faults: [], explore: options }));
  expect(() => search({})).toThrow('when watch handles look, the result depends on its clock');
  expect(search({ relevant: { watch: () => ({}) } })).toMatchObject({ end: 'complete', stopsClocks: false });
  expect(search({ stopClocks: true })).toMatchObject({ end: 'complete', stopsClocks: true });
});

it('refuses a handler with more random choices than it can try', () => {
  const gambler = program({ start: ({ random }) => Array.from({ length: 13 }, () => random.chance(1)).length });
  expect(() => explore(defineScenario({ name: 'coins', nodes: { gambler }, faults: [] }))).toThrow(
    'too many random choices',
  );
});

it('preserves message order only on lossless FIFO links', () => {
  const node = program({
    start(node: Node<{ type: 'number'; value: number }>) {
      if (node.name === 'node1') for (const value of [1, 2]) node.sendToPeers({ type: 'number', value });
      return { values: [] as number[] };
    },
    on: { number: ({ values }, { value }) => void values.push(value) },
  });
  const scenario = (orderedMessages: boolean, lossPpm = 0) =>
    defineScenario({
      name: 'numbers',
      nodes: { node: [2, node] },
      faults: { kinds: [], orderedMessages },
      network: { lossPpm },
      checks: [always('numbers arrive in order', ({ node }) => node[1]!.state.values[0] !== 2 || '2 came first')],
    });
  expect(explore(scenario(true)).end).toBe('complete');
  expect(explore(scenario(false)).violation?.seen).toBe('2 came first');
  expect(explore(scenario(true, 1)).report?.violations).toMatchObject([{ seen: '2 came first' }]);
});

it('keeps the order of sendWhenDurable messages, even if one is sent while the others are being released', () => {
  const node = program({
    start(node: Node<{ type: 'number'; value: number }>) {
      if (node.name === 'node1') {
        node.disk.cell('last').write(1);
        node.whenDurable('saved');
        node.sendWhenDurable(node.peers, { type: 'number', value: 1 });
      }
      return { values: [] as number[] };
    },
    timers: { saved: (_state, node) => node.sendWhenDurable(node.peers, { type: 'number', value: 2 }) },
    on: { number: ({ values }, { value }) => void values.push(value) },
  });
  const scenario = defineScenario({
    name: 'numbers',
    nodes: { node: [2, node] },
    faults: { kinds: [], orderedMessages: true },
    checks: [always('numbers arrive in order', ({ node }) => node[1]!.state.values[0] !== 2 || '2 came first')],
  });
  expect(explore(scenario)).toMatchObject({ end: 'complete', violation: undefined });
});

it('refuses a property that remembers earlier states', () => {
  const scenario = defineScenario({
    name: 'remembering',
    nodes: { idle: program({ start: () => ({}) }) },
    faults: [],
    checks: [always('remembers', (_nodes, { memory }) => memory.set('seen', true).has('seen'))],
  });
  expect(() => explore(scenario)).toThrow('a check keeps its own state');
});
