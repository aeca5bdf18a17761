/** One-way partitions around the leader, as in the Cloudflare incident of 2 November 2020. */
import { defineScenario, MILLISECOND, SECOND, type Fault, type RandomStream, type Scenario } from '@barksim/authoring';
import { raftChecksWithLiveness, raftCluster } from './cluster.ts';
import { DEFAULT_RAFT_SETTINGS, FAULTS_END_MICROS } from './settings.ts';

function drawOneWayPartitions(random: RandomStream): Fault[] {
  const faults: Fault[] = [];
  let at = random.int(500 * MILLISECOND, SECOND);
  while (at < FAULTS_END_MICROS) {
    const until = Math.min(at + random.int(200 * MILLISECOND, 1_500 * MILLISECOND), FAULTS_END_MICROS);
    const shape = random.int(0, 2);
    // The leader cannot receive, it cannot send, or it cannot send to one follower, as in the incident.
    if (shape === 0) faults.push({ kind: 'one-way-partition', from: [], to: ['leader'], at, until });
    else if (shape === 1) faults.push({ kind: 'one-way-partition', from: ['leader'], to: [], at, until });
    else faults.push({ kind: 'one-way-partition', from: ['leader'], to: ['best-follower'], at, until });
    at = until + random.int(100 * MILLISECOND, 800 * MILLISECOND);
  }
  return faults;
}

export const raftOneWayPartition: Scenario = defineScenario({
  ...raftCluster,
  name: 'raft/one-way-partition',
  description:
    'links fail in one direction: the leader can only send, or only receive\n' +
    'Links deliver messages in one direction only, as in the Cloudflare incident of 2 November 2020. A leader that ' +
    'cannot receive commits nothing, but its heartbeats prevent elections. A follower that cannot hear the leader ' +
    'keeps starting elections. Without PreVote and CheckQuorum, the cluster may be unavailable until the fault ' +
    'ends. It must stay safe, and recover afterwards.',
  rules: { expectedCoverage: ['fault/one-way-partition', 'raft/leader-to-follower'] },
  faults: {
    ...raftCluster.faults,
    draw: (streams) => ({ settings: DEFAULT_RAFT_SETTINGS, faults: drawOneWayPartitions(streams.stream('faults')) }),
  },
  checks: raftChecksWithLiveness,
});
