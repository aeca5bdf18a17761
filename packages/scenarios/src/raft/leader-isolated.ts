/** The leader is repeatedly partitioned from the other servers. */
import { defineScenario, MILLISECOND, SECOND, type Fault, type RandomStream, type Scenario } from '@barksim/authoring';
import { drawSeries, type SeriesOptions } from '@barksim/authoring/protocols';
import { raftChecksWithLiveness, raftCluster } from './cluster.ts';
import { DEFAULT_RAFT_SETTINGS, FAULTS_END_MICROS } from './settings.ts';
import { raftZoo } from './zoo/index.ts';

const TIMES: SeriesOptions = {
  first: [500 * MILLISECOND, SECOND],
  length: [300 * MILLISECOND, 1_200 * MILLISECOND],
  gap: [200 * MILLISECOND, 800 * MILLISECOND],
  endMicros: FAULTS_END_MICROS,
};

function drawIsolations(random: RandomStream): Fault[] {
  return drawSeries(random, TIMES, (window) => [
    { kind: 'partition', groups: [['leader'], [0, 1, 2, 3, 4]], ...window },
  ]);
}

export const raftLeaderIsolated: Scenario = defineScenario({
  ...raftCluster,
  name: 'raft/leader-isolated',
  description:
    'the leader is cut off from the other servers, but not from the clients\n' +
    'The leader is repeatedly isolated for longer than an election takes, while clients can reach both sides. The ' +
    'old leader accepts operations that it cannot commit and must discard them when it rejoins (MIT 6.5840: ' +
    'ReElection, FailNoAgree, Rejoin).',
  bugs: raftZoo.filter((bug) => bug.id !== 'E9'),
  rules: { expectedCoverage: ['fault/partition', 'raft/leader-to-follower', 'raft/log-truncated'] },
  faults: {
    ...raftCluster.faults,
    draw: (streams) => ({ settings: DEFAULT_RAFT_SETTINGS, faults: drawIsolations(streams.stream('faults')) }),
  },
  checks: raftChecksWithLiveness,
});
