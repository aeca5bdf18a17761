/** The rules for log replication (§5.3). All functions are pure except `initializeProgress`. */
import type { NodeId } from '@barksim/authoring';
import { lastLogIndex, NO_TERM, termAt } from '../log.ts';
import type { AppendReply, EntriesLost, LogDurable, LogEntry } from '../messages.ts';
import type { RaftState } from '../state.ts';

/** Whether the sender of entries or a snapshot is no longer the leader (§5.1). */
export function isStaleLeader(state: RaftState, term: number): boolean {
  return term < state.currentTerm;
}

/** Whether the log matches the leader's at `prevLogIndex` (§5.3). Compacted entries are committed, so they match. */
export function previousEntryMatches(state: RaftState, prevLogIndex: number, prevLogTerm: number): boolean {
  return prevLogIndex < state.baseIndex || termAt(state, prevLogIndex) === prevLogTerm;
}

/**
 * Returns the index of the first entry that conflicts with the leader's, or 0. The log must not be truncated without a
 * conflict, because a delayed message may carry fewer entries than the follower already has (§5.3).
 */
export function firstConflict(state: RaftState, prevLogIndex: number, entries: readonly LogEntry[]): number {
  const last = Math.min(prevLogIndex + entries.length, lastLogIndex(state));
  for (let index = Math.max(prevLogIndex, state.baseIndex) + 1; index <= last; index += 1) {
    if (termAt(state, index) !== entries[index - prevLogIndex - 1]!.term) return index;
  }
  return 0;
}

/** Returns how many entries after `prevLogIndex` are already in the log, so they aren't appended twice. */
export function entriesHeld(state: RaftState, prevLogIndex: number): number {
  return Math.max(0, lastLogIndex(state) - prevLogIndex);
}

/**
 * Returns the new commit index. It never decreases, and never exceeds the entries known to match the leader's (§5.3).
 */
export function followerCommitIndex(state: RaftState, leaderCommit: number, lastNewIndex: number): number {
  return Math.max(state.commitIndex, Math.min(leaderCommit, lastNewIndex));
}

/** Returns the term of the conflicting entry, or 0 if the log ends before it (§5.3, fast backtracking). */
export function conflictTerm(state: RaftState, prevLogIndex: number): number {
  const term = termAt(state, prevLogIndex);
  return term === NO_TERM ? 0 : term;
}

/**
 * Returns the first index of the conflicting term, or the end of a log that is too short. Committed entries cannot
 * conflict (§5.3, fast backtracking).
 */
export function conflictIndex(state: RaftState, prevLogIndex: number, term: number): number {
  if (term === 0) return lastLogIndex(state) + 1;
  let index = prevLogIndex;
  while (index - 1 > state.commitIndex && termAt(state, index - 1) === term) index -= 1;
  return index;
}

/** Resets what the leader knows about a peer (figure 2). */
export function initializeProgress(state: RaftState, peer: NodeId, nextIndex: number): void {
  state.nextIndex[peer] = nextIndex;
  state.matchIndex[peer] = 0;
  state.matchAtHeartbeat[peer] = 0;
  state.mode[peer] = 'probe';
  state.inflight[peer]!.length = 0;
  state.outgoing[peer] = null;
}

/** Whether the peer's window of unacknowledged messages is full (`Inflights` in etcd). */
export function isWindowFull(state: RaftState, peer: NodeId): boolean {
  const { maxInflightMessages } = state.options;
  return maxInflightMessages > 0 && state.inflight[peer]!.length >= maxInflightMessages;
}

/**
 * Returns how many in-flight messages an ack covers. Acks are cumulative, because they may be lost or reordered
 * (`Inflights` in etcd).
 */
export function acknowledgedMessages(inflight: readonly number[], match: number): number {
  let count = 0;
  while (count < inflight.length && inflight[count]! <= match) count += 1;
  return count;
}

/**
 * Whether a reply belongs to the leader's current term. Older replies can't be trusted, because the follower may have
 * truncated its log since (§5.1).
 */
export function isReplyToThisTerm(state: RaftState, term: number): boolean {
  return state.role === 'leader' && term === state.currentTerm;
}

/**
 * Whether a leader may count its own just-synced entries toward a quorum. It may only if it wrote them in its current
 * term, because entries written in earlier terms may have been truncated since.
 */
export function countsOwnDurability(state: RaftState, durable: LogDurable): boolean {
  return state.role === 'leader' && durable.term === state.currentTerm;
}

/**
 * Whether a rejection is outdated, either because the entry is now known to match or because it doesn't answer the
 * latest probe (§5.3).
 */
export function isStaleRefusal(state: RaftState, peer: NodeId, reply: AppendReply): boolean {
  if (reply.prevLogIndex <= state.matchIndex[peer]!) return true;
  return state.mode[peer] !== 'replicate' && reply.prevLogIndex !== state.nextIndex[peer]! - 1;
}

/**
 * Whether a follower in repair mode is missing entries up to `prevLogIndex`. It may have acknowledged them earlier, so
 * the leader would dismiss an ordinary rejection as outdated (Protocol-Aware Recovery, FAST 2018).
 */
export function hasLostEntries(state: RaftState, prevLogIndex: number): boolean {
  return state.repairIndex !== 0 && prevLogIndex > lastLogIndex(state);
}

/**
 * Whether the leader already knows about the lost entries. The follower repeats its report for each rejected message.
 */
export function isLossKnown(state: RaftState, peer: NodeId, { lastLogIndex }: EntriesLost): boolean {
  return state.matchIndex[peer]! <= lastLogIndex && state.nextIndex[peer]! <= lastLogIndex + 1;
}

/**
 * Returns the next index to probe after a rejection (§5.3, fast backtracking). If the leader has entries from the
 * conflicting term, it resumes just after them. Otherwise, it backs up to the follower's first entry from that term.
 * The result is always above `matchIndex`.
 */
export function nextIndexAfterRefusal(state: RaftState, peer: NodeId, reply: AppendReply): number {
  let next = reply.conflictIndex;
  if (reply.conflictTerm !== 0) {
    let index = Math.min(reply.prevLogIndex, lastLogIndex(state));
    while (index > state.baseIndex && termAt(state, index) > reply.conflictTerm) index -= 1;
    if (termAt(state, index) === reply.conflictTerm) next = index + 1;
  }
  return Math.max(state.matchIndex[peer]! + 1, Math.min(next, reply.prevLogIndex));
}

/** Returns the new match index. It never decreases, even if replies are reordered. */
export function matchIndexAfter(state: RaftState, peer: NodeId, acknowledged: number): number {
  return Math.max(state.matchIndex[peer]!, acknowledged);
}
