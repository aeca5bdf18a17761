/** One-way partitions around the leader, as in the Cloudflare incident of 2 November 2020. */
import { defineScenario, MILLISECOND, SECOND, type Fault, type RandomStream, type Scenario } from '@barksim/authoring';
import { drawSeries, type SeriesOptions } from '@barksim/authoring/protocols';
import { raftChecksWithLiveness, raftCluster } from './cluster.ts';
import { DEFAULT_RAFT_SETTINGS, FAULTS_END_MICROS } from './settings.ts';

const TIMES: SeriesOptions = {
  first: [500 * MILLISECOND, SECOND],
  length: [200 * MILLISECOND, 1_500 * MILLISECOND],
  gap: [100 * MILLISECOND, 800 * MILLISECOND],
  endMicros: FAULTS_END_MICROS,
};

/** The leader can't receive, can't send, or (as in the incident) can't send to one follower. */
const CUTS = [
  { from: [], to: ['leader'] },
  { from: ['leader'], to: [] },
  { from: ['leader'], to: ['best-follower'] },
];

function drawOneWayPartitions(random: RandomStream): Fault[] {
  return drawSeries(random, TIMES, (window) => [{ kind: 'one-way-partition', ...random.pick(CUTS), ...window }]);
}

export const raftOneWayPartition: Scenario = defineScenario({
  ...raftCluster,
  name: 'raft/one-way-partition',
  description:
    'links fail in one direction: the leader can only send, or only receive\n' +
    'Links deliver messages in one direction only, as in the Cloudflare incident of 2 November 2020. A leader that ' +
    'cannot receive commits nothing, but its heartbeats prevent elections. A follower that cannot hear the leader ' +
    'keeps starting elections. Without PreVote and CheckQuorum, the cluster may be unavailable until the fault ' +
    'ends. It must stay safe and recover afterward.',
  rules: { expectedCoverage: ['fault/one-way-partition', 'raft/leader-to-follower'] },
  faults: {
    ...raftCluster.faults,
    draw: (streams) => ({ settings: DEFAULT_RAFT_SETTINGS, faults: drawOneWayPartitions(streams.stream('faults')) }),
  },
  checks: raftChecksWithLiveness,
});
