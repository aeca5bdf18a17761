/** Known bugs in how leaders commit entries and how nodes apply them. */
import { correctRaftRules, lastLogIndex, termAt } from '@barksim/barkfs-nodes/raft';
import { COMMITS_WHAT_QUORUM_HOLDS, CONFIGURATION_SAFETY, PROGRESS } from '../properties/property-names.ts';
import { raftBug, type PlantedRaftBug } from './planted-raft-bug.ts';

export const commitBugs: readonly PlantedRaftBug[] = [
  raftBug({
    id: 'R1',
    summary: 'a leader commits entries from earlier terms by counting replicas (figure 8)',
    source: 'LogCabin #44, PySyncObj #169, CCF',
    expectedProperties: [
      'raft/commits-own-term',
      // The bug can commit a joint configuration, which the leader then leaves in the same event.
      CONFIGURATION_SAFETY,
    ],
    needs: ['partition', 'crash'],
    rules: { mayCommit: (state, index) => index > state.commitIndex },
  }),
  raftBug({
    id: 'R3',
    summary: 'a leader commits up to the most frequent match index',
    source: 'akka-raft #42',
    expectedProperties: ['raft/committed-on-quorum', 'raft/leader-completeness', PROGRESS, COMMITS_WHAT_QUORUM_HOLDS],
    needs: ['delay'],
    rules: {
      quorumMatchIndex(state) {
        let best = 0;
        let bestCount = 0;
        for (const index of state.matchIndex) {
          const count = state.matchIndex.filter((other) => other === index).length;
          if (count < bestCount || (count === bestCount && index < best)) continue;
          best = index;
          bestCount = count;
        }
        return best;
      },
    },
  }),
  raftBug({
    id: 'R23',
    summary: 'a node applies its whole log, committed or not',
    source: 'a textbook mutation of §5.3; Camunda #27852',
    expectedProperties: ['raft/index-order', 'raft/monotone-commit'],
    needs: ['loss', 'disk'],
    rules: { lastApplicable: (state) => lastLogIndex(state) },
  }),
  raftBug({
    id: 'R48',
    summary: 'a leader commits with one replica fewer than a majority',
    source: 'a textbook mutation of §5.3: off-by-one quorum',
    expectedProperties: ['raft/committed-on-quorum'],
    needs: [],
    rules: {
      quorumMatchIndex(state) {
        const matched = state.configuration.voters
          .map((node) => state.matchIndex[node]!)
          .sort((left, right) => right - left);
        return matched[(matched.length >> 1) - 1] ?? 0;
      },
    },
  }),
  raftBug({
    id: 'R50',
    summary: 'a leader commits an entry that only half of the voters have',
    source: 'a textbook mutation of §5.3: off-by-one quorum',
    expectedProperties: ['raft/committed-on-quorum'],
    needs: [],
    rules: {
      quorumMatchIndex(state) {
        const matched = state.configuration.voters
          .map((node) => state.matchIndex[node]!)
          .sort((left, right) => left - right);
        return matched[matched.length >> 1] ?? 0;
      },
    },
  }),
  raftBug({
    id: 'R52',
    summary: 'a leader commits entries from the previous term by counting replicas',
    source: 'a textbook mutation of §5.4.2',
    expectedProperties: ['raft/commits-own-term'],
    needs: ['partition', 'crash'],
    rules: { mayCommit: (state, index) => index > state.commitIndex && termAt(state, index) >= state.currentTerm - 1 },
  }),
  raftBug({
    id: 'R58',
    summary: 'a leader commits nothing until a quorum has caught up with its latest entry',
    source: 'a textbook mutation of §5.3',
    expectedProperties: [COMMITS_WHAT_QUORUM_HOLDS],
    needs: ['delay'],
    rules: { mayCommit: (state, index) => correctRaftRules.mayCommit(state, index) && index === lastLogIndex(state) },
  }),
];
