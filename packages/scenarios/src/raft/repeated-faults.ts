/** Raft scenarios that repeat one kind of fault. */
import {
  defineScenario,
  MILLISECOND,
  SECOND,
  type Fault,
  type Micros,
  type RandomStream,
  type Scenario,
} from '@barksim/authoring';
import {
  drawSeries,
  type Plan,
  type RandomStreams,
  type SeriesOptions,
  type Target,
} from '@barksim/authoring/protocols';
import type { ClusterOptions } from '../cluster-options.ts';
import { raftChecksWithLiveness, raftCluster } from './cluster.ts';
import { DEFAULT_RAFT_SETTINGS, FAULTS_END_MICROS, type RaftSettings } from './settings.ts';
import { raftZoo } from './zoo/index.ts';

interface RepeatedFaults extends Pick<ClusterOptions<RaftSettings>, 'description' | 'bugs' | 'rules'> {
  readonly name: string;
  readonly settings?: Partial<RaftSettings>;
  readonly times: Omit<SeriesOptions, 'endMicros'>;
  readonly drawOnce: (random: RandomStream, window: { at: Micros; until: Micros }) => Fault[];
}

function repeating({ settings: changes, times, drawOnce, ...options }: RepeatedFaults): Scenario {
  const settings = { ...DEFAULT_RAFT_SETTINGS, ...changes };
  const draw = (streams: RandomStreams): Plan<RaftSettings> => {
    const random = streams.stream('faults');
    const series = { ...times, endMicros: FAULTS_END_MICROS };
    return { settings, faults: drawSeries(random, series, (window) => drawOnce(random, window)) };
  };
  const faults = { ...raftCluster.faults, draw };
  return defineScenario({ ...raftCluster, ...options, faults, checks: raftChecksWithLiveness });
}

const SERVERS = [0, 1, 2, 3, 4];
const ALL_NODES = [...SERVERS, 5, 6, 7];

export const raftLeaderIsolated = repeating({
  name: 'raft/leader-isolated',
  description:
    'the leader is cut off from the other servers, but not from the clients\n' +
    'The leader is repeatedly isolated for longer than an election takes, while clients can reach both sides. The ' +
    'old leader accepts operations that it cannot commit and must discard them when it rejoins (MIT 6.5840: ' +
    'ReElection, FailNoAgree, Rejoin).',
  bugs: raftZoo.filter((bug) => bug.id !== 'E9'),
  rules: { expectedCoverage: ['fault/partition', 'raft/leader-to-follower', 'raft/log-truncated'] },
  times: {
    first: [500 * MILLISECOND, SECOND],
    length: [300 * MILLISECOND, 1_200 * MILLISECOND],
    gap: [200 * MILLISECOND, 800 * MILLISECOND],
  },
  drawOnce: (_random, window) => [{ kind: 'partition', groups: [['leader'], SERVERS], ...window }],
});

/** The leader can't receive, can't send, or (as in the incident) can't send to one follower. */
const CUTS = [
  { from: [], to: ['leader'] },
  { from: ['leader'], to: [] },
  { from: ['leader'], to: ['best-follower'] },
];

export const raftOneWayPartition = repeating({
  name: 'raft/one-way-partition',
  description:
    'links fail in one direction: the leader can only send, or only receive\n' +
    'Links deliver messages in one direction only, as in the Cloudflare incident of 2 November 2020. A leader that ' +
    'cannot receive commits nothing, but its heartbeats prevent elections. A follower that cannot hear the leader ' +
    'keeps starting elections. Without PreVote and CheckQuorum, the cluster may be unavailable until the fault ' +
    'ends. It must stay safe and recover afterward.',
  rules: { expectedCoverage: ['fault/one-way-partition', 'raft/leader-to-follower'] },
  times: {
    first: [500 * MILLISECOND, SECOND],
    length: [200 * MILLISECOND, 1_500 * MILLISECOND],
    gap: [100 * MILLISECOND, 800 * MILLISECOND],
  },
  drawOnce: (random, window) => [{ kind: 'one-way-partition', ...random.pick(CUTS), ...window }],
});

export const raftCrashStorm = repeating({
  name: 'raft/crash-storm',
  description:
    'servers and clients keep crashing and restarting, especially the leader\n' +
    'There are about five crashes per second, and 40% of them target the leader. Nodes stay down for 10 ms to 2 s, ' +
    'and most crashes lose unsynced writes. Votes, terms and acknowledged entries must survive, and no operation ' +
    'may take effect twice (MIT 6.5840: ReliableChurn, SnapshotInstallCrash).',
  rules: { expectedCoverage: ['fault/crash', 'raft/candidate-to-follower', 'raft/snapshot-installed'] },
  // Slow disks make most crashes lose unsynced writes, and frequent snapshots make most restarts load a snapshot.
  settings: {
    raft: { ...DEFAULT_RAFT_SETTINGS.raft, snapshotAfterEntries: 20, trailingEntries: 5 },
    disk: { syncMinMicros: MILLISECOND, syncMaxMicros: 12 * MILLISECOND },
  },
  times: {
    first: [300 * MILLISECOND, 700 * MILLISECOND],
    gap: [20 * MILLISECOND, 400 * MILLISECOND],
  },
  drawOnce(random, { at }) {
    const nodes: Target[] = [random.chance(400_000) ? 'leader' : random.int(0, ALL_NODES.length - 1)];
    if (random.chance(300_000)) nodes.push(random.int(0, ALL_NODES.length - 1));
    const downMicros = random.int(10 * MILLISECOND, random.chance(300_000) ? 2_000_000 : 400_000);
    return [{ kind: 'crash', nodes, at, until: Math.min(at + downMicros, FAULTS_END_MICROS) }];
  },
});

export const raftPowerLoss = repeating({
  name: 'raft/power-loss',
  description:
    'all servers lose power at the same time, dropping their unsynced writes\n' +
    'Power fails for the whole cluster several times, and every server restarts from its disk. Acknowledged writes ' +
    'must survive. An implementation that acknowledges before syncing can survive single crashes, but loses data ' +
    'here (Jepsen on NATS 2.12.1; MIT 6.5840: SnapshotAllCrash).',
  rules: { expectedCoverage: ['fault/crash', 'raft/candidate-to-leader'] },
  settings: {
    raft: { ...DEFAULT_RAFT_SETTINGS.raft, snapshotAfterEntries: 30, trailingEntries: 10 },
    disk: { syncMinMicros: MILLISECOND, syncMaxMicros: 8 * MILLISECOND },
  },
  times: {
    first: [500 * MILLISECOND, SECOND],
    length: [10 * MILLISECOND, 500 * MILLISECOND],
    gap: [150 * MILLISECOND, 1_500 * MILLISECOND],
  },
  // Some power losses also hit the clients, and some keep one server down longer than the rest.
  drawOnce(random, { at, until }) {
    const loss: Fault = { kind: 'crash', nodes: random.chance(300_000) ? ALL_NODES : SERVERS, at, until };
    if (!random.chance(500_000)) return [loss];
    const late = Math.min(until + random.int(50 * MILLISECOND, SECOND), FAULTS_END_MICROS);
    return [loss, { kind: 'crash', nodes: [random.pick(SERVERS)], at, until: late }];
  },
});
