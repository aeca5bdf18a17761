import { learnAndDraw, runSeed, SECOND, Timeline, type Fault, type Scenario } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { SLOW } from '../../../testing/test-kit.ts';
import { defineScenario, program, type Node } from '../src/index.ts';

interface Sync {
  readonly type: 'sync';
  readonly offset: number;
}

/** Returns the offsets to reply with. */
type Reply = (offset: number, state: { count: number }) => number[];

const CRASH: Fault = { kind: 'crash', nodes: [0], at: 100_000, until: 200_000 };
const echo: Reply = (offset) => [offset];

/** A node starts an exchange when it restarts, or at each boot. */
function peerWith(reply: Reply, startsAlways = false) {
  return program({
    start(node: Node<Sync>) {
      if (startsAlways || node.clock.monotonic() > 0) node.send(node.peers, { type: 'sync', offset: 0 });
      return { count: 0 };
    },
    on: {
      sync(state, message, from, node) {
        for (const offset of reply(message.offset, state)) node.send(from, { type: 'sync', offset });
      },
    },
  });
}

function scenarioWith(reply: Reply, options: object = {}, startsAlways = false): Scenario {
  const peer = peerWith(reply, startsAlways);
  return defineScenario({ name: 'sync', nodes: { peer: [2, peer] }, faults: ['crash'], duration: '1s', ...options });
}

function planOf(scenario: Scenario, faults = [CRASH]) {
  const { rounds: _rounds, ...plan } = learnAndDraw(scenario, '0');
  return { plan: { ...plan, faults } };
}

const run = (scenario: Scenario, faults?: Fault[]) => runSeed(scenario, '0', planOf(scenario, faults));

describe('an exchange that never ends', () => {
  it('is a violation that reports the nodes and the event that started it', () => {
    const [violation] = run(scenarioWith(echo)).violations;
    expect(violation).toMatchObject({ property: 'run/exchanges-end', nodes: ['peer1', 'peer2'], evidence: 2 });
    expect(violation!.seen).toContain('goes back to event 2, after the crash at 0.1');
  });

  it('is still found after another fault has interrupted it', () => {
    const faults = [CRASH, { ...CRASH, at: 500_000, until: 500_001 }];
    expect(run(scenarioWith(echo), faults).violations).toMatchObject([{ property: 'run/exchanges-end' }]);
  });

  it('gets the same verdict when resumed from a checkpoint', () => {
    const scenario = scenarioWith(echo);
    const timeline = new Timeline(scenario, '0', { ...planOf(scenario), checkpointEvery: 500 });
    expect(timeline.checkpointBefore(timeline.totalEvents)).toBeGreaterThan(0);
    const world = timeline.worldAt(timeline.totalEvents);
    world.runUntil(SECOND);
    world.finish();
    expect(world.results.findings.firstViolation?.seen).toBe(run(scenario).violations[0]!.seen);
  });

  it('is a warning if the profiling run may have used different settings', () => {
    const report = run(scenarioWith(echo, { settings: () => ({}) }));
    expect(report).toMatchObject({ violations: [], remarks: [{ kind: 'warning' }] });
  });

  it('is a warning if only one side is equally busy in a fault-free run', () => {
    const { plan } = planOf(scenarioWith(echo));
    const peer = program({
      start(node: Node<{ type: 'poll' }>) {
        if (node.clock.monotonic() > 0) node.send(node.find('standby'), { type: 'poll' });
        return {};
      },
      on: { poll: (_state, message, from, node) => node.send(from, message) },
    });
    const scenario = scenarioWith(echo, { nodes: { follower: peer, standby: peer } });
    const report = runSeed(scenario, '0', { plan: { ...plan, busyRoutes: ['follower poll'] } });
    expect(report).toMatchObject({ violations: [], remarks: [{ kind: 'warning' }] });
  });

  it('is a warning if it started before the first fault', () => {
    const { plan } = planOf(scenarioWith(echo), [{ kind: 'pause', nodes: [0], at: 100_000, until: 200_000 }]);
    expect(runSeed(scenarioWith(echo, {}, true), '0', { plan })).toMatchObject({
      violations: [],
      remarks: [{ kind: 'warning' }],
    });
  });

  it('is a warning if it may be making progress on disk', () => {
    const peer = program({
      start(node: Node<{ type: 'next' }>) {
        if (node.clock.monotonic() > 0) node.send(node.peers, { type: 'next' });
        return {};
      },
      on: {
        next(_state, message, from, node) {
          node.disk.log('done').append(true);
          node.send(from, message);
        },
      },
    });
    const report = run(scenarioWith(echo, { nodes: { peer: [2, peer] } }));
    expect(report).toMatchObject({ violations: [], remarks: [{ kind: 'warning' }] });
  });

  it('is a warning if a timer might still end it', () => {
    const peer = program({
      start(node: Node<{ type: 'poll' }>) {
        node.after('5s', 'stop');
        if (node.clock.monotonic() > 0) node.send(node.peers, { type: 'poll' });
        return {};
      },
      timers: { stop() {} },
      on: { poll: (_state, message, from, node) => node.send(from, message) },
    });
    const report = run(scenarioWith(echo, { nodes: { peer: [2, peer] } }));
    expect(report).toMatchObject({ violations: [], remarks: [{ kind: 'warning' }] });
  });

  it.each([
    { disable: ['run/exchanges-end:peer'] },
    { accept: { 'run/exchanges-end: messages from * never stop': 'known' } },
  ])('passes with the rules %j', (rules) => expect(run(scenarioWith(echo, { rules })).violations).toEqual([]));

  it('ends the run if its messages multiply', SLOW, () => {
    expect(run(scenarioWith(() => [0, 0])).violations[0]!.seen).toContain('they are multiplying');
  });
});

