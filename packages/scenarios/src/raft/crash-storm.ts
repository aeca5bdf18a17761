/** Servers and clients keep losing power. Crashes often hit the leader, or several nodes together. */
import { defineScenario, MILLISECOND, type Fault, type RandomStream, type Scenario } from '@barksim/authoring';
import { drawSeries, type SeriesOptions, type Target } from '@barksim/authoring/protocols';
import { raftChecksWithLiveness, raftCluster } from './cluster.ts';
import type { RaftSettings } from './settings.ts';
import { DEFAULT_RAFT_SETTINGS, FAULTS_END_MICROS } from './settings.ts';

/** Slow disks make most crashes lose unsynced writes, and frequent snapshots make most restarts load a snapshot. */
const SETTINGS: RaftSettings = {
  ...DEFAULT_RAFT_SETTINGS,
  raft: { ...DEFAULT_RAFT_SETTINGS.raft, snapshotAfterEntries: 20, trailingEntries: 5 },
  disk: { syncMinMicros: MILLISECOND, syncMaxMicros: 12 * MILLISECOND },
};

const NODES = SETTINGS.raft.clusterSize + SETTINGS.clientCount;

const TIMES: SeriesOptions = {
  first: [300 * MILLISECOND, 700 * MILLISECOND],
  gap: [20 * MILLISECOND, 400 * MILLISECOND],
  endMicros: FAULTS_END_MICROS,
};

function drawCrashes(random: RandomStream): Fault[] {
  return drawSeries(random, TIMES, ({ at }) => {
    const nodes: Target[] = [random.chance(400_000) ? 'leader' : random.int(0, NODES - 1)];
    if (random.chance(300_000)) nodes.push(random.int(0, NODES - 1));
    const downMicros = random.int(10 * MILLISECOND, random.chance(300_000) ? 2_000_000 : 400_000);
    return [{ kind: 'crash', nodes, at, until: Math.min(at + downMicros, FAULTS_END_MICROS) }];
  });
}

export const raftCrashStorm: Scenario = defineScenario({
  ...raftCluster,
  name: 'raft/crash-storm',
  description:
    'servers and clients keep crashing and restarting, especially the leader\n' +
    'There are about five crashes per second, and 40% of them target the leader. Nodes stay down for 10 ms to 2 s, ' +
    'and most crashes lose unsynced writes. Votes, terms and acknowledged entries must survive, and no operation ' +
    'may take effect twice (MIT 6.5840: ReliableChurn, SnapshotInstallCrash).',
  rules: { expectedCoverage: ['fault/crash', 'raft/candidate-to-follower', 'raft/snapshot-installed'] },
  faults: {
    ...raftCluster.faults,
    draw: (streams) => ({ settings: SETTINGS, faults: drawCrashes(streams.stream('faults')) }),
  },
  checks: raftChecksWithLiveness,
});
