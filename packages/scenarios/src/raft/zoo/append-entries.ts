/** Known bugs in followers: the consistency check, conflicting entries and acks. */
import { correctRaftRules, lastLogIndex } from '@barksim/barkfs-nodes/raft';
import { changesSent, withHost } from '../../wrappers.ts';
import {
  BOUNDED_RESENDS,
  COMMITS_AS_TOLD,
  CONFIGURATION_SAFETY,
  CORE_CONVERGES,
  NO_LIVELOCK,
  PROGRESS,
  TRANSFER_TARGET_CAUGHT_UP,
  TRUNCATED_ON_DISK,
} from '../properties/property-names.ts';
import { raftBug, type PlantedRaftBug } from './planted-raft-bug.ts';

export const appendEntriesBugs: readonly PlantedRaftBug[] = [
  raftBug({
    id: 'R0',
    summary: 'a follower appends entries without the consistency check',
    source: 'a textbook mutation of §5.3',
    expectedProperties: [
      'raft/log-matching',
      'raft/durable-ack',
      'raft/index-order',
      'raft/log-terms-ordered',
      'raft/state-machine-safety',
      'raft/monotone-commit',
    ],
    needs: ['partition'],
    rules: { previousEntryMatches: () => true },
  }),
  raftBug({
    id: 'R2',
    summary: 'the consistency check compares indexes, but not terms',
    source: 'a textbook mutation of §5.3',
    expectedProperties: ['raft/durable-ack', 'raft/log-matching', 'raft/state-machine-safety', CONFIGURATION_SAFETY],
    needs: ['partition', 'crash'],
    rules: { previousEntryMatches: (state, prevLogIndex) => prevLogIndex <= lastLogIndex(state) },
  }),
  raftBug({
    id: 'R5',
    summary: 'a follower truncates its log after prevLogIndex, even if the entries match',
    source: 'RaftOS #26, akka-raft #66, openraft 9540c904, CCF #5991',
    expectedProperties: [
      'raft/committed-entries-stay',
      'raft/durable-ack',
      'raft/committed-on-quorum',
      'raft/leader-completeness',
      // A heartbeat truncates the log in memory only. The entries stay on the disk.
      TRUNCATED_ON_DISK,
      'raft/log-matching',
      TRANSFER_TARGET_CAUGHT_UP,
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
    expectedProperties: ['raft/durable-ack', 'raft/log-matching', CONFIGURATION_SAFETY, 'raft/state-machine-safety'],
    needs: ['partition', 'crash'],
    rules: { firstConflict: () => 0 },
  }),
  raftBug({
    id: 'R7',
    summary: 'a follower with a compacted log truncates it when prevLogIndex is 0',
    source: 'WRaft #118.1',
    expectedProperties: ['raft/committed-entries-stay', 'raft/durable-ack', 'raft/log-matching'],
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
    summary: 'a follower keeps the first conflicting entry and only truncates the entries after it',
    source: 'a textbook mutation of §5.3: off-by-one index',
    expectedProperties: [
      'raft/durable-ack',
      'raft/log-matching',
      'raft/log-terms-ordered',
      CONFIGURATION_SAFETY,
      'raft/state-machine-safety',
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
    // Only shows up if two leaders send their first entries at about the same time.
    expectedProperties: ['raft/log-matching', 'raft/durable-ack', 'raft/log-terms-ordered', 'raft/index-order'],
    needs: ['delay'],
    rules: {
      previousEntryMatches: (state, prevLogIndex, prevLogTerm) =>
        prevLogIndex === 1 || correctRaftRules.previousEntryMatches(state, prevLogIndex, prevLogTerm),
    },
  }),
  raftBug({
    id: 'R10',
    summary: 'a follower appends an entry a second time',
    source: 'a textbook mutation of §5.3: off-by-one index',
    expectedProperties: ['raft/log-matching', 'raft/entries-from-leader', 'raft/durable-ack', CONFIGURATION_SAFETY],
    needs: ['duplication'],
    rules: { entriesHeld: (state, prevLogIndex) => Math.max(0, lastLogIndex(state) - prevLogIndex - 1) },
  }),
  raftBug({
    id: 'R11',
    summary: 'a follower acknowledges its whole log instead of only the part known to match the leader',
    source: "CCF #6001 and #6016; Students' Guide to Raft",
    expectedProperties: [
      'raft/durable-ack',
      'raft/state-machine-safety',
      'raft/match-index',
      'raft/committed-on-quorum',
    ],
    needs: ['partition'],
    wrap: changesSent((message, state) =>
      message.type === 'append-reply' && message.success ? { ...message, matchIndex: lastLogIndex(state) } : message,
    ),
  }),
  raftBug({
    id: 'R12',
    summary: 'a follower skips the first new entry',
    source: 'a textbook mutation of §5.3: off-by-one index',
    expectedProperties: [
      'raft/durable-ack',
      'raft/log-matching',
      // The follower commits an entry beyond the end of its log.
      'raft/index-order',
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
    summary: 'a follower acknowledges one more entry than it received',
    source: 'a textbook mutation of §5.3: off-by-one index',
    expectedProperties: ['raft/durable-ack'],
    needs: [],
    wrap: changesSent((message) =>
      message.type === 'append-reply' && message.success ? { ...message, matchIndex: message.matchIndex + 1 } : message,
    ),
  }),
  raftBug({
    id: 'R20',
    summary: 'a follower commits entries as soon as it receives them',
    source: 'a textbook mutation of §5.3',
    expectedProperties: ['raft/commit-follows-leader', 'raft/state-machine-safety'],
    needs: [],
    rules: {
      followerCommitIndex: (state, _leaderCommit, lastNewIndex) => Math.max(state.commitIndex, lastNewIndex),
    },
  }),
  raftBug({
    id: 'R21',
    summary: "a follower commits entries that may differ from its leader's",
    source: 'etcd #16220 and #3519, CockroachDB #122100',
    expectedProperties: ['raft/state-machine-safety', 'raft/committed-entries-stay'],
    needs: ['crash', 'disk', 'partition'],
    rules: {
      // Caps the commit index at the end of the log instead of at the last entry that the message covers.
      followerCommitIndex: (state, leaderCommit) =>
        Math.max(state.commitIndex, Math.min(leaderCommit, lastLogIndex(state))),
    },
  }),
  raftBug({
    id: 'R25',
    summary: 'a follower accepts entries and snapshots from earlier terms',
    source: 'a textbook mutation of §5.1',
    expectedProperties: [
      'raft/follows-leader',
      'raft/leader-append-only',
      'raft/committed-entries-stay',
      'raft/role-transitions',
      'raft/log-matching',
      'raft/log-terms-ordered',
      'raft/durable-ack',
      'raft/state-machine-safety',
      'raft/commits-own-term',
    ],
    needs: ['delay', 'partition'],
    rules: { isStaleLeader: () => false },
  }),
  raftBug({
    id: 'R31',
    summary: 'a follower does not acknowledge entries that it already has',
    source: 'KUDU-1469, Yugabyte #32876',
    // Only shows up after an ack is lost.
    expectedProperties: ['raft/recovery', PROGRESS, NO_LIVELOCK, CORE_CONVERGES, COMMITS_AS_TOLD, BOUNDED_RESENDS],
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
