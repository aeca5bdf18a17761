/** Known bugs of the register store. */
import { correctRegisterRules, type RegisterRules } from '@barksim/barkfs-nodes/register';
import type { PlantedBug } from '@barksim/authoring/faults';
import { LINEARIZABLE } from './properties.ts';

export interface PlantedRegisterBug extends PlantedBug {
  readonly rules: RegisterRules;
}

export const registerZoo: readonly PlantedRegisterBug[] = [
  {
    id: 'A1',
    summary: 'quorums are majorities, although one replica may lose acknowledged writes',
    source: 'Malkhi and Reiter, Byzantine Quorum Systems, 1998',
    expectedProperties: [LINEARIZABLE],
    replaces: ['quorumSize'],
    needs: ['disk', 'crash'],
    rules: { ...correctRegisterRules, quorumSize: (replicaCount) => Math.floor(replicaCount / 2) + 1 },
  },
  {
    id: 'A2',
    summary: 'a replica does not verify checksums',
    source: 'Ganesan et al., Redundancy Does Not Imply Fault Tolerance, FAST 2017',
    expectedProperties: [LINEARIZABLE],
    replaces: ['isSound'],
    needs: ['disk'],
    rules: { ...correctRegisterRules, isSound: () => true },
  },
];
