/** Known bugs in followers: the consistency check, conflicting entries and acks. */
import { correctRaftRules, lastLogIndex } from '@barksim/barkfs-nodes/raft';
import {
  ACKNOWLEDGED_ENTRIES_STAY,
  CATCH_UP,
  COMMITS_AS_TOLD,
  COMMITS_OWN_TERM,
  COMMITTED_ENTRIES_STAY,
  COMMITTED_ON_DURABLE_QUORUM,
  COMMIT_FOLLOWS_LEADER,
  CONFIGURATION_SAFETY,
  CORE_CONVERGES,
  DURABLE_BEFORE_SEND,
  LEADER_APPEND_ONLY,
  LEADER_COMPLETENESS,
  LEADER_LOG_LONGEST,
  LOG_MATCHING,
  LOG_TERMS_ORDERED,
  MATCH_INDEX_TRUE,
  MESSAGE_TERMS,
  MONOTONE_COMMIT,
  NO_LIVELOCK,
  PROGRESS,
  ROLE_TRANSITIONS,
  STATE_MACHINE_SAFETY,
  STATE_ORDER,
} from '../properties/property-names.ts';
import { raftBug, type PlantedRaftBug } from './planted-raft-bug.ts';
import { changesSent, withHost } from './wrappers.ts';

