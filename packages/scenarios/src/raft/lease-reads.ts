/** Lease reads on clocks that drift apart (dissertation 6.4.1). */
import { defineScenario, MILLISECOND, SECOND, type Fault, type RandomStream, type Scenario } from '@barksim/authoring';
import {
  drawSeries,
  type NodeClockOptions,
  type Plan,
  type RandomStreams,
  type SeriesOptions,
  type Target,
} from '@barksim/authoring/protocols';
import { raftCluster } from './cluster.ts';
import { withTrueDriftBound } from './drift-bound.ts';
import type { RaftSettings } from './settings.ts';
import { DEFAULT_RAFT_SETTINGS, FAULTS_END_MICROS } from './settings.ts';

const SERVERS = [0, 1, 2, 3, 4];

/**
 * Election timeouts stay close to the minimum so that a new leader is elected soon after a lease expires. Clients read
 * several times per lease and often pick a random server, which may be the previous leader.
 */
const SETTINGS: RaftSettings = {
  ...DEFAULT_RAFT_SETTINGS,
  raft: {
    ...DEFAULT_RAFT_SETTINGS.raft,
    electionTimeoutMaxMicros: 180 * MILLISECOND,
    heartbeatMicros: 25 * MILLISECOND,
    checkQuorum: true,
    readMode: 'lease',
    followerReads: true,
  },
  clientCount: 4,
  client: {
    ...DEFAULT_RAFT_SETTINGS.client,
    keyCount: 2,
    thinkMinMicros: MILLISECOND,
    thinkMaxMicros: 20 * MILLISECOND,
    retryMinMicros: 20 * MILLISECOND,
    retryMaxMicros: 60 * MILLISECOND,
    putPpm: 300_000,
    casPpm: 0,
    directReadPpm: 1_000_000,
    anyServerPpm: 500_000,
    transferPpm: 30_000,
  },
};

const TIMES: SeriesOptions = {
  first: [400 * MILLISECOND, 700 * MILLISECOND],
  length: [100 * MILLISECOND, 400 * MILLISECOND],
  gap: [200 * MILLISECOND, 600 * MILLISECOND],
  overlaps: true,
  endMicros: FAULTS_END_MICROS,
};

/** Draws the faults. Most cut the leader off for about the length of a lease, while clients can still reach it. */
function drawFaults(random: RandomStream): Fault[] {
  return drawSeries(random, TIMES, ({ at, until }) => [drawFault(random, at, until)]);
}

function drawFault(random: RandomStream, at: number, until: number): Fault {
  const shape = random.int(0, 9);
  const node: Target = random.chance(600_000) ? 'leader' : random.pick(SERVERS);
  if (shape < 4) return { kind: 'partition', groups: [['leader'], SERVERS], at, until };
  if (shape === 4) return { kind: 'partition', groups: [['leader', 'best-follower'], SERVERS], at, until };
  if (shape < 7) return { kind: 'one-way-partition', from: SERVERS, to: ['leader'], at, until };
  if (shape === 7) return { kind: 'one-way-partition', from: ['leader'], to: SERVERS, at, until };
  if (shape === 8) return { kind: random.chance(500_000) ? 'pause' : 'crash', nodes: [node], at, until };
  return { kind: 'slow-link', extraMicros: random.int(MILLISECOND, 100 * MILLISECOND), to: [node], at, until };
}

function drawClocks(random: RandomStream): NodeClockOptions[] {
  return SERVERS.map(() => ({ driftPpm: random.pick([-300_000, 0, 300_000]) }));
}

/** Makes the leader's clock drift. Its wall clock also jumps, which must not affect leases. */
function drawClockFaults(random: RandomStream): Fault[] {
  const at = random.int(SECOND, 2 * SECOND);
  const until = at + random.int(SECOND, 3 * SECOND);
  return [
    { kind: 'clock-drift', nodes: ['leader'], driftPpm: random.pick([-100_000, 100_000]), at, until },
    { kind: 'clock-step', nodes: ['leader'], stepMicros: random.int(-10 * SECOND, 10 * SECOND), at, until },
  ];
}

export function drawLeaseReads(streams: RandomStreams, withSkew: boolean): Plan<RaftSettings> {
  const faults = drawFaults(streams.stream('faults'));
  if (!withSkew) return { settings: withTrueDriftBound(SETTINGS, faults), faults };
  const settings = { ...SETTINGS, clocks: drawClocks(streams.stream('clocks')) };
  faults.push(...drawClockFaults(streams.stream('faults/clocks')));
  return { settings: withTrueDriftBound(settings, faults), faults };
}

/** Creates the scenario. Turning off `withSkew` gives the same plan with accurate clocks and longer leases. */
export function makeRaftLeaseReads(withSkew: boolean): Scenario {
  return defineScenario({
    ...raftCluster,
    name: 'raft/lease-reads',
    description:
      'leaders serve lease reads while they are partitioned and clocks drift\n' +
      'Leaders use their lease to serve reads without contacting other servers (dissertation 6.4.1). They are cut ' +
      'off from the other servers, but not from the clients, for about as long as a lease lasts. They also pause, ' +
      'crash and transfer leadership. Clocks run up to 40% fast or slow, and leases allow for that, so no read may ' +
      'be stale.',
    rules: {
      expectedCoverage: [
        'fault/partition',
        'raft/lease-read',
        'raft/read-index-read',
        'raft/follower-read',
        'raft/transfer-completed',
        'raft/leader-to-follower',
      ],
    },
    faults: { ...raftCluster.faults, draw: (streams) => drawLeaseReads(streams, withSkew) },
  });
}

export const raftLeaseReads: Scenario = makeRaftLeaseReads(true);