it('describes the busiest link and what started its messages, even if they change', () => {
  const scenario = scenarioWith((offset) => [offset + 1]);
  const timeline = new Timeline(scenario, '0', planOf(scenario));
  const world = timeline.worldAt(0);
  world.runUntil(SECOND);
  expect(world.exchanges.describeBusiestLink()).toMatch(
    /^The busiest link was from peer\d to peer\d, in a chain of at least \d{4} .* event 2, after the crash at 0\.1/,
  );
  expect(world.exchanges.describeBusiestLink()).toMatch(/peer\d kept sending sync, and peer\d kept sending sync\./);
});

describe('a loop during a fault that lasts until after the run', () => {
  const idle = program({ start: () => ({}), on: { sync() {} } });
  const pause = (node: number, until = 2 * SECOND): Fault => ({ kind: 'pause', nodes: [node], at: 50_000, until });

  /** Nodes 0 and 1 loop after the crash. Node 2 is another server. Node 3 is a client that keeps sending to it. */
  function runDuring(fault: Fault, peer: object = peerWith(echo)) {
    const caller = program({
      records: 'transactions',
      start: (node: Node<Sync>) => ({ timer: node.after('20ms', 'call') }),
      timers: {
        call(_state, node) {
          node.after('20ms', 'call');
          node.send(2, { type: 'sync', offset: 0 });
        },
      },
    });
    return run(scenarioWith(echo, { nodes: { peer: [2, peer], other: idle, caller } }), [CRASH, fault]);
  }

  const delay = (node: number): Fault => ({
    ...pause(node),
    kind: 'call-fault',
    nodes: [node],
    action: 'delay',
    count: 1_000,
    durationMicros: 2 * SECOND,
  });

  it.each([
    ['pauses a client', pause(3)],
    ["keeps delaying a client's messages", delay(3)],
  ])('is a violation if the fault only %s', (_, fault) => {
    expect(runDuring(fault).violations).toMatchObject([
      { nodes: ['peer1', 'peer2'], seen: expect.stringContaining('after the crash at 0.1') },
    ]);
  });

  it.each<[string, Fault, object?]>([
    ['a paused server', pause(2)],
    ['a paused client, because it has a client too', pause(3), { ...peerWith(echo), records: 'transactions' }],
  ])('is a warning if it may be waiting for %s', (_, fault, peer) => {
    const { violations, remarks } = runDuring(fault, peer);
    expect(violations).toEqual([]);
    expect(remarks).toMatchObject([{ seen: expect.stringContaining('may be waiting for a fault on another node') }]);
  });

  it('is a warning if the other server is back just before the run ends', () => {
    expect(runDuring(pause(2, 900_000))).toMatchObject({ violations: [], remarks: [{ kind: 'warning' }] });
  });

  it('is a violation if it goes on once the other server is back', () => {
    expect(runDuring(pause(2, 500_000)).violations).toMatchObject([{ nodes: ['peer1', 'peer2'] }]);
  });

  it('passes if the fault is on its own links', () => {
    const { violations, remarks, events } = runDuring({
      kind: 'slow-link',
      extraMicros: 1,
      at: 50_000,
      until: 2 * SECOND,
    });
    expect([...violations, ...remarks]).toEqual([]);
    expect(events).toBeGreaterThan(1_000);
  });
});

describe('a long exchange passes', () => {
  const count: Reply = (offset, state) => {
    state.count += 1;
    return [offset];
  };

  it.each([
    ['its messages change', scenarioWith((offset) => [offset + 1])],
    ["it changes a node's state", scenarioWith(count)],
    ['it also runs without faults', scenarioWith(echo, {}, true)],
  ])('if %s', (_, scenario) => {
    const { violations, remarks, events } = run(scenario);
    expect([...violations, ...remarks]).toEqual([]);
    expect(events).toBeGreaterThan(1_000);
  });

  it('if it ends before the run does', () => {
    expect(run(scenarioWith(echo), [CRASH, { kind: 'crash', nodes: [1], at: 990_000 }]).violations).toEqual([]);
  });
});
