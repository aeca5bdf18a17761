import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { ChangeStep } from '../../../src/raft/membership/change.ts';
import { changeSimply, enterJoint, leaveJoint, votersThatDiffer } from '../../../src/raft/membership/change.ts';
import type { Configuration } from '../../../src/raft/membership/configuration.ts';
import { EMPTY_CONFIGURATION, isVoter, membersOf, votersOnly } from '../../../src/raft/membership/configuration.ts';
import {
  hasJointMajority,
  hasMajority,
  jointIndex,
  majorityIndex,
  quorumSize,
} from '../../../src/raft/membership/quorum.ts';

const NODES = 7;
const voters = fc.uniqueArray(fc.integer({ min: 0, max: NODES - 1 }), { minLength: 1 });
const indices = fc.array(fc.integer({ min: 0, max: 5 }), { minLength: NODES, maxLength: NODES });
const votes = fc.array(fc.boolean(), { minLength: NODES, maxLength: NODES });
const step: fc.Arbitrary<ChangeStep> = fc.record({
  kind: fc.constantFrom('add-voter', 'add-learner', 'remove', 'update'),
  node: fc.integer({ min: 0, max: NODES - 1 }),
});

describe('majorities (§5.3)', () => {
  it('agree on the median match index', async () => {
    await fc.assert(
      fc.property(voters, indices, (nodes, matchIndex) => {
        const sorted = nodes.map((node) => matchIndex[node]!).sort((a, b) => b - a);
        expect(majorityIndex(nodes, matchIndex)).toBe(sorted[quorumSize(nodes.length) - 1]);
      }),
    );
  });

  it('agree on the lower of the two indexes in a joint configuration (dissertation 4.3)', async () => {
    await fc.assert(
      fc.property(voters, voters, indices, (incoming, outgoing, matchIndex) => {
        const joint: Configuration = { ...votersOnly(incoming), outgoing };
        const slower = Math.min(majorityIndex(incoming, matchIndex), majorityIndex(outgoing, matchIndex));
        expect(jointIndex(joint, matchIndex)).toBe(slower);
      }),
    );
  });

  it('win an election', async () => {
    await fc.assert(
      fc.property(voters, votes, (nodes, ballots) => {
        const isWon = nodes.filter((node) => ballots[node]).length > nodes.length / 2;
        expect(hasMajority(nodes, ballots)).toBe(isWon);
        expect(hasJointMajority(votersOnly(nodes), ballots)).toBe(isWon);
      }),
    );
  });

  it('of both sets are needed in a joint configuration', () => {
    const joint: Configuration = { ...votersOnly([0, 1, 2]), outgoing: [2, 3, 4] };
    expect(hasJointMajority(joint, [true, true, false, false, false])).toBe(false);
    expect(hasJointMajority(joint, [false, false, false, true, true])).toBe(false);
    expect(hasJointMajority(joint, [true, false, true, true, false])).toBe(true);
  });
});

describe('configuration changes', () => {
  it('change at most one voter without a joint configuration (dissertation 4.1)', async () => {
    await fc.assert(
      fc.property(voters, fc.array(step, { maxLength: 4 }), (nodes, steps) => {
        const before = votersOnly(nodes);
        const { configuration } = changeSimply(before, steps);
        fc.pre(configuration !== null);
        expect(votersThatDiffer(before.voters, configuration!.voters)).toBeLessThanOrEqual(1);
      }),
    );
    expect(
      changeSimply(votersOnly([0, 1]), [
        { kind: 'add-voter', node: 2 },
        { kind: 'add-voter', node: 3 },
      ]).refusal,
    ).toBe('more than one voter changed without entering joint config');
    expect(changeSimply(votersOnly([0]), [{ kind: 'remove', node: 0 }]).refusal).toBe('removed all voters');
  });

  it('have the same result with and without a joint configuration (etcd: TestConfChangeQuick)', async () => {
    await fc.assert(
      fc.property(voters, fc.array(step, { maxLength: 6 }), (nodes, steps) => {
        let simple: Configuration = votersOnly(nodes);
        let refused = false;
        for (const one of steps) {
          const { configuration } = changeSimply(simple, [one]);
          if (configuration === null) refused = true;
          else simple = configuration;
        }
        fc.pre(!refused);
        const joint = enterJoint(votersOnly(nodes), steps, false);
        expect(joint.configuration!.outgoing).toEqual(votersOnly(nodes).voters);
        expect(leaveJoint(joint.configuration!).configuration).toEqual(simple);
      }),
    );
  });

  it('do not modify the old configuration', () => {
    const before = Object.freeze({
      ...EMPTY_CONFIGURATION,
      voters: Object.freeze([1, 2, 3]),
      learners: Object.freeze([4]),
    });
    enterJoint(
      before,
      [
        { kind: 'remove', node: 1 },
        { kind: 'add-voter', node: 4 },
      ],
      true,
    );
    expect(before.voters).toEqual([1, 2, 3]);
    expect(before.learners).toEqual([4]);
  });

  it('keep the voters of both sets and the learners as members', () => {
    const joint: Configuration = { voters: [3], outgoing: [1, 3], learners: [5], learnersNext: [1], autoLeave: false };
    expect(membersOf(joint)).toEqual([1, 3, 5]);
    expect([1, 3, 5].map((node) => isVoter(joint, node))).toEqual([true, true, false]);
  });
});
