import { learnAndDraw, runSeed, type NarratedEvent, type Scenario } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { raftKit, type RaftKitOptions, type RaftView } from '../../src/entries/raft.ts';
import { always, defineScenario, program, type FaultKind, type Node } from '../../src/index.ts';
import { entries } from './scripted-cluster.ts';

/** Each node declares itself the leader of term 1. */
const usurper = program({
  start(node: Node): RaftView {
    node.after('100ms', 'lead');
    return { term: 0, role: 'follower' };
  },
  timers: { lead: (state) => void Object.assign(state, { term: 1, role: 'leader' }) },
});

function scenarioWith(faults: readonly FaultKind[], kit: Partial<RaftKitOptions> = {}): Scenario {
  return defineScenario({
    name: 'usurpers',
    nodes: { n: [3, usurper] },
    checks: [raftKit({ group: 'n', view: (state) => state, electionTimeout: '100ms', ...kit })],
    faults,
  });
}

function faultsOf(scenario: Scenario) {
  return Array.from({ length: 20 }, (_, seed) => learnAndDraw(scenario, `${seed}`).faults).flat();
}

it('the kit checks the nodes in its group', () => {
  const scenario = scenarioWith([], { except: ['raft/elected-by-quorum'] });
  expect(runSeed(scenario, '1').violations[0]).toMatchObject({ property: 'raft/election-safety' });
});

it('an election timeout that looks like milliseconds needs a unit', () => {
  expect(() => scenarioWith([], { electionTimeout: 300 })).toThrow("expected a unit, as in '300ms'");
  expect(() => scenarioWith([], { electionTimeout: 300_000 })).not.toThrow();
});

it('counts match indexes as checked, even though only leaders have them', () => {
  const view: RaftKitOptions['view'] = (state) => ({
    ...state,
    log: [],
    commitIndex: 0,
    ...(state.role === 'leader' && { matchIndex: [0, 0, 0] }),
  });
  const scenario = scenarioWith([], { view, except: ['raft/elected-by-quorum'] });
  expect(Object.keys(runSeed(scenario, '1').tested.checks)).toContain('raft/match-index');
});

it('an unknown group is an error', () => {
  expect(() => scenarioWith([], { group: 'server' })).toThrow("unknown group 'server' in the kit");
});

it('the kit cuts the leader off from the other servers, and only uses fault kinds that the scenario lists', () => {
  const faults = faultsOf(scenarioWith(['partition']));
  expect(new Set(faults.map(({ kind }) => kind))).toEqual(new Set(['partition']));
  expect(faults).toContainEqual(expect.objectContaining({ groups: [['leader'], [0, 1, 2]] }));
});

it('the kit does not crash servers that `faults.on` leaves out', () => {
  const scenario = defineScenario({
    name: 'spared',
    nodes: { n: [3, usurper], other: usurper },
    checks: [raftKit({ group: 'n', view: (state) => state, electionTimeout: '100ms' })],
    faults: { kinds: ['crash'], on: ['other'] },
  });
  const crashed = faultsOf(scenario).flatMap((fault) => (fault.kind === 'crash' ? fault.nodes : []));
  expect(new Set(crashed)).toEqual(new Set([3]));
});

it('the kit does not restart diskless nodes', () => {
  const countRestarts = (kit: Partial<RaftKitOptions>) =>
    faultsOf(scenarioWith(['crash'], kit)).filter((fault) => fault.kind === 'crash' && fault.until === fault.at + 1)
      .length;
  // A few restarts remain, because the scenario asks for crashes, and some of those are just as brief.
  expect(countRestarts({ disk: 'none' })).toBeLessThan(countRestarts({}) / 10);
});

it('a minority stays down only if no other check might be waiting for it', () => {
  const losesNodes = (scenario: Scenario) =>
    Array.from({ length: 60 }, (_, seed) => learnAndDraw(scenario, `${seed}`).faults)
      .flat()
      .some((fault) => fault.kind === 'crash' && fault.until === undefined);
  const checks = [raftKit({ group: 'n', view: (state) => state }), always('anything', () => true)];
  const faults = ['crash', 'partition'] as const;
  expect(losesNodes(scenarioWith(faults))).toBe(true);
  expect(losesNodes(defineScenario({ name: 'two', nodes: { n: [3, usurper] }, checks, faults }))).toBe(false);
});

it('a view that never returns anything is an error', () => {
  expect(() => runSeed(scenarioWith([], { view: () => undefined }), '1')).toThrow('returned undefined for every node');
});

it('a TCP segment is named after its first message', () => {
  const kit = raftKit({ group: 'n', view: (state) => state, message: ({ json }) => json })(() => undefined).kit!;
  const segment = { type: 'data', connection: 1, to: 'server', bytes: '{"type":"vote","term":2,"granted":true}\n' };
  expect(kit.narrate([0, 1]).message!(segment)).toBe('vote for term 2');
});

it('stories describe terms, votes and entries, and name the message that caused them', () => {
  const narrator = raftKit({ group: 'n', view: (state) => state })(() => undefined).kit!.narrate([0, 1]);
  const before: RaftView = { term: 1, role: 'leader', votedFor: 0, log: entries(1, 1, 1), commitIndex: 1 };
  const after: RaftView = { term: 2, role: 'follower', votedFor: 1, log: entries(1, 2), commitIndex: 2 };
  const event = {
    node: 'n1',
    nodeNames: ['n1', 'n2'],
    header: { kind: 'message', from: 'n2', type: 'append', data: { type: 'append' } },
    before,
    after,
    lines: [],
    memory: new Map(),
  };
  expect(narrator.event!(event as unknown as NarratedEvent).map(({ text }) => text)).toEqual([
    'n1 steps down and becomes follower of term 2, after receiving append from n2',
    'n1 votes for n2 in term 2',
    'n1 removes entries 2 to 3 of term 1',
    'n1 appends entry 2 of term 2 from n2',
    'n1 commits entry 2 of term 2',
  ]);
  expect(narrator.node!(after, [])).toBe('follower of term 2, with a log up to entry 2 of term 2 and commit index 2');
});

it('a run does not list recovery as checked if it is in `except`', () => {
  const { checks } = runSeed(scenarioWith([], { except: ['raft/recovery'] }), '1').tested;
  expect(Object.keys(checks)).not.toContain('raft/recovery');
});
