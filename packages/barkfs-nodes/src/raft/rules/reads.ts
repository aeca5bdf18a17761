/** The rules for reads that bypass the log, as pure functions. Section numbers refer to the dissertation. */
import type { Micros } from '@barksim/authoring';
import { termAt } from '../log.ts';
import { jointIndex } from '../membership/quorum.ts';
import type { ReadRound, ReadRoundReply } from '../messages.ts';
import type { RaftOptions } from '../options.ts';
import type { AwaitedRead, PendingRead, RaftState } from '../state.ts';

const MILLION = 1_000_000;

/** Identifies one of a client's reads. */
interface ReadName {
  readonly session: number;
  readonly sequence: number;
}

/** Round numbers start at 1. */
const NO_ROUND = 0;

/**
 * Whether the leader's commit index is up to date, which is guaranteed once it has committed an entry in its own term
 * (6.4, step 1).
 */
export function mayServeReads(state: RaftState): boolean {
  return termAt(state, state.commitIndex) === state.currentTerm;
}

/**
 * Returns the number of the leadership check that a new read must wait for. The check must start after the read
 * arrives, because earlier confirmations may be outdated (6.4, step 3; etcd #20418).
 */
export function roundOfRead(state: RaftState): number {
  return state.readRound + 1;
}

/**
 * Returns the `round` to echo in reply to a leadership check, or 0 if the check is from an older term. The reply
 * carries the current term, so a restarted and re-elected leader could otherwise mistake it for a new confirmation.
 */
export function roundToConfirm(state: RaftState, asked: ReadRound): number {
  return asked.term === state.currentTerm ? asked.round : NO_ROUND;
}

/** Returns the number of the latest leadership check that a majority has confirmed (6.4, step 3). */
export function confirmedRound(state: RaftState): number {
  return jointIndex(state.configuration, state.answeredRounds);
}

export function isReadConfirmed(read: PendingRead, confirmed: number): boolean {
  return read.round <= confirmed;
}

/** Classifies a reply to a leadership check: it reveals a later term, confirms the leader, or is outdated. */
export function meaningOfRoundReply(state: RaftState, reply: ReadRoundReply): 'later-term' | 'confirmed' | 'old' {
  if (reply.term > state.currentTerm) return 'later-term';
  return reply.term === state.currentTerm && state.role === 'leader' ? 'confirmed' : 'old';
}

/**
 * Returns how long a read lease lasts, counted from when the leader asked for confirmation. Voters that confirm won't
 * elect another leader for one minimum election timeout. The lease is shorter, since their clocks may run fast (6.4.1).
 */
export function leaseMicros(options: RaftOptions): Micros {
  return Math.floor(((options.electionTimeoutMinMicros - 1) * MILLION) / (MILLION + options.clockDriftBoundPpm));
}

/**
 * Whether the lease is valid. A leadership transfer revokes it, because the transfer lets voters elect a new leader
 * without waiting for an election timeout (3.10; raft-rs #234).
 */
export function holdsLease(state: RaftState, nowMicros: Micros): boolean {
  return nowMicros < state.leaseUntilMicros && !state.isLeaseRevoked;
}

/** Whether a read is a delayed copy that is older than `known`. Each client runs one read at a time. */
export function isLateCopy(read: ReadName, known: ReadName): boolean {
  return read.session < known.session || (read.session === known.session && read.sequence < known.sequence);
}

/**
 * Whether the follower has applied all entries up to the read index (6.4, step 4). The index is -1 until the leader
 * replies.
 */
export function isReadable(state: RaftState, read: AwaitedRead): boolean {
  return read.index >= 0 && state.lastApplied >= read.index;
}
