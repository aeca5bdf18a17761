/** The moments, roles and situations that the kit's faults target. */
import { MILLISECOND, SECOND, type Fault, type RandomStream, type RandomStreams } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import type { KitCluster } from '../../src/checks/kit.ts';
import { raftKit, type RaftView } from '../../src/entries/raft.ts';
import { raftMomentsOf } from '../../src/raft/moments.ts';
import { electionTimeoutOf, listSituations } from '../../src/raft/situations.ts';
import { pickSituations } from '../../src/random-faults/situations.ts';
import { entries } from './scripted-cluster.ts';

it('each state change fires the matching moments', () => {
  const steps: [change: Partial<RaftView>, moments: string][] = [
    [{}, ''],
    [{ term: 1, votedFor: 1 }, 'raft/voted'],
    [{ log: entries(1, 1) }, 'raft/follower-append'],
    [{ commitIndex: 1 }, ''],
    [{ term: 2, votedFor: null, log: entries(1) }, 'raft/truncated'],
    [{ term: 3, role: 'candidate', votedFor: 0 }, 'raft/candidate'],
    [{ term: 4 }, 'raft/candidate'],
    [{ role: 'leader' }, 'raft/elected'],
    [{ log: entries(1, 4, 4) }, 'raft/leader-append'],
    [{ commitIndex: 2 }, 'raft/first-commit raft/commit'],
    [{ commitIndex: 3 }, 'raft/commit'],
    [{ snapshotIndex: 2 }, 'raft/snapshot'],
    [{ members: { voters: [0, 1] } }, 'raft/members'],
    [{ members: { voters: [0, 1], learners: [2] } }, ''],
  ];
  const moments = raftMomentsOf((state) => state as RaftView);
  const watchers = Object.entries(moments).map(([name, create]) => ({ name, occurs: create('') }));
  const view: RaftView = { term: 0, role: 'follower', log: [] };
  expect(watchers.filter(({ occurs }) => occurs(undefined))).toEqual([]);
  for (const [change, expected] of steps) {
    Object.assign(view, change);
    const occurred = watchers.filter(({ occurs }) => occurs(view)).map(({ name }) => name);
    expect(occurred.join(' '), `after ${JSON.stringify(change)}`).toBe(expected);
  }
});

it.each([
  ['leader', 'new leader'],
  ['best-follower', 'long log'],
  ['worst-follower', 'short log'],
])('the %s role selects the node "%s"', (role, expected) => {
  const states: Record<string, RaftView | undefined> = {
    booting: undefined,
    down: { term: 9, role: 'leader' },
    'old leader': { term: 1, role: 'leader', log: [] },
    'new leader': { term: 2, role: 'leader', log: entries(1, 2, 2) },
    learner: { term: 2, role: 'follower', log: [], members: { voters: [3] } },
    'short log': { term: 2, role: 'follower', log: entries(1), members: { voters: [3], outgoing: ['short log'] } },
    'long log': { term: 2, role: 'follower', log: entries(1, 2) },
  };
  const n = Object.entries(states).map(([name, state], id) => ({ id, name, state, isUp: name !== 'down' }));
  const { roles } = raftKit({ group: 'n', view: (state) => state })(() => undefined).kit!;
  expect(Reflect.apply(roles[role]!, undefined, [{ n }])).toMatchObject({ name: expected });
});

describe('with an election timeout of 1 s', () => {
  const CLUSTER: KitCluster = {
    servers: [0, 1, 2],
    clients: [3],
    endMicros: 40 * SECOND,
    hasProcesses: true,
    mayLoseServers: true,
    timeouts: [],
  };

  function describeFault(fault: Fault): string {
    const seconds = (micros: number): number => micros / SECOND;
    return `${fault.kind} ${seconds(fault.at)}..${'until' in fault ? seconds(fault.until!) : ''}`;
  }

  /** Draws only the named situations, with the lowest value for each random choice. */
  function draw(names: string[], changes: Partial<KitCluster> = {}, mayRestart = true): string {
    const stream = (name: string): RandomStream => ({
      next: () => 0,
      int: (low) => low,
      pick: (items) => items[0]!,
      chance: () => names.includes(name.replace('faults/raft/', '')),
    });
    const situations = listSituations({ ...CLUSTER, ...changes }, SECOND, mayRestart);
    const faults = pickSituations({ stream } as RandomStreams, situations, undefined);
    return [...new Set(faults.flat().map(describeFault))].join(', ');
  }

  it.each([
    ['isolated-leader', 'partition 1..2'],
    ['deaf-leader', 'one-way-partition 1..2'],
    ['old-messages', 'duplication 0..4, slow-link 4..8, one-way-partition 4..8'],
    ['idle-and-lossy', 'pause 0..7, loss 1..7'],
    ['slow-elections', 'slow-link 1..7'],
    ['repeated-votes', 'partition 1..5, duplication 1..5, slow-link 1..5'],
    ['late-requests', 'duplication 0..1, pause 1..13, crash 7..7.000001'],
    ['slow-follower', 'slow-link 1..7, one-way-partition 1..1.5, crash 1.5..1.500001'],
    ['crash-in-catch-up', 'partition 1..3, call-fault 3..5'],
    ['slow-disk', 'slow-disk 1..4, crash 2.5..2.500001'],
    ['overlapping-syncs', 'partition 1..2, slow-disk 1..5'],
    ['torn-files', 'partition 1..3, slow-disk 1..3, crash 1..1.000001'],
    ['lost-minority', 'partition 1..3, crash 2.999999..'],
  ])('the earliest and shortest %s is: %s', (name, faults) => {
    expect(draw([name])).toBe(faults);
  });

  it('repeated restarts stop when the fault period ends', () => {
    expect(draw(['unheard-follower'], { endMicros: 4 * SECOND })).toBe(
      'one-way-partition 1..4, crash 2..2.000001, crash 3..3.000001',
    );
  });

  it('a situation that needs a working cluster excludes the others', () => {
    expect(draw(['isolated-leader', 'old-messages'])).toBe(draw(['old-messages']));
  });

  it.each<[string, Partial<KitCluster>]>([
    ['isolated-leader', { servers: [0] }],
    ['late-requests', { clients: [] }],
    ['torn-files', { hasProcesses: false }],
    ['lost-minority', { servers: [0, 1] }],
    ['lost-minority', { mayLoseServers: false }],
  ])('%s is skipped for a cluster with %j', (name, changes) => {
    expect(draw([name], changes)).toBe('');
  });

  it('nodes without disks get only the situations without restarts', () => {
    expect(draw(['isolated-leader', 'slow-follower'], {}, false)).toBe('partition 1..2');
  });

  it.each([
    [2 * SECOND, SECOND / 2],
    [MILLISECOND, MILLISECOND],
  ])('if faults end at %i µs, the timeout is clamped to %i µs', (endMicros, expected) => {
    expect(electionTimeoutOf({ ...CLUSTER, endMicros }, SECOND)).toBe(expected);
  });
});
