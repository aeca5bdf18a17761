/** Known bugs in what a node persists, and in how it recovers from disk failures. */
import { DiskError, wrapHost } from '@barksim/authoring/protocols';
import { correctRaftRules, NOBODY, type LogEntry } from '@barksim/barkfs-nodes/raft';
import { override } from '../../override.ts';
import { afterBoot, sendsEarly, withHost } from '../../wrappers.ts';
import {
  ACKNOWLEDGED_NOT_REFUSED,
  COMPACTS_WHAT_IS_COVERED,
  CONFIGURATION_SAFETY,
  CORE_CONVERGES,
  LEADER_ELECTED,
  LOST_DISK_STAYS_OUT,
  MEMBERS_REJOIN,
  NO_LIVELOCK,
  PRE_VOTE_TERM_DURABLE,
  PROGRESS,
  REPAIRS_END,
  SNAPSHOT_SOUND,
  TRUNCATED_ON_DISK,
} from '../properties/property-names.ts';
import { raftBug, type PlantedRaftBug } from './planted-raft-bug.ts';

export const durabilityBugs: readonly PlantedRaftBug[] = [
  raftBug({
    id: 'F1',
    summary: 'a follower acknowledges entries before they are durable',
    source: 'NATS 2.12.1 (Jepsen): 14% of acknowledged messages lost',
    expectedProperties: ['raft/durable-term', 'raft/durable-ack', 'raft/committed-on-quorum'],
    needs: ['crash', 'disk'],
    wrap: sendsEarly('append-reply'),
  }),
  raftBug({
    id: 'F2',
    summary: 'a candidate requests votes before its term is durable',
    source: 'a textbook mutation of figure 2',
    expectedProperties: ['raft/durable-term'],
    needs: ['crash', 'disk'],
    wrap: sendsEarly('request-vote'),
  }),
  raftBug({
    id: 'F3',
    summary: 'a leader counts its own entries toward a quorum before they are durable',
    source: 'etcd #10508',
    // Only shows up if the disk is slower than the network.
    expectedProperties: ['raft/committed-on-quorum', 'raft/match-index'],
    needs: ['crash', 'disk'],
    wrap: withHost((host) => ({
      whenDurable(timer) {
        if (timer.type === 'log-durable') host.after(0, timer);
        else host.whenDurable(timer);
      },
    })),
  }),
  raftBug({
    id: 'F5',
    summary: 'truncated entries reappear when the log is replayed',
    source: 'etcd #22442',
    expectedProperties: [
      'raft/log-terms-ordered',
      'raft/log-matching',
      TRUNCATED_ON_DISK,
      'raft/committed-entries-stay',
    ],
    needs: ['crash', 'snapshots', 'partition'],
    rules: {
      // Overwrites one record but keeps the records after it.
      storeEntry(log, index, entry) {
        const kept: LogEntry[] = [];
        for (let old = index + 1; old <= log.lastIndex; old += 1) kept.push(log.get(old));
        correctRaftRules.storeEntry(log, index, entry);
        for (const old of kept) log.append(old);
      },
    },
  }),
  raftBug({
    id: 'F6',
    summary: 'a pre-vote is sent before its term is durable',
    source: 'a textbook mutation of figure 2',
    expectedProperties: [PRE_VOTE_TERM_DURABLE, 'raft/durable-term'],
    needs: ['crash', 'disk'],
    wrap: sendsEarly('pre-vote'),
  }),
  raftBug({
    id: 'F7',
    summary: 'a node with a corrupt record in the middle of its log truncates the log and keeps voting',
    source: 'NATS #7587, rabbitmq/ra #299; PAR, FAST 2018',
    expectedProperties: ['raft/committed-entries-stay', 'raft/durable-ack'],
    needs: ['disk', 'crash'],
    rules: { repairIndexFor: () => 0 },
  }),
  raftBug({
    id: 'F8',
    summary: 'a follower replies to a ReadIndex heartbeat before its term is durable',
    source: 'a textbook mutation of figure 2',
    expectedProperties: ['raft/durable-term'],
    needs: ['crash', 'disk'],
    wrap: sendsEarly('read-round-reply'),
  }),
  raftBug({
    id: 'F9',
    summary: 'a node ignores a failed sync',
    source: 'dragonboat PR #409; fsyncgate, PostgreSQL 2018',
    expectedProperties: [
      'raft/durable-term',
      'raft/durable-vote',
      'raft/durable-ack',
      'raft/committed-on-quorum',
      'raft/match-index',
      'raft/committed-entries-stay',
      // If the page cache drops the lost writes, later entries end up at the wrong index on disk.
      'raft/log-matching',
    ],
    needs: ['disk'],
    wrap: (program) => ({ ...program, onSyncFailed() {} }),
  }),
  raftBug({
    id: 'F10',
    summary: 'a follower acknowledges a snapshot before it is durable',
    source: 'a textbook mutation of figure 2',
    expectedProperties: ['raft/durable-term', 'raft/durable-ack'],
    needs: ['crash', 'disk', 'snapshots'],
    wrap: sendsEarly('snapshot-reply'),
  }),
  raftBug({
    id: 'F11',
    summary: 'a node that lost its disk restarts under its old name and votes',
    source: 'Vanlightly; etcd raft #197',
    expectedProperties: ['raft/durable-term', 'raft/monotone-term', 'raft/vote-once', LOST_DISK_STAYS_OUT],
    needs: ['crash', 'disk'],
    rules: { isOwnDisk: () => true },
  }),
  raftBug({
    id: 'F12',
    summary: 'a node does not verify the checksums of its vote and snapshot',
    source: 'a textbook mutation; Bairavasundaram et al., FAST 2008',
    expectedProperties: [
      'raft/durable-term',
      'raft/durable-vote',
      'raft/monotone-term',
      'raft/vote-once',
      SNAPSHOT_SOUND,
      'raft/index-order',
      'raft/committed-entries-stay',
      CONFIGURATION_SAFETY,
      'node/no-exception',
      'raft/later-term-adopted',
    ],
    needs: ['disk', 'crash'],
    rules: { isSealIntact: () => true },
  }),
  raftBug({
    id: 'F13',
    summary: 'a restarted node forgets its term and vote',
    source: 'a textbook mutation of figure 2; modelfuzz-ng',
    expectedProperties: ['raft/durable-term', 'raft/restores-disk', 'raft/monotone-term', 'raft/log-terms-ordered'],
    needs: ['crash'],
    wrap: afterBoot((state) => {
      state.currentTerm = 0;
      state.votedFor = NOBODY;
    }),
  }),
  raftBug({
    id: 'F14',
    summary: 'a restarted node forgets its vote',
    source: 'a textbook mutation of figure 2',
    expectedProperties: ['raft/durable-vote', 'raft/restores-disk', 'raft/vote-once'],
    needs: ['crash'],
    wrap: afterBoot((state) => {
      state.votedFor = NOBODY;
    }),
  }),
  raftBug({
    id: 'F15',
    summary: 'a node compacts its log before the snapshot is durable',
    source: 'RedisRaft #43, tsoracle #426',
    // Data is only lost if the disk reorders writes and then loses power.
    expectedProperties: [
      COMPACTS_WHAT_IS_COVERED,
      'raft/log-matching',
      'raft/committed-entries-stay',
      'raft/index-order',
      SNAPSHOT_SOUND,
      // A configuration entry is compacted in the event that commits it.
      CONFIGURATION_SAFETY,
    ],
    needs: ['crash', 'disk', 'snapshots'],
    rules: { coveringSnapshotIndex: (state) => state.lastApplied },
  }),
  raftBug({
    id: 'F16',
    summary: 'a restarted node treats log records in the page cache as durable',
    source:
      'fsyncgate, PostgreSQL 2018; Rebello et al., Can Applications Recover from fsync Failures?, USENIX ATC 2020',
    expectedProperties: [
      'raft/durable-term',
      'raft/durable-vote',
      'raft/durable-ack',
      'raft/committed-on-quorum',
      'raft/match-index',
      'raft/committed-entries-stay',
    ],
    needs: ['disk'],
    wrap: (program) => ({
      ...program,
      start(host, options) {
        const log: typeof host.disk.log = (name) => override(host.disk.log<any>(name), { rewrite() {} });
        return program.start(wrapHost(host, { disk: override(host.disk, { log }) }), options);
      },
    }),
  }),
  raftBug({
    id: 'F18',
    summary: 'a node with a corrupt last record treats it as an interrupted write and keeps voting',
    source: 'a variant of F7; etcd, wal/decoder.go (isTornEntry)',
    expectedProperties: ['raft/committed-entries-stay', 'raft/durable-ack'],
    needs: ['disk', 'crash'],
    rules: { repairIndexFor: (firstUnreadable, lastComplete) => (lastComplete > firstUnreadable ? lastComplete : 0) },
  }),
  raftBug({
    id: 'F20',
    summary: 'a follower that lost acknowledged entries sends a refusal, which the leader ignores as outdated',
    source: 'a real bug in our Raft; PAR, FAST 2018',
    expectedProperties: [
      ACKNOWLEDGED_NOT_REFUSED,
      NO_LIVELOCK,
      MEMBERS_REJOIN,
      'raft/recovery',
      PROGRESS,
      CORE_CONVERGES,
    ],
    needs: ['disk', 'crash'],
    rules: { hasLostEntries: () => false },
  }),
  raftBug({
    id: 'F22',
    summary: 'a node with a damaged log stays in repair mode until the commit index reaches the old end of that log',
    source: 'a real bug in our Raft until December 2026, which blocked elections while a majority was repairing',
    expectedProperties: [REPAIRS_END],
    needs: ['disk', 'crash'],
    rules: { isRepaired: (state) => state.commitIndex >= state.repairIndex },
  }),
  raftBug({
    id: 'F23',
    summary: 'a node refuses to boot if its last record is torn',
    source: 'a mechanical mutant that survived',
    expectedProperties: [MEMBERS_REJOIN, LEADER_ELECTED, PROGRESS, CORE_CONVERGES],
    needs: ['disk', 'crash'],
    rules: {
      repairIndexFor(firstUnreadable, lastComplete) {
        if (lastComplete < firstUnreadable) throw new DiskError('ETORN', 'read', `record ${firstUnreadable}`);
        return lastComplete;
      },
    },
  }),
];
