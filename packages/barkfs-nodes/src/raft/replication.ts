/** The leader's side of log replication (§5.3). */
import type { NodeId } from '@barksim/authoring';
import { commitAndApply } from './commit.ts';
import type { RaftCore } from './core.ts';
import { lastLogIndex, termAt } from './log.ts';
import type { AppendReply, EntriesLost, HeartbeatDue, LogDurable, LogEntry, SnapshotReply } from './messages.ts';
import { NOBODY } from './messages.ts';
import { stepsDownWithoutQuorum } from './leadership/quorum-checks.ts';
import { startReadRound } from './reads/read-rounds.ts';
import { moveToTerm } from './roles.ts';
import { timestampForEntry } from './sessions.ts';
import { sendChunk, sendInChunks } from './snapshots/snapshot-transfer.ts';
import { NOT_A_MEMBER, type RaftState } from './state.ts';
import type { RaftHost } from './storage.ts';
import { appendEntry, readSnapshot } from './storage.ts';
import { abortTransferIfDue, completeTransferIfCaughtUp } from './leadership/transfer.ts';

const NO_ENTRIES: readonly LogEntry[] = [];
const ANSWERS_OF_THIS_SESSION = 'raft/S11-answers-of-this-session';
const HEARTBEAT: HeartbeatDue = { type: 'heartbeat' };

/** Appends the no-op entry that lets a new leader commit entries from earlier terms (§8). */
export function appendNoOp(core: RaftCore, state: RaftState, host: RaftHost): void {
  const stampMicros = timestampForEntry(state, host);
  appendOwn(
    core,
    state,
    { term: state.currentTerm, client: NOBODY, session: 0, sequence: 0, command: null, stampMicros },
    host,
  );
}

/** Appends an entry to the leader's own log. It counts toward a quorum once it is durable. */
export function appendOwn(core: RaftCore, state: RaftState, entry: LogEntry, host: RaftHost): void {
  appendEntry(core, state, entry, host);
  awaitOwnDurability(state, host);
}

/** Requests a notification when the log is durable, unless one is pending. */
function awaitOwnDurability(state: RaftState, host: RaftHost): void {
  if (state.awaitsDurability) return;
  state.awaitsDurability = true;
  host.whenDurable({ type: 'log-durable', term: state.currentTerm, index: lastLogIndex(state) });
}

export function broadcastEntries(core: RaftCore, state: RaftState, host: RaftHost): void {
  const { peers } = state;
  for (let at = 0; at < peers.length; at += 1) fillPipeline(core, state, peers[at]!, host);
}

/** Sends entries to a follower in `replicate` mode, up to the limits on unacknowledged entries and messages. */
function fillPipeline(core: RaftCore, state: RaftState, peer: NodeId, host: RaftHost): void {
  if (state.mode[peer] !== 'replicate') return;
  const last = lastLogIndex(state);
  const limit = Math.min(last, state.matchIndex[peer]! + state.options.maxInflightEntries);
  while (state.nextIndex[peer]! <= limit) {
    if (core.rules.isWindowFull(state, peer)) {
      host.probe.sometimes('raft/window-full');
      return;
    }
    if (!sendFrom(core, state, peer, limit, host)) return;
  }
}

/**
 * Sends as many of the entries from `nextIndex` to `limit` as fit in one message. If they have been compacted, sends a
 * snapshot instead and returns false.
 */
function sendFrom(core: RaftCore, state: RaftState, peer: NodeId, limit: number, host: RaftHost): boolean {
  const prevLogIndex = state.nextIndex[peer]! - 1;
  if (prevLogIndex < state.baseIndex) {
    sendSnapshot(core, state, peer, host);
    return false;
  }
  const count = Math.max(0, Math.min(limit - prevLogIndex, state.options.maxEntriesPerMessage));
  const from = prevLogIndex - state.baseIndex;
  host.send(peer, {
    type: 'append-entries',
    term: state.currentTerm,
    prevLogIndex,
    prevLogTerm: termAt(state, prevLogIndex),
    entries: entriesOf(state.log, from, count),
    leaderCommit: state.commitIndex,
    memberSession: state.memberSession[peer]!,
  });
  if (state.mode[peer] === 'replicate') {
    state.nextIndex[peer] = prevLogIndex + 1 + count;
    if (count > 0 && state.options.maxInflightMessages > 0) state.inflight[peer]!.push(prevLogIndex + count);
  }
  return true;
}

