/** All servers repeatedly lose power at the same time. */
import { defineScenario, MILLISECOND, SECOND, type Fault, type RandomStream, type Scenario } from '@barksim/authoring';
import { drawSeries, type SeriesOptions } from '@barksim/authoring/protocols';
import { raftChecksWithLiveness, raftCluster } from './cluster.ts';
import type { RaftSettings } from './settings.ts';
import { DEFAULT_RAFT_SETTINGS, FAULTS_END_MICROS } from './settings.ts';

const SETTINGS: RaftSettings = {
  ...DEFAULT_RAFT_SETTINGS,
  raft: { ...DEFAULT_RAFT_SETTINGS.raft, snapshotAfterEntries: 30, trailingEntries: 10 },
  disk: { syncMinMicros: MILLISECOND, syncMaxMicros: 8 * MILLISECOND },
};

const SERVERS = [0, 1, 2, 3, 4];
const SERVERS_AND_CLIENTS = [...SERVERS, 5, 6, 7];

const TIMES: SeriesOptions = {
  first: [500 * MILLISECOND, SECOND],
  length: [10 * MILLISECOND, 500 * MILLISECOND],
  gap: [150 * MILLISECOND, 1_500 * MILLISECOND],
  endMicros: FAULTS_END_MICROS,
};

/** Draws cluster-wide power losses. Some also hit the clients, and some keep one server down longer than the rest. */
function drawPowerLosses(random: RandomStream): Fault[] {
  return drawSeries(random, TIMES, ({ at, until }) => {
    const loss: Fault = { kind: 'crash', nodes: random.chance(300_000) ? SERVERS_AND_CLIENTS : SERVERS, at, until };
    if (!random.chance(500_000)) return [loss];
    const late = Math.min(until + random.int(50 * MILLISECOND, SECOND), FAULTS_END_MICROS);
    return [loss, { kind: 'crash', nodes: [random.pick(SERVERS)], at, until: late }];
  });
}

export const raftPowerLoss: Scenario = defineScenario({
  ...raftCluster,
  name: 'raft/power-loss',
  description:
    'all servers lose power at the same time, dropping their unsynced writes\n' +
    'Power fails for the whole cluster several times, and every server restarts from its disk. Acknowledged writes ' +
    'must survive. An implementation that acknowledges before syncing can survive single crashes, but loses data ' +
    'here (Jepsen on NATS 2.12.1; MIT 6.5840: SnapshotAllCrash).',
  rules: { expectedCoverage: ['fault/crash', 'raft/candidate-to-leader'] },
  faults: {
    ...raftCluster.faults,
    draw: (streams) => ({ settings: SETTINGS, faults: drawPowerLosses(streams.stream('faults')) }),
  },
  checks: raftChecksWithLiveness,
});
