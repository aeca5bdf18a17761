/** Known bugs in leaders: `nextIndex`, `matchIndex` and per-follower flow control. */
import { wrapHost } from '@barksim/authoring/protocols';
import { correctRaftRules } from '@barksim/barkfs-nodes/raft';
import { changesSent } from '../../wrappers.ts';
import {
  ANSWERS_OF_THIS_SESSION,
  BOUNDED_RESENDS,
  BOUNDED_WINDOW,
  CORE_CONVERGES,
  LEADER_ELECTED,
  LEADER_HEARD_BY_ALL,
  NO_LIVELOCK,
  PROBES_END_OF_LOG,
  PROGRESS,
  STABLE_LEADER,
} from '../properties/property-names.ts';
import { raftBug, type PlantedRaftBug } from './planted-raft-bug.ts';

export const replicationBugs: readonly PlantedRaftBug[] = [
  raftBug({
    id: 'R13',
    summary: 'a late reply lowers the match index',
    source: 'RaftOS #25, PySyncObj #167',
    expectedProperties: ['raft/match-index'],
    needs: ['reordering', 'duplication'],
    rules: { matchIndexAfter: (_state, _peer, acknowledged) => acknowledged },
  }),
  raftBug({
    id: 'R15',
    summary: 'a leader derives the match index from the conflict index of a rejected AppendEntries',
    source: 'CCF #5325',
    expectedProperties: ['raft/match-index', 'raft/committed-on-quorum', NO_LIVELOCK],
    needs: ['partition', 'reordering'],
    rules: {
      nextIndexAfterRefusal(state, peer, reply) {
        state.matchIndex[peer] = Math.max(state.matchIndex[peer]!, reply.conflictIndex - 1);
        return correctRaftRules.nextIndexAfterRefusal(state, peer, reply);
      },
    },
  }),
  raftBug({
    id: 'R17',
    summary: 'a leader counts acks from an earlier term',
    source: 'openraft cecb5de8',
    // Only shows up if the node loses entries in a crash and is re-elected while old replies are in flight.
    expectedProperties: ['raft/match-index', 'raft/committed-on-quorum', 'raft/previous-entry'],
    needs: ['crash', 'disk', 'delay'],
    rules: { isReplyToThisTerm: (state) => state.role === 'leader' },
  }),
  raftBug({
    id: 'R19',
    summary: 'a leader counts an ack from before the follower was removed and added again',
    source: 'raft-rejoin-bug: etcd, hashicorp, raft-rs, dragonboat, LogCabin, RedisRaft and others',
    expectedProperties: [ANSWERS_OF_THIS_SESSION, 'raft/match-index'],
    needs: ['membership', 'delay'],
    rules: { isOfCurrentEpoch: () => true },
  }),
  raftBug({
    id: 'R27',
    summary: 'a leader ignores a higher term in replies to AppendEntries',
    source: 'hashicorp/raft #666, braft MC-2, jraft #6',
    expectedProperties: [PROGRESS, 'raft/recovery', LEADER_ELECTED, CORE_CONVERGES, 'raft/later-term-adopted'],
    needs: ['partition', 'clock'],
    rules: { isLaterTerm: (state, term, type) => type !== 'append-reply' && term > state.currentTerm },
  }),
  raftBug({
    id: 'R29',
    summary: 'a leader sends prevLogTerm 0 if the previous entry is compacted',
    source: 'etcd raft 76f1249',
    expectedProperties: ['raft/previous-entry'],
    needs: ['snapshots'],
    wrap: changesSent((message, state) =>
      message.type === 'append-entries' && message.prevLogIndex === state.baseIndex
        ? { ...message, prevLogTerm: 0 }
        : message,
    ),
  }),
  raftBug({
    id: 'R30',
    summary: 'a new leader initializes match indexes to its commit index instead of 0',
    source: 'a textbook mutation of figure 2',
    expectedProperties: ['raft/match-index'],
    needs: [],
    rules: {
      initializeProgress(state, peer, nextIndex) {
        correctRaftRules.initializeProgress(state, peer, nextIndex);
        state.matchIndex[peer] = state.commitIndex;
      },
    },
  }),
  raftBug({
    id: 'R32',
    summary: 'a new leader initializes match indexes to the end of its log instead of 0',
    source: 'a textbook mutation of figure 2',
    expectedProperties: [
      'raft/match-index',
      // The leader ignores rejections below the match index.
      NO_LIVELOCK,
      PROGRESS,
    ],
    needs: [],
    rules: {
      initializeProgress(state, peer, nextIndex) {
        correctRaftRules.initializeProgress(state, peer, nextIndex);
        state.matchIndex[peer] = nextIndex - 1;
      },
    },
  }),
  raftBug({
    id: 'R33',
    summary: "lost messages count against a follower's limit of in-flight messages forever",
    source: 'etcd: heartbeat_resp_recovers_from_probing, replicate_pause',
    expectedProperties: ['raft/recovery', PROGRESS, NO_LIVELOCK, CORE_CONVERGES],
    needs: ['loss', 'partition'],
    wrap: (program) => ({
      ...program,
      // Undo the window reset that a heartbeat performs when it probes an unresponsive follower.
      onTimer(state, timer, host) {
        const inflight = state.inflight.map((messages) => [...messages]);
        program.onTimer(state, timer, host);
        if (timer.type === 'heartbeat') state.inflight = inflight;
      },
    }),
  }),
  raftBug({
    id: 'R35',
    summary: 'a new leader does not initialize match and next indexes',
    source: 'akka-raft #58',
    // Only shows up if the node becomes leader twice without restarting.
    expectedProperties: ['raft/match-index', 'raft/committed-on-quorum', 'raft/previous-entry'],
    needs: ['delay'],
    rules: {
      initializeProgress(state, peer) {
        state.mode[peer] = 'probe';
      },
    },
  }),
  raftBug({
    id: 'R36',
    summary: 'a new leader initializes next indexes one too high',
    source: 'a textbook mutation of figure 2: off-by-one index',
    expectedProperties: [PROBES_END_OF_LOG, 'raft/previous-entry'],
    needs: [],
    rules: {
      initializeProgress(state, peer, nextIndex) {
        correctRaftRules.initializeProgress(state, peer, nextIndex + 1);
      },
    },
  }),
  raftBug({
    id: 'R37',
    summary: 'a leader skips the remaining heartbeats when one follower needs a snapshot',
    source: 'WRaft #8',
    expectedProperties: [LEADER_HEARD_BY_ALL, LEADER_ELECTED, PROGRESS, STABLE_LEADER, 'raft/recovery', NO_LIVELOCK],
    needs: ['snapshots', 'loss'],
    wrap: (program) => ({
      ...program,
      onTimer(state, timer, host) {
        let isSkipping = false;
        const skipping = wrapHost(host, {
          send(to, message) {
            if (!isSkipping) host.send(to, message);
            if (message.type === 'install-snapshot' || message.type === 'install-snapshot-chunk') isSkipping = true;
          },
        });
        program.onTimer(state, timer, timer.type === 'heartbeat' ? skipping : host);
      },
    }),
  }),
  raftBug({
    id: 'R38',
    summary: 'a leader sends its own term as prevLogTerm',
    source: 'a textbook mutation of figure 2',
    expectedProperties: [
      'raft/previous-entry',
      // Followers never accept the first entry, because they expect its previous term to be 0.
      CORE_CONVERGES,
      PROGRESS,
      NO_LIVELOCK,
    ],
    needs: [],
    wrap: changesSent((message, state) =>
      message.type === 'append-entries' ? { ...message, prevLogTerm: state.currentTerm } : message,
    ),
  }),
  raftBug({
    id: 'R40',
    summary: 'a leader ignores refusals',
    source: 'a textbook mutation of §5.3',
    expectedProperties: [NO_LIVELOCK, PROGRESS, 'raft/recovery', CORE_CONVERGES, LEADER_ELECTED],
    needs: ['loss'],
    rules: { isStaleRefusal: () => true },
  }),
  raftBug({
    id: 'R42',
    summary: 'a leader backs up to the conflict index of a rejected AppendEntries even if it is below the match index',
    source: 'a textbook mutation of §5.3, fast backtracking',
    expectedProperties: ['raft/match-index'],
    needs: ['reordering', 'partition'],
    rules: { nextIndexAfterRefusal: (_state, _peer, reply) => reply.conflictIndex },
  }),
  raftBug({
    id: 'R44',
    summary: 'a rejected AppendEntries resets the match index to 0',
    source: 'a textbook mutation of §5.3',
    expectedProperties: ['raft/match-index'],
    needs: ['reordering'],
    rules: {
      nextIndexAfterRefusal(state, peer, reply) {
        state.matchIndex[peer] = 0;
        return correctRaftRules.nextIndexAfterRefusal(state, peer, reply);
      },
    },
  }),
  raftBug({
    id: 'R46',
    summary: 'a leader sets the match index one higher than acknowledged',
    source: 'a textbook mutation of §5.3: off-by-one index',
    expectedProperties: ['raft/match-index'],
    needs: [],
    rules: { matchIndexAfter: (state, peer, acknowledged) => Math.max(state.matchIndex[peer]!, acknowledged + 1) },
  }),
  raftBug({
    id: 'R54',
    summary: 'a leader does not limit the number of unacknowledged messages',
    source: "a textbook mutation of etcd's Inflights",
    expectedProperties: [BOUNDED_WINDOW],
    needs: [],
    rules: { isWindowFull: () => false },
  }),
  raftBug({
    id: 'R60',
    summary: 'a leader keeps one message fewer in flight than the limit allows',
    source: "a textbook mutation of etcd's Inflights",
    expectedProperties: [PROGRESS],
    needs: [],
    rules: {
      isWindowFull(state, peer) {
        const { maxInflightMessages } = state.options;
        return maxInflightMessages > 0 && state.inflight[peer]!.length >= maxInflightMessages - 1;
      },
    },
  }),
  raftBug({
    id: 'R62',
    summary: 'a leader has no batching or flow control, so every reordered message makes it resend its whole backlog',
    source: 'a resend storm in an earlier version of this Raft',
    expectedProperties: [BOUNDED_RESENDS],
    needs: ['partition', 'reordering'],
    // Unlike R54, this leader respects its own limits, so only the wasted messages give it away.
    wrap: (program) => ({
      ...program,
      start: (host, options) =>
        program.start(host, { ...options, maxEntriesPerMessage: 1, maxInflightEntries: 1_000, maxInflightMessages: 0 }),
    }),
  }),
];
