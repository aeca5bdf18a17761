/**
 * A three-node cluster for `barksim explore`, in which nodes elect leaders and each leader commits its first entry. An
 * exhaustive search keeps no history, so `raftKit` checks each state on its own.
 */
import { defineScenario, group } from '@barksim/authoring';
import { raftKit } from '@barksim/authoring/raft';
import { DEFAULT_RAFT_OPTIONS, makeRaftProgram, type RaftOptions, type RaftState } from '@barksim/barkfs-nodes/raft';
import { raftStory } from './story.ts';
import { raftViews } from './views.ts';
import { raftZoo } from './zoo/index.ts';

const OPTIONS: RaftOptions = { ...DEFAULT_RAFT_OPTIONS, clusterSize: 3 };

export const raftSmall = defineScenario({
  name: 'raft/small',
  description: 'three nodes elect leaders, for `barksim explore`',
  nodes: { server: group(makeRaftProgram(), { count: 3, options: OPTIONS }) },
  duration: '5s',
  faults: ['crash', 'partition', 'loss', 'slow-link'],
  checks: [raftKit({ group: 'server', ...raftViews, ...raftStory })],
  bugs: raftZoo.map(({ id, summary, programs }) => ({ id, summary, programs: () => ({ server: programs().n }) })),
  explore: {
    timers: 2,
    messages: 8,
    crashes: 1,
    symmetric: ['server'],
    // A leader always records this deadline, but only reads it when CheckQuorum is on.
    relevant: { server: (state: RaftState) => ({ ...state, quorumCheckAtMicros: 0 }) },
  },
});
