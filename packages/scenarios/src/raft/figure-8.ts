/** Figure 8 in the Raft paper: an entry from an earlier term is overwritten even though a majority stored it. */
import { defineScenario, MILLISECOND, type Scenario } from '@barksim/authoring';
import type { Trigger } from '@barksim/authoring/protocols';
import { raftCluster } from './cluster.ts';
import { DEFAULT_RAFT_SETTINGS, type RaftSettings } from './settings.ts';

/** With one entry per message, an entry can reach a majority before later entries do. */
const SETTINGS: RaftSettings = {
  ...DEFAULT_RAFT_SETTINGS,
  raft: { ...DEFAULT_RAFT_SETTINGS.raft, clusterSize: 3, maxEntriesPerMessage: 1, maxInflightEntries: 1 },
  clientCount: 1,
  client: {
    ...DEFAULT_RAFT_SETTINGS.client,
    keyCount: 1,
    putPpm: 800_000,
    casPpm: 0,
    thinkMaxMicros: 20 * MILLISECOND,
  },
};

/** Cuts off each leader at its first commit. Clients can still reach it, so it appends entries no other server has. */
const ISOLATE_EACH_LEADER: Trigger = {
  when: 'raft/first-commit',
  nodes: [0, 1, 2],
  fault: { kind: 'partition', groups: [['it'], ['others']] },
  endsOthers: true,
};

export const raftFigure8: Scenario = defineScenario({
  ...raftCluster,
  name: 'raft/figure-8',
  description:
    'each leader is cut off at its first commit, to provoke data loss (Raft paper, figure 8)\n' +
    'Whenever a leader is cut off, the previous one rejoins with entries that no other server has. Later leaders may ' +
    'replicate or overwrite them, so counting replicas is not enough to commit an entry from an earlier term ' +
    '(§5.4.2). Each message carries one entry. A run ignores violations that clients cannot observe, and continues ' +
    'until a committed entry is lost.',
  rules: { expectedCoverage: ['trigger/raft/first-commit', 'raft/log-truncated', 'raft/leader-to-follower'] },
  faults: {
    ...raftCluster.faults,
    draw: () => ({ settings: SETTINGS, faults: [], triggers: [ISOLATE_EACH_LEADER], onlyHarm: true }),
  },
});
