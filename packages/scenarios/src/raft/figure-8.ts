/** Figure 8 of the Raft paper: an entry of an earlier term is on a majority of the servers, but not committed. */
import { defineScenario, MILLISECOND, SECOND, type Fault, type RandomStream, type Scenario } from '@barksim/authoring';
import { raftChecksWithLiveness, raftCluster } from './cluster.ts';
import type { RaftSettings } from './settings.ts';
import { DEFAULT_RAFT_SETTINGS, FAULTS_END_MICROS } from './settings.ts';

const SERVERS = [0, 1, 2, 3, 4];

/** With one entry per message, an entry can reach a majority before later entries do. */
const SETTINGS: RaftSettings = {
  ...DEFAULT_RAFT_SETTINGS,
  raft: { ...DEFAULT_RAFT_SETTINGS.raft, maxEntriesPerMessage: 1, maxInflightEntries: 8 },
};

/**
 * Repeats the steps of figure 8:
 *
 * - (a) A partition isolates the leader and one follower. New entries reach only that follower.
 * - (b) The leader crashes, and the partition ends. Another server becomes leader.
 * - (c, d) The new leader replicates the entries to more servers, and often crashes too.
 */
function drawSteps(random: RandomStream): Fault[] {
  const faults: Fault[] = [];
  let at = random.int(400 * MILLISECOND, 800 * MILLISECOND);
  while (at < FAULTS_END_MICROS - SECOND) {
    const cutUntil = at + random.int(60 * MILLISECOND, 250 * MILLISECOND);
    faults.push({ kind: 'partition', groups: [['leader', 'best-follower'], SERVERS], at, until: cutUntil });
    const crashAt = cutUntil - random.int(0, 50 * MILLISECOND);
    const crashUntil = Math.min(crashAt + random.int(200 * MILLISECOND, 1_500 * MILLISECOND), FAULTS_END_MICROS);
    faults.push({ kind: 'crash', nodes: ['leader'], at: crashAt, until: crashUntil });
    const secondAt = crashAt + random.int(200 * MILLISECOND, 500 * MILLISECOND);
    const secondUntil = Math.min(secondAt + random.int(100 * MILLISECOND, 800 * MILLISECOND), FAULTS_END_MICROS);
    if (random.chance(600_000)) faults.push({ kind: 'crash', nodes: ['leader'], at: secondAt, until: secondUntil });
    at = secondAt + random.int(100 * MILLISECOND, 600 * MILLISECOND);
  }
  return faults;
}

export const raftFigure8: Scenario = defineScenario({
  ...raftCluster,
  name: 'raft/figure-8',
  description:
    'leaders crash after replicating entries to a minority (Raft paper, figure 8)\n' +
    'A partition isolates the leader and one follower, and then the leader crashes. Its entries remain on a ' +
    'minority. Later leaders may replicate them or overwrite them, so counting replicas is not enough to commit an ' +
    'entry of an earlier term (§5.4.2; MIT 6.5840: Figure8). Each message carries one entry.',
  rules: { expectedCoverage: ['fault/partition', 'fault/crash', 'raft/log-truncated', 'raft/leader-to-follower'] },
  faults: {
    ...raftCluster.faults,
    draw: (streams) => ({ settings: SETTINGS, faults: drawSteps(streams.stream('faults')) }),
  },
  checks: raftChecksWithLiveness,
});
