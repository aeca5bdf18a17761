/** A replicated register store, with every kind of disk fault on one replica. */
import { defineScenario, group, linearizable, type Scenario } from '@barksim/authoring';
import { makeRegisterClientProgram, makeReplicaProgram } from '@barksim/barkfs-nodes/register';
import { keyValue } from '@barksim/checkers';
import { drawFaults, registerBudget, SWARM_FAULT_KINDS } from './draw-faults.ts';
import { replicaNarrator } from './narrator.ts';
import { operationsSucceed } from './progress.ts';
import { drawSettings, QUIET_FROM_MICROS, registerSimplifications, RUN_MICROS } from './settings.ts';
import { registerZoo } from './zoo.ts';

const replica = makeReplicaProgram();
const client = makeRegisterClientProgram();

export const registerSwarm: Scenario = defineScenario({
  name: 'register/swarm',
  summary: 'a replicated register store that tolerates one disk with any kind of failure',
  description:
    'Two to four clients read and write registers on three or five replicas. The quorums tolerate one replica that ' +
    'loses acknowledged writes (Attiya, Bar-Noy and Dolev, 1995; Malkhi and Reiter, 1998). The disk of the first ' +
    'replica gets every kind of disk fault. The history must be linearizable, and operations must complete once ' +
    'faults have ended.',
  draw(streams) {
    const settings = drawSettings(streams.stream('plan'));
    return { settings, faults: drawFaults(streams, settings) };
  },
  nodes: (settings) => ({
    r: group(replica, { count: settings.client.replicaCount, options: {}, narrator: replicaNarrator }),
    c: group(client, { count: settings.clientCount, options: settings.client }),
  }),
  network: (settings) => settings.link,
  disk: (settings) => settings.disk,
  duration: RUN_MICROS,
  faultsEnd: QUIET_FROM_MICROS,
  budget: registerBudget,
  properties: [linearizable(keyValue()), operationsSucceed],
  expectedCoverage: [...SWARM_FAULT_KINDS.map((kind) => `fault/${kind}`), 'register/unsound'],
  bugs: registerZoo,
  simplifications: registerSimplifications,
});