/** Like `slice`, but faster for the common cases of zero or one entry. */
function entriesOf(log: readonly LogEntry[], from: number, count: number): readonly LogEntry[] {
  if (count === 0) return NO_ENTRIES;
  return count === 1 ? [log[from]!] : log.slice(from, from + count);
}

/**
 * Sends an empty append to find out whether the logs match before `nextIndex`. Also stops counting earlier messages as
 * in flight, because they may have been lost.
 */
function sendProbe(core: RaftCore, state: RaftState, peer: NodeId, host: RaftHost): void {
  state.mode[peer] = 'probe';
  if (state.inflight[peer]!.length > 0) state.inflight[peer] = [];
  sendFrom(core, state, peer, 0, host);
}

/** Sends a heartbeat that every follower accepts, because `prevLogIndex` is 0. */
function sendKeepAlive(state: RaftState, peer: NodeId, host: RaftHost): void {
  host.send(peer, {
    type: 'append-entries',
    term: state.currentTerm,
    prevLogIndex: 0,
    prevLogTerm: 0,
    entries: NO_ENTRIES,
    leaderCommit: state.commitIndex,
    memberSession: state.memberSession[peer]!,
  });
}

/** Sends the latest snapshot. `awaitsSnapshotReply` decides when to resend it. */
function sendSnapshot(core: RaftCore, state: RaftState, peer: NodeId, host: RaftHost): void {
  const outgoing = state.outgoing[peer]!;
  if (outgoing !== null) {
    state.mode[peer] = 'snapshot';
    return sendChunk(state, peer, outgoing, host);
  }
  const snapshot = readSnapshot(core, host);
  if (snapshot === undefined)
    throw new Error(`raft: the log begins after entry ${state.baseIndex}, but there is no snapshot`);
  state.mode[peer] = 'snapshot';
  if (state.options.snapshotChunkBytes > 0) {
    sendInChunks(state, peer, snapshot, host);
    return;
  }
  state.snapshotSentAtMicros[peer] = host.clock.monotonic();
  host.send(peer, {
    type: 'install-snapshot',
    term: state.currentTerm,
    snapshot,
    memberSession: state.memberSession[peer]!,
  });
}

/** Sends a new leader's first heartbeats immediately (§5.2). */
export function startHeartbeats(core: RaftCore, state: RaftState, host: RaftHost): void {
  for (const peer of state.peers) sendProbe(core, state, peer, host);
  state.heartbeatTimer = host.after(state.options.heartbeatMicros, HEARTBEAT);
}

export function onHeartbeatDue(core: RaftCore, state: RaftState, host: RaftHost): void {
  if (state.options.checkQuorum && stepsDownWithoutQuorum(core, state, host)) return;
  state.heartbeatTimer = host.after(state.options.heartbeatMicros, HEARTBEAT);
  if (state.transferTarget !== NOBODY) abortTransferIfDue(state, host);
  if (state.options.readMode === 'lease' || state.pendingReads.length > 0) startReadRound(core, state, host);
  const { peers } = state;
  for (let at = 0; at < peers.length; at += 1) sendHeartbeat(core, state, peers[at]!, host);
}

/**
 * Sends a heartbeat without entries.
 *
 * If the follower is keeping up, the heartbeat refers to the last entry sent, so the follower rejects it if an earlier
 * message was lost. If the follower is behind and has made no progress since the last heartbeat, the leader probes it
 * and then resends the missing entries.
 */
function sendHeartbeat(core: RaftCore, state: RaftState, peer: NodeId, host: RaftHost): void {
  const match = state.matchIndex[peer]!;
  if (state.mode[peer] === 'snapshot' && core.rules.awaitsSnapshotReply(state, peer, host.clock.monotonic())) {
    sendKeepAlive(state, peer, host);
    return;
  }
  if (state.mode[peer] === 'replicate') {
    if (match === state.nextIndex[peer]! - 1 || match !== state.matchAtHeartbeat[peer]) {
      state.matchAtHeartbeat[peer] = match;
      sendFrom(core, state, peer, 0, host);
      return;
    }
    state.nextIndex[peer] = match + 1;
    host.probe.sometimes('raft/pipeline-resent');
  }
  sendProbe(core, state, peer, host);
}

export function onAppendReply(
  core: RaftCore,
  state: RaftState,
  reply: AppendReply,
  peer: NodeId,
  host: RaftHost,
): void {
  const { rules } = core;
  if (!acceptReply(core, state, reply, peer, host)) return;
  if (reply.success) {
    onMatch(core, state, peer, reply.matchIndex, host);
  } else if (!rules.isStaleRefusal(state, peer, reply)) {
    state.nextIndex[peer] = rules.nextIndexAfterRefusal(state, peer, reply);
    if (state.nextIndex[peer] < reply.prevLogIndex) host.probe.sometimes('raft/fast-backtrack');
    sendProbe(core, state, peer, host);
  }
}

