/**
 * A small cluster for `barksim explore`: three nodes that elect leaders, and whose leaders commit their first entry. The
 * Raft kit then checks only single states, because an exhaustive search has no past.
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
    // A leader notes this time, but reads it only with CheckQuorum.
    relevant: { server: (state: RaftState) => ({ ...state, quorumCheckAtMicros: 0 }) },
  },
});