export const appendEntriesBugs: readonly PlantedRaftBug[] = [
  raftBug({
    id: 'R0',
    summary: 'a follower appends entries without the consistency check',
    source: 'a textbook mutation of §5.3',
    expectedProperties: [
      LOG_MATCHING,
      DURABLE_BEFORE_SEND,
      STATE_ORDER,
      LOG_TERMS_ORDERED,
      STATE_MACHINE_SAFETY,
      MONOTONE_COMMIT,
    ],
    needs: ['partition'],
    rules: { previousEntryMatches: () => true },
  }),
  raftBug({
    id: 'R2',
    summary: 'the consistency check compares indexes, but not terms',
    source: 'a textbook mutation of §5.3',
    expectedProperties: [DURABLE_BEFORE_SEND, LOG_MATCHING, STATE_MACHINE_SAFETY, CONFIGURATION_SAFETY],
    needs: ['partition', 'crash'],
    rules: { previousEntryMatches: (state, prevLogIndex) => prevLogIndex <= lastLogIndex(state) },
  }),
  raftBug({
    id: 'R5',
    summary: 'a follower truncates its log after prevLogIndex, even if the entries match',
    source: 'RaftOS #26, akka-raft #66, openraft 9540c904, CCF #5991',
    expectedProperties: [
      COMMITTED_ENTRIES_STAY,
      ACKNOWLEDGED_ENTRIES_STAY,
      COMMITTED_ON_DURABLE_QUORUM,
      DURABLE_BEFORE_SEND,
      LEADER_COMPLETENESS,
      // A heartbeat truncates the log in memory only. The entries stay on the disk.
      LOG_MATCHING,
    ],
    needs: ['reordering', 'duplication', 'delay'],
    rules: {
      firstConflict(state, prevLogIndex, _entries) {
        const first = Math.max(prevLogIndex, state.baseIndex) + 1;
        return first <= lastLogIndex(state) ? first : 0;
      },
    },
  }),
  raftBug({
    id: 'R6',
    summary: "a follower keeps entries that conflict with the leader's",
    source: 'a textbook mutation of §5.3',
    expectedProperties: [DURABLE_BEFORE_SEND, LOG_MATCHING, CONFIGURATION_SAFETY, STATE_MACHINE_SAFETY],
    needs: ['partition', 'crash'],
    rules: { firstConflict: () => 0 },
  }),
  raftBug({
    id: 'R7',
    summary: 'a follower with a compacted log truncates it when prevLogIndex is 0',
    source: 'WRaft #118.1',
    expectedProperties: [COMMITTED_ENTRIES_STAY, ACKNOWLEDGED_ENTRIES_STAY, DURABLE_BEFORE_SEND, LOG_MATCHING],
    needs: ['snapshots', 'reordering'],
    rules: {
      firstConflict(state, prevLogIndex, entries) {
        const isReset = prevLogIndex === 0 && state.baseIndex > 0 && state.log.length > 0;
        return isReset ? state.baseIndex + 1 : correctRaftRules.firstConflict(state, prevLogIndex, entries);
      },
    },
  }),
  raftBug({
    id: 'R8',
    summary: 'a follower keeps the first conflicting entry, and truncates its log after it',
    source: 'a textbook mutation of §5.3: an index off by one',
    expectedProperties: [
      DURABLE_BEFORE_SEND,
      LOG_MATCHING,
      LOG_TERMS_ORDERED,
      CONFIGURATION_SAFETY,
      STATE_MACHINE_SAFETY,
    ],
    needs: ['partition', 'crash'],
    rules: {
      firstConflict(state, prevLogIndex, entries) {
        const conflict = correctRaftRules.firstConflict(state, prevLogIndex, entries);
        return conflict === 0 || conflict === lastLogIndex(state) ? 0 : conflict + 1;
      },
    },
  }),
  raftBug({
    id: 'R9',
    summary: 'the consistency check skips the first entry of the log',
    source: 'akka-raft #58',
    // Two leaders must send their first entries at about the same time.
    expectedProperties: [LOG_MATCHING, DURABLE_BEFORE_SEND, LOG_TERMS_ORDERED, STATE_ORDER],
    needs: ['delay'],
    rules: {
      previousEntryMatches: (state, prevLogIndex, prevLogTerm) =>
        prevLogIndex === 1 || correctRaftRules.previousEntryMatches(state, prevLogIndex, prevLogTerm),
    },
  }),
  raftBug({
    id: 'R10',
    summary: 'a follower appends an entry a second time',
    source: 'a textbook mutation of §5.3: an index off by one',
    expectedProperties: [LOG_MATCHING, LEADER_LOG_LONGEST, DURABLE_BEFORE_SEND, CONFIGURATION_SAFETY],
    needs: ['duplication'],
    rules: { entriesHeld: (state, prevLogIndex) => Math.max(0, lastLogIndex(state) - prevLogIndex - 1) },
  }),
  raftBug({
    id: 'R11',
    summary: 'a follower acknowledges its whole log instead of the entries that match the message',
    source: "CCF #6001 and #6016; Students' Guide to Raft",
    expectedProperties: [DURABLE_BEFORE_SEND, STATE_MACHINE_SAFETY, MATCH_INDEX_TRUE, COMMITTED_ON_DURABLE_QUORUM],
    needs: ['partition'],
    wrap: changesSent((message, state) =>
      message.type === 'append-reply' && message.success ? { ...message, matchIndex: lastLogIndex(state) } : message,
    ),
  }),
  raftBug({
    id: 'R12',
    summary: 'a follower skips the first new entry',
    source: 'a textbook mutation of §5.3: an index off by one',
    expectedProperties: [
      DURABLE_BEFORE_SEND,
      LOG_MATCHING,
      // The follower commits an entry beyond the end of its log.
      STATE_ORDER,
    ],
    needs: ['duplication'],
    rules: {
      entriesHeld(state, prevLogIndex) {
        const held = Math.max(0, lastLogIndex(state) - prevLogIndex);
        return held === 0 ? 0 : held + 1;
      },
    },
  }),
  raftBug({
    id: 'R14',
    summary: 'a follower acknowledges one entry more than it received',
    source: 'a textbook mutation of §5.3: an index off by one',
    expectedProperties: [DURABLE_BEFORE_SEND],
    needs: [],
    wrap: changesSent((message) =>
      message.type === 'append-reply' && message.success ? { ...message, matchIndex: message.matchIndex + 1 } : message,
    ),
  }),
  raftBug({
    id: 'R20',
    summary: 'a follower commits entries as soon as it receives them',
    source: 'a textbook mutation of §5.3',
    expectedProperties: [COMMIT_FOLLOWS_LEADER, STATE_MACHINE_SAFETY],
    needs: [],
    rules: {
      followerCommitIndex: (state, _leaderCommit, lastNewIndex) => Math.max(state.commitIndex, lastNewIndex),
    },
  }),
  raftBug({
    id: 'R21',
    summary: "a follower commits entries that may differ from its leader's",
    source: 'etcd #16220 and #3519, CockroachDB #122100',
    expectedProperties: [STATE_MACHINE_SAFETY, COMMITTED_ENTRIES_STAY],
    needs: ['crash', 'disk', 'partition'],
    rules: {
      // The bound is the end of the log. It should be the last entry that the message covers.
      followerCommitIndex: (state, leaderCommit) =>
        Math.max(state.commitIndex, Math.min(leaderCommit, lastLogIndex(state))),
    },
  }),
  raftBug({
    id: 'R25',
    summary: 'a follower accepts entries and snapshots of earlier terms',
    source: 'a textbook mutation of §5.1',
    expectedProperties: [
      MESSAGE_TERMS,
      LEADER_APPEND_ONLY,
      COMMITTED_ENTRIES_STAY,
      ROLE_TRANSITIONS,
      LOG_MATCHING,
      LOG_TERMS_ORDERED,
      ACKNOWLEDGED_ENTRIES_STAY,
      STATE_MACHINE_SAFETY,
      DURABLE_BEFORE_SEND,
      COMMITS_OWN_TERM,
    ],
    needs: ['delay', 'partition'],
    rules: { isStaleLeader: () => false },
  }),
  raftBug({
    id: 'R31',
    summary: 'a follower does not acknowledge entries that it already has',
    source: 'KUDU-1469, Yugabyte #32876',
    // An ack must be lost first.
    expectedProperties: [CATCH_UP, PROGRESS, NO_LIVELOCK, CORE_CONVERGES, COMMITS_AS_TOLD],
    needs: ['partition'],
    wrap: withHost((host, state) => {
      const lastIndex = lastLogIndex(state);
      return {
        sendWhenDurable(to, message) {
          const hasNoNews = message.type === 'append-reply' && message.success && lastLogIndex(state) === lastIndex;
          host.sendWhenDurable(to, hasNoNews ? { ...message, matchIndex: message.prevLogIndex } : message);
        },
      };
    }),
  }),
  raftBug({
    id: 'R56',
    summary: 'a follower does not commit the last entry of a message',
    source: 'a textbook mutation of §5.3',
    expectedProperties: [COMMITS_AS_TOLD],
    needs: ['delay'],
    rules: {
      followerCommitIndex: (state, leaderCommit, lastNewIndex) =>
        Math.max(state.commitIndex, Math.min(leaderCommit, lastNewIndex - 1)),
    },
  }),
];
