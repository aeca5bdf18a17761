/** Known bugs in configuration changes. */
import {
  correctRaftRules,
  enterJoint,
  isJoint,
  isVoter,
  jointIndex,
  lastLogIndex,
  leaveJoint,
  majorityIndex,
  hasMajority,
  membersOf,
  NOBODY,
  termAt,
} from '@barksim/barkfs-nodes/raft';
import { changesReceived } from '../../wrappers.ts';
import {
  CHANGES_FROM_BASIS,
  CHANGES_REFUSED_FOR_CAUSE,
  CHANGES_TOLD,
  COMMITS_WHAT_QUORUM_HOLDS,
  CONFIGURATION_SAFETY,
  JOINT_LEFT,
  LEADS_WITH_QUORUM,
  LOST_DISK_STAYS_OUT,
  NEW_VOTER_CAUGHT_UP,
  PRE_ELECTED,
  RECONFIGURATION_COMPLETES,
  VOTES_REFUSED_FOR_CAUSE,
} from '../properties/property-names.ts';
import { raftBug, type PlantedRaftBug } from './planted-raft-bug.ts';

export const membershipBugs: readonly PlantedRaftBug[] = [
  raftBug({
    id: 'M1',
    summary: 'a leader changes the configuration before it has committed an entry from its own term',
    source: 'Ongaro, raft-dev, 10 July 2015; Vanlightly (IncludeThesisBug); Hydro PR #3192',
    expectedProperties: [CONFIGURATION_SAFETY],
    needs: ['membership', 'partition', 'delay'],
    rules: { hasCommittedInTerm: () => true },
  }),
  raftBug({
    id: 'M2',
    summary: 'a leader changes the configuration before the previous change is committed',
    source: 'Vanlightly (MaxOneReconfigurationAtATime); a textbook mutation of dissertation 4.1',
    expectedProperties: [CONFIGURATION_SAFETY],
    needs: ['membership'],
    rules: { isChangeInProgress: () => false },
  }),
  raftBug({
    id: 'M3',
    summary: 'several voters change at once without a joint configuration',
    source: 'dissertation, figure 4.2',
    expectedProperties: [CONFIGURATION_SAFETY],
    needs: ['membership', 'partition'],
    rules: {
      nextConfiguration(configuration, request) {
        if (isJoint(configuration)) return leaveJoint(configuration);
        const { configuration: joint, refusal } = enterJoint(configuration, request.steps, false);
        return joint === null ? { configuration: null, refusal } : leaveJoint(joint);
      },
    },
  }),
  raftBug({
    id: 'M5',
    summary: 'a node uses a new configuration only once it is committed',
    source: 'etcd #7280, #5004, #11284; valkey #3926',
    expectedProperties: [CONFIGURATION_SAFETY],
    needs: ['membership', 'partition', 'delay'],
    rules: { configurationInForce: (state) => correctRaftRules.configurationAsOf(state, state.commitIndex) },
  }),
  raftBug({
    id: 'M7',
    summary: 'a node remembers only one earlier configuration, so a truncation rolls back too far',
    source: 'ScyllaDB PR #30936',
    expectedProperties: [CONFIGURATION_SAFETY],
    needs: ['membership', 'partition'],
    rules: {
      recordConfiguration(state, index, configuration) {
        state.configurations = [state.configurations[0]!, { index, configuration }];
      },
    },
  }),
  raftBug({
    id: 'M8',
    summary: 'a node keeps using a configuration whose entry was truncated',
    source: 'a textbook mutation of dissertation 4.1; CCF (LogConfigurationConsistentInv)',
    expectedProperties: [CONFIGURATION_SAFETY],
    needs: ['membership', 'partition'],
    rules: { rollBackConfigurations() {} },
  }),
  raftBug({
    id: 'M9',
    summary: 'a node refuses to vote because it does not yet know that it is a voter',
    source: 'etcd #10998',
    expectedProperties: ['raft/grants-vote', VOTES_REFUSED_FOR_CAUSE],
    needs: ['membership', 'crash'],
    rules: {
      hasFreeVote: (state, candidate) =>
        isVoter(state.configuration, state.self) && correctRaftRules.hasFreeVote(state, candidate),
    },
  }),
  raftBug({
    id: 'M11',
    summary: 'a leader repeatedly appends the entry that ends a joint configuration',
    source: 'etcd raft bd3c759',
    expectedProperties: [CONFIGURATION_SAFETY],
    needs: ['membership'],
    rules: {
      // Uses the committed configuration, which stays joint until the next one is committed.
      configurationAfterJoint(state) {
        const { configuration } = correctRaftRules.configurationAsOf(state, state.commitIndex);
        return configuration.autoLeave ? leaveJoint(configuration).configuration : null;
      },
    },
  }),
  raftBug({
    id: 'M12',
    summary: 'a leader leaves a joint configuration before it is committed',
    source: 'a textbook mutation of dissertation 4.3',
    expectedProperties: [CONFIGURATION_SAFETY],
    needs: ['membership'],
    rules: {
      configurationAfterJoint: (state) =>
        state.configuration.autoLeave ? leaveJoint(state.configuration).configuration : null,
    },
  }),
  raftBug({
    id: 'M13',
    summary: 'a leader that removes itself steps down before its removal is committed',
    source: 'etcd #10563',
    expectedProperties: [CONFIGURATION_SAFETY, LEADS_WITH_QUORUM],
    needs: ['membership', 'loss'],
    rules: { leaderStepsDown: (state) => !isVoter(state.configuration, state.self) },
  }),
  raftBug({
    id: 'M14',
    summary: 'a leader does not step down when its removal is committed',
    source: 'etcd (StepDownOnRemoval); a textbook mutation of dissertation 4.2.2',
    expectedProperties: [CONFIGURATION_SAFETY],
    needs: ['membership'],
    rules: { leaderStepsDown: () => false },
  }),
  raftBug({
    id: 'M15',
    summary: 'a node that is not a voter starts elections',
    source: 'LogCabin #56, #205, hashicorp #524',
    expectedProperties: [CONFIGURATION_SAFETY],
    needs: ['membership', 'partition'],
    rules: { mayStartElection: () => true },
  }),
  raftBug({
    id: 'M16',
    summary: 'a leader counts learners (and itself, once removed) toward the commit quorum',
    source: 'a textbook mutation of dissertation 4.2.1 and 4.2.2; TiKV #4045 (learners)',
    expectedProperties: ['raft/committed-on-quorum', COMMITS_WHAT_QUORUM_HOLDS],
    needs: ['membership'],
    rules: {
      quorumMatchIndex(state) {
        const nodes = membersOf(state.configuration);
        if (!nodes.includes(state.self)) nodes.push(state.self);
        return majorityIndex(nodes, state.matchIndex);
      },
    },
  }),
  raftBug({
    id: 'M17',
    summary: 'a node that lost its disk rejoins after it is removed and re-added under its old name',
    source: 'Vanlightly',
    expectedProperties: [LOST_DISK_STAYS_OUT],
    needs: ['membership', 'crash', 'disk'],
    wrap: changesReceived((message, state) => {
      // The membership epoch is above 0 if this leader added the node.
      if (message.type === 'append-entries' && message.memberSession > 0) state.isRetired = false;
      return message;
    }),
  }),
  raftBug({
    id: 'M19',
    summary: 'a leader that is the only voter in the new configuration commits without a majority of the old voters',
    source: 'openraft 6c0ccaf3',
    expectedProperties: [
      'raft/committed-on-quorum',
      // The wrongly committed entry is the one that leaves the joint configuration.
      CONFIGURATION_SAFETY,
    ],
    needs: ['membership'],
    rules: {
      quorumMatchIndex(state) {
        const { voters } = state.configuration;
        return voters.length === 1 ? state.matchIndex[voters[0]!]! : jointIndex(state.configuration, state.matchIndex);
      },
    },
  }),
  raftBug({
    id: 'M20',
    summary: 'in a joint configuration, a candidate wins without a majority of the old voters',
    source: 'a textbook mutation of dissertation 4.3',
    expectedProperties: ['raft/elected-by-quorum', 'raft/election-safety', PRE_ELECTED],
    needs: ['membership'],
    rules: { isElected: (state) => hasMajority(state.configuration.voters, state.votes) },
  }),
  raftBug({
    id: 'M21',
    summary: 'a new leader does not leave a joint configuration that an earlier leader appended',
    source: 'etcd raft #80 and #81, CockroachDB #107059',
    expectedProperties: [JOINT_LEFT, RECONFIGURATION_COMPLETES],
    needs: ['membership', 'transfer'],
    rules: {
      configurationAfterJoint: (state) =>
        termAt(state, state.configurationIndex) === state.currentTerm
          ? correctRaftRules.configurationAfterJoint(state)
          : null,
    },
  }),
  raftBug({
    id: 'M22',
    summary: 'a leader never leaves a joint configuration',
    source: 'a textbook mutation of dissertation 4.3',
    expectedProperties: [JOINT_LEFT, RECONFIGURATION_COMPLETES],
    needs: ['membership'],
    rules: { configurationAfterJoint: () => null },
  }),
  raftBug({
    id: 'M24',
    summary: 'a leader changes the configuration once an entry from its term is appended, rather than committed',
    source: 'a textbook mutation of Ongaro, raft-dev, 10 July 2015',
    expectedProperties: [CONFIGURATION_SAFETY],
    needs: ['membership', 'partition', 'delay'],
    rules: { hasCommittedInTerm: (state) => termAt(state, lastLogIndex(state)) === state.currentTerm },
  }),
  raftBug({
    id: 'M26',
    summary: 'a node becomes a voter before it has caught up',
    source: 'a textbook mutation of dissertation 4.2.1',
    expectedProperties: [NEW_VOTER_CAUGHT_UP],
    needs: ['membership'],
    rules: { isCaughtUp: () => true },
  }),
  raftBug({
    id: 'M28',
    summary: 'after truncating a configuration entry, a node reverts all the way to the configuration in its snapshot',
    source: 'a variant of M8',
    expectedProperties: [CONFIGURATION_SAFETY],
    needs: ['membership', 'partition'],
    rules: {
      rollBackConfigurations(state) {
        state.configurations.length = 1;
      },
    },
  }),
  raftBug({
    id: 'M30',
    summary: 'a leader that is being removed steps down before it has left the joint configuration',
    source: 'a variant of M13',
    // Only shows up if auto-leave is off.
    expectedProperties: [LEADS_WITH_QUORUM],
    needs: ['membership'],
    rules: {
      leaderStepsDown: (state) =>
        !state.configuration.voters.includes(state.self) && state.configurationIndex <= state.commitIndex,
    },
  }),
  raftBug({
    id: 'M32',
    summary: 'a leader leaves a joint configuration automatically, although the operator chose to end it manually',
    source: 'a textbook mutation of `auto_leave` in etcd',
    expectedProperties: [CONFIGURATION_SAFETY],
    needs: ['membership'],
    rules: {
      configurationAfterJoint(state) {
        const { configuration } = state;
        if (configuration.outgoing.length === 0 || state.configurationIndex > state.commitIndex) return null;
        return leaveJoint(configuration).configuration;
      },
    },
  }),
  raftBug({
    id: 'M34',
    summary: 'voters that should become learners are removed when a joint configuration ends',
    source: 'a textbook mutation of `learners_next` in etcd',
    expectedProperties: [CONFIGURATION_SAFETY],
    needs: ['membership'],
    rules: {
      configurationAfterJoint(state) {
        const next = correctRaftRules.configurationAfterJoint(state);
        if (next === null) return null;
        return { ...next, learners: next.learners.filter((node) => !state.configuration.learnersNext.includes(node)) };
      },
    },
  }),
  raftBug({
    id: 'M36',
    summary: 'a leader that has committed a membership change refuses the next one until it commits another entry',
    source: 'a textbook mutation of dissertation 4.1: off-by-one comparison',
    expectedProperties: [CHANGES_REFUSED_FOR_CAUSE],
    needs: ['membership'],
    rules: { isChangeInProgress: (state) => state.configurationIndex >= state.commitIndex },
  }),
  raftBug({
    id: 'M38',
    summary: 'a leader applies a change to a later configuration than the operator specified',
    source: 'a textbook mutation: no compare-and-set',
    expectedProperties: [CHANGES_FROM_BASIS],
    needs: ['membership'],
    rules: { isBasisCurrent: () => true },
  }),
  raftBug({
    id: 'M40',
    summary: 'a leader commits a membership change from an earlier term, but never tells the operator who asked for it',
    source: 'a variant of X22 for operators',
    expectedProperties: [CHANGES_TOLD],
    needs: ['membership'],
    rules: {
      repliesToOperator: (state, entry) =>
        state.role === 'leader' && entry.session !== NOBODY && entry.term === state.currentTerm,
    },
  }),
];