/** Resets the progress of a follower that has lost entries. */
export function onEntriesLost(core: RaftCore, state: RaftState, loss: EntriesLost, peer: NodeId, host: RaftHost): void {
  const { rules } = core;
  if (!acceptReply(core, state, loss, peer, host)) return;
  if (rules.isLossKnown(state, peer, loss)) return;
  rules.initializeProgress(state, peer, Math.min(loss.lastLogIndex, lastLogIndex(state)) + 1);
  sendProbe(core, state, peer, host);
}

/**
 * Counts a reply as contact with the peer, or returns false if it must be ignored. That is the case if it is from
 * another term, or if the peer has been removed since sending it, even if the peer was added again.
 */
function acceptReply(
  core: RaftCore,
  state: RaftState,
  { type, term, memberSession }: AppendReply | EntriesLost | SnapshotReply,
  peer: NodeId,
  host: RaftHost,
): boolean {
  const { rules } = core;
  if (rules.isLaterTerm(state, term, type)) {
    moveToTerm(core, state, term, host);
    return false;
  }
  if (!rules.isReplyToThisTerm(state, term) || !rules.isOfCurrentEpoch(state, peer, memberSession)) return false;
  const current = state.memberSession[peer]!;
  if (memberSession !== current) {
    const expected = 'a leader ignores replies that a follower sent before it was removed from the cluster';
    const since = current === NOT_A_MEMBER ? 'removed' : 'removed and added again';
    const seen = `it counted a reply from a follower that has since been ${since}`;
    host.probe.always(false, ANSWERS_OF_THIS_SESSION, expected, seen);
  }
  state.contacts[peer] = true;
  return true;
}

export function onSnapshotReply(
  core: RaftCore,
  state: RaftState,
  reply: SnapshotReply,
  peer: NodeId,
  host: RaftHost,
): void {
  if (acceptReply(core, state, reply, peer, host)) onMatch(core, state, peer, reply.matchIndex, host);
}

/** Handles an ack for all entries up to `acknowledged`. */
function onMatch(core: RaftCore, state: RaftState, peer: NodeId, acknowledged: number, host: RaftHost): void {
  const before = state.matchIndex[peer]!;
  const match = core.rules.matchIndexAfter(state, peer, acknowledged);
  // An outdated ack must not end a probe and resend the window, and a duplicate must not send another snapshot.
  if (match === before && (acknowledged < before || state.mode[peer] === 'snapshot')) return;
  state.matchIndex[peer] = match;
  const inflight = state.inflight[peer]!;
  removeFirst(inflight, core.rules.acknowledgedMessages(inflight, match));
  if (state.nextIndex[peer]! <= match) state.nextIndex[peer] = match + 1;
  if (state.mode[peer] !== 'replicate') {
    state.mode[peer] = 'replicate';
    state.outgoing[peer] = null;
    state.nextIndex[peer] = match + 1;
  }
  if (match !== before) advanceCommitIndex(core, state, match, host);
  fillPipeline(core, state, peer, host);
  if (peer === state.transferTarget) completeTransferIfCaughtUp(core, state, host);
}

/** Faster than `splice`, which allocates its result, and `shift`, which shrinks an array that soon grows again. */
function removeFirst(list: number[], count: number): void {
  for (let at = count; at < list.length; at += 1) list[at - count] = list[at]!;
  for (let left = count; left > 0; left -= 1) list.pop();
}

export function onLogDurable(core: RaftCore, state: RaftState, durable: LogDurable, host: RaftHost): void {
  if (!core.rules.countsOwnDurability(state, durable)) return;
  state.awaitsDurability = false;
  state.matchIndex[state.self] = durable.index;
  if (durable.index < lastLogIndex(state)) awaitOwnDurability(state, host);
  advanceCommitIndex(core, state, durable.index, host);
}

/** Commits entries if `match`, a new match index, completes a quorum (§5.3, §5.4.2). */
function advanceCommitIndex(core: RaftCore, state: RaftState, match: number, host: RaftHost): void {
  if (match <= state.commitIndex) return;
  const index = core.rules.quorumMatchIndex(state);
  if (core.rules.mayCommit(state, index)) commitAndApply(core, state, index, host);
}
