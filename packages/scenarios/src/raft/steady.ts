/** A cluster without faults. */
import { defineScenario, type Scenario } from '@barksim/authoring';
import { raftLiveness } from './liveness.ts';
import { raftCluster } from './cluster.ts';
import { DEFAULT_RAFT_SETTINGS } from './settings.ts';
import { raftZoo } from './zoo/index.ts';

export const raftSteady: Scenario = defineScenario({
  ...raftCluster,
  name: 'raft/steady',
  summary: 'five servers and three clients without faults',
  description:
    'Five servers on a healthy local network elect a leader and replicate the operations of three clients. Every ' +
    'property of Raft is checked, and the history of the clients must be linearizable.',
  bugs: raftZoo.filter((bug) => bug.id === 'E3' || bug.id === 'F1'),
  expectedCoverage: ['raft/follower-to-candidate', 'raft/candidate-to-leader'],
  draw: () => ({ settings: DEFAULT_RAFT_SETTINGS, faults: [] }),
  liveness: raftLiveness,
});
