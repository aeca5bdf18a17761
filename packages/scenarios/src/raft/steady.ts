/** A cluster without faults. */
import { defineScenario, type Scenario } from '@barksim/authoring';
import { raftChecksWithLiveness, raftCluster } from './cluster.ts';
import { DEFAULT_RAFT_SETTINGS } from './settings.ts';
import { raftZoo } from './zoo/index.ts';

export const raftSteady: Scenario = defineScenario({
  ...raftCluster,
  name: 'raft/steady',
  description:
    'five servers and three clients without faults\n' +
    'Five servers on a healthy local network elect a leader and replicate the operations of three clients. Every ' +
    'Raft property is checked, and the client history must be linearizable.',
  bugs: raftZoo.filter((bug) => bug.id === 'E3' || bug.id === 'F1'),
  rules: { expectedCoverage: ['raft/follower-to-candidate', 'raft/candidate-to-leader'] },
  faults: { ...raftCluster.faults, draw: () => ({ settings: DEFAULT_RAFT_SETTINGS, faults: [] }) },
  checks: raftChecksWithLiveness,
});
