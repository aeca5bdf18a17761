/** Known bugs of the register store. */
import type { KnownBug } from '@barksim/authoring/faults';
import {
  correctRegisterRules,
  makeRegisterClientProgram,
  makeReplicaProgram,
  type RegisterRules,
} from '@barksim/barkfs-nodes/register';

function withRules(changed: Partial<RegisterRules>): Pick<KnownBug, 'replaces' | 'expectedProperties' | 'programs'> {
  const rules = { ...correctRegisterRules, ...changed };
  return {
    replaces: Object.keys(changed),
    expectedProperties: ['linearizable'],
    programs: () => ({ r: makeReplicaProgram(rules), c: makeRegisterClientProgram(rules) }),
  };
}

export const registerZoo: readonly KnownBug[] = [
  {
    id: 'A1',
    summary: 'quorums are majorities, although one replica may lose acknowledged writes',
    source: 'Malkhi and Reiter, Byzantine Quorum Systems, 1998',
    needs: ['disk', 'crash'],
    ...withRules({ quorumSize: (replicaCount) => Math.floor(replicaCount / 2) + 1 }),
  },
  {
    id: 'A2',
    summary: 'a replica does not verify checksums',
    source: 'Ganesan et al., Redundancy Does Not Imply Fault Tolerance, FAST 2017',
    needs: ['disk'],
    ...withRules({ isSound: () => true }),
  },
];
