/** Known bugs in snapshots and log compaction. */
import { correctRaftRules, lastLogIndex } from '@barksim/barkfs-nodes/raft';
import { afterBoot, changesSent } from '../../wrappers.ts';
import {
  BOUNDED_GROWTH,
  CONFIGURATION_SAFETY,
  CORE_CONVERGES,
  EXACTLY_ONCE,
  LEADER_HEARD_BY_ALL,
  NO_LIVELOCK,
  PROGRESS,
  SNAPSHOT_MODE_ENDS,
  SNAPSHOT_SOUND,
  STORES_AGREE,
  TRANSFER_FOLLOWS_ANSWERS,
} from '../properties/property-names.ts';
import { afterInstall, raftBug, type PlantedRaftBug } from './planted-raft-bug.ts';

export const snapshotBugs: readonly PlantedRaftBug[] = [
  raftBug({
    id: 'N1',
    summary: 'a follower installs a snapshot that is older than its own state',
    source: 'openraft #531 and #543',
    expectedProperties: ['raft/monotone-commit', SNAPSHOT_SOUND, 'raft/committed-entries-stay', 'raft/durable-ack'],
    needs: ['snapshots', 'reordering', 'duplication'],
    rules: { isSnapshotNewer: () => true },
  }),
  raftBug({
    id: 'N3',
    summary: 'a follower that installs a snapshot keeps conflicting entries after it',
    source: 'openraft 674e78aa',
    // Only shows up if the follower has many entries from an earlier leader.
    expectedProperties: [
      NO_LIVELOCK,
      CORE_CONVERGES,
      PROGRESS,
      'raft/log-matching',
      'raft/committed-entries-stay',
      'raft/log-terms-ordered',
      'raft/durable-ack',
      'raft/match-index',
      'raft/leader-completeness',
      'raft/state-machine-safety',
    ],
    needs: ['snapshots', 'crash'],
    rules: {
      // Does not compare the term of the last entry (figure 13, rule 6).
      keepsEntriesAfter: (state, snapshot) =>
        snapshot.lastIndex > state.baseIndex && snapshot.lastIndex <= lastLogIndex(state),
    },
  }),
  raftBug({
    id: 'N5',
    summary: 'a snapshot contains a configuration that is newer than its last entry',
    source: 'canonical/raft #250, #354',
    expectedProperties: [CONFIGURATION_SAFETY],
    needs: ['snapshots', 'membership'],
    rules: { configurationAsOf: (state) => state.configurations[state.configurations.length - 1]! },
  }),
  raftBug({
    id: 'N7',
    summary: 'a snapshot does not contain the client sessions',
    source: 'a textbook mutation of dissertation 6.3; openraft #2096',
    expectedProperties: [SNAPSHOT_SOUND, EXACTLY_ONCE],
    needs: ['snapshots', 'retries'],
    rules: { sessionsForSnapshot: () => [] },
  }),
  raftBug({
    id: 'N9',
    summary: 'a follower that installs a snapshot keeps client sessions that are no longer open in the snapshot',
    source: 'RaftKeeper #100',
    // Only shows up if a session expires while the follower is lagging.
    expectedProperties: [STORES_AGREE, SNAPSHOT_SOUND, EXACTLY_ONCE],
    needs: ['sessions', 'snapshots', 'crash'],
    wrap: afterInstall((state, _snapshot, { open }) => {
      const installed = state.expiry.open;
      const kept = open.filter(({ client }) => installed.every((other) => other.client !== client));
      state.expiry.open = [...kept, ...installed];
    }),
  }),
  raftBug({
    id: 'N11',
    summary: 'a follower combines chunks from different snapshots',
    source: 'openraft 2eccb9e1, Camunda #19862',
    expectedProperties: [
      SNAPSHOT_SOUND,
      'node/no-exception',
      'raft/index-order',
      'raft/monotone-commit',
      'raft/durable-ack',
    ],
    needs: ['snapshots', 'reordering', 'duplication'],
    rules: { continuesTransfer: (incoming, chunk) => chunk.offset === incoming.text.length },
  }),
  raftBug({
    id: 'N12',
    summary: 'a follower that installs a snapshot discards its whole log, even the entries after the snapshot',
    source: 'a textbook mutation of figure 13, rule 6',
    expectedProperties: ['raft/committed-entries-stay', 'raft/durable-ack'],
    needs: ['snapshots', 'delay'],
    rules: { keepsEntriesAfter: () => false },
  }),
  raftBug({
    id: 'N13',
    summary: 'a leader never sends a snapshot to a follower with match index 0',
    source: 'openraft #1828',
    // Only shows up if the follower is lagging during an election.
    expectedProperties: ['raft/recovery', PROGRESS, NO_LIVELOCK, CORE_CONVERGES, LEADER_HEARD_BY_ALL],
    needs: ['snapshots', 'crash'],
    wrap: changesSent((message, state, to) => {
      const isSnapshot = message.type === 'install-snapshot' || message.type === 'install-snapshot-chunk';
      return isSnapshot && state.matchIndex[to] === 0 ? undefined : message;
    }),
  }),
  raftBug({
    id: 'N14',
    summary: 'no snapshot is ever taken',
    source: 'a textbook mutation of §7',
    expectedProperties: [BOUNDED_GROWTH],
    needs: [],
    rules: { isSnapshotDue: () => false },
  }),
  raftBug({
    id: 'N15',
    summary: 'a node compacts applied entries that no snapshot covers',
    source: 'etcd raft #108, etcd #18459',
    expectedProperties: ['raft/index-order'],
    needs: ['snapshots', 'crash'],
    rules: {
      compactionIndex: (state, appliedBefore) =>
        Math.min(state.lastApplied - state.options.trailingEntries, appliedBefore),
    },
  }),
  raftBug({
    id: 'N16',
    summary: 'a node compacts one more entry than the snapshot covers',
    source: 'a textbook mutation of §7: off-by-one index',
    expectedProperties: ['raft/index-order'],
    needs: ['snapshots'],
    rules: { compactionIndex: (state, appliedBefore) => Math.min(state.snapshotIndex + 1, appliedBefore) },
  }),
  raftBug({
    id: 'N17',
    summary: 'a restarted node has commit index 0, although it has a snapshot',
    source: 'jraft #1092',
    expectedProperties: ['raft/index-order', 'raft/monotone-commit'],
    needs: ['snapshots', 'crash'],
    wrap: afterBoot((state) => {
      state.commitIndex = 0;
    }),
  }),
  raftBug({
    id: 'N18',
    summary: 'a leader does not restart a snapshot transfer when the follower has lost the first chunks',
    source: 'a textbook mutation of dissertation 5.1',
    expectedProperties: [TRANSFER_FOLLOWS_ANSWERS, 'raft/recovery', PROGRESS, CORE_CONVERGES],
    needs: ['snapshots', 'crash'],
    rules: {
      movesTransfer: (outgoing, reply) =>
        correctRaftRules.movesTransfer(outgoing, reply) && reply.nextOffset > outgoing.offset,
    },
  }),
  raftBug({
    id: 'N20',
    summary: 'a leader keeps sending snapshots to a follower that has installed one',
    source: 'a textbook mutation of §7',
    expectedProperties: [SNAPSHOT_MODE_ENDS],
    needs: ['snapshots'],
    rules: {
      matchIndexAfter: (state, peer, acknowledged) =>
        state.mode[peer] === 'snapshot'
          ? state.matchIndex[peer]!
          : correctRaftRules.matchIndexAfter(state, peer, acknowledged),
    },
  }),
];
