/**
 * Checks the messages that a node sends (Raft paper, figure 2).
 *
 * The sender's handler is still running, so the state that we last saw may be out of date. If a message refers to a log
 * entry that isn't in that state, we look for the entry again after the event.
 */
import { isEligible } from './election-checks.ts';
import { committedAt } from './entry-table.ts';
import { describeEntryAt, holds, leads, termAt, type KnownNode } from './known-node.ts';
import type { RaftProperty } from '../properties.ts';
import { has, NOBODY } from '../quorums.ts';
import { senderOfEvent } from './receipt-checks.ts';
import { findInvalidField, findInvalidInAppend, findInvalidInReply, NO_TERM, type MessageOf } from '../view-reader.ts';
import type { RaftMessageView } from '../views.ts';
import type { WatchedRun } from './watched-run.ts';

/** A message's claim that its sender holds an entry. */
export interface Claim {
  readonly property: RaftProperty;
  readonly from: number;
  readonly to: number;
  /** The message's term. */
  readonly term: number;
  readonly index: number;
  readonly entryTerm: number;
}

/**
 * Checks an outgoing message. If we can't tell yet whether the sender holds the log entry that the message refers to,
 * returns a `Claim` to pass to `checkClaim` after the event.
 */
export function checkSent(run: WatchedRun, from: number, to: number, message: RaftMessageView): Claim | undefined {
  const { type } = message;
  if (type === 'append-entries') return checkAppendEntries(run, from, to, message);
  if (type === 'append-reply') return checkAppendReply(run, from, to, message);
  run.reader.checkMessage(message, findInvalidField(message));
  const { term } = message;
  followSentTerm(run, from, term, type === 'vote' && message.granted);
  if (type === 'request-vote') run.knownTerm(term).candidates |= 1 << from;
  if (type === 'vote') checkVote(run, from, to, term, message.granted);
  return undefined;
}

function checkAppendEntries(run: WatchedRun, from: number, to: number, message: MessageOf<'append-entries'>) {
  run.reader.checkMessage(message, findInvalidInAppend(message));
  const { term, prevLogIndex: index, prevLogTerm: entryTerm } = message;
  const known = followSentTerm(run, from, term, true);
  if (index <= 0 || (entryTerm !== NO_TERM && termAt(known, index) === entryTerm)) return undefined;
  return { property: 'raft/previous-entry', from, to, term, index, entryTerm } satisfies Claim;
}

function checkAppendReply(run: WatchedRun, from: number, to: number, message: MessageOf<'append-reply'>) {
  run.reader.checkMessage(message, findInvalidInReply(message));
  const { term } = message;
  const known = followSentTerm(run, from, term, message.success);
  if (!message.success) return undefined;
  if (message.matchIndex !== null) return checkAck(run, from, to, term, message.matchIndex);
  known.vagueAckTerm = Math.max(known.vagueAckTerm, term);
  return undefined;
}

/**
 * Records a message's term, and returns the sender. `isPromise` says whether the receiver relies on the sender never
 * going back to an earlier term.
 */
function followSentTerm(run: WatchedRun, from: number, term: number, isPromise: boolean): KnownNode {
  const known = run.memory.nodes[from]!;
  if (term > known.sentTerm) checkSentTerm(run, from, term, isPromise);
  return known;
}

function checkSentTerm(run: WatchedRun, from: number, term: number, isPromise: boolean): void {
  const { memory, reader } = run;
  memory.sentTerm = Math.max(memory.sentTerm, term);
  if (!isPromise && run.kit.followsFigure2 !== true) return;
  const known = memory.nodes[from]!;
  known.sentTerm = term;
  known.sentVote = NOBODY;
  const stored = reader.hasDisk ? reader.storedState(from).term : term;
  if (stored >= term || run.hadSilentDiskFault(from)) return;
  run.violation('raft/durable-term', `${run.name(from)} sends term ${term}, but its disk has term ${stored}`, [from]);
}

function checkVote(run: WatchedRun, voter: number, candidate: number, term: number, isGranted: boolean): void {
  const { memory, reader } = run;
  const known = memory.nodes[voter]!;
  const { sentVotes } = run.knownTerm(term);
  memory.seesVotes = true;
  if (!isGranted) return has(sentVotes[candidate]!, voter) ? checkRepeatedVote(run, voter, candidate, term) : undefined;
  const voting = `${run.name(voter)} sends ${run.name(candidate)} its vote for term ${term}`;
  const other = sentVotes.findIndex((voters, each) => each !== candidate && has(voters, voter));
  if (other >= 0)
    run.violation('raft/vote-once', `${voting}, but already sent it to ${run.name(other)}`, [voter, candidate, other]);
  sentVotes[candidate]! |= 1 << voter;
  if (term === known.sentTerm) known.sentVote = candidate;
  if (!reader.hasDisk) return;
  const stored = reader.storedState(voter);
  if (stored.term > term || (stored.term === term && stored.vote === candidate) || run.hadSilentDiskFault(voter))
    return;
  const seen = `${voting}, but its disk has a vote for ${run.name(stored.vote)} in term ${stored.term}`;
  run.violation('raft/durable-vote', seen, [voter, candidate]);
}

/** Reports a node that voted for a candidate, but refuses it without cause when asked again in the same term. */
function checkRepeatedVote(run: WatchedRun, voter: number, candidate: number, term: number): void {
  const request = senderOfEvent(run) === candidate ? run.reader.message(run.world.handled) : undefined;
  if (request?.type !== 'request-vote' || request.term !== term || term <= run.memory.unseenTerm) return;
  const known = run.memory.nodes[voter]!;
  const { leader } = run.knownTerm(term);
  if (!isEligible(run, request, known) || known.hasLostData || (leader !== NOBODY && leader !== candidate)) return;
  // A node that hears from a leader may refuse every candidate (dissertation 4.2.3).
  const showsNoLeader = known.leader !== undefined && run.reader.position(voter, 'leader', known.leader) === NOBODY;
  if (leader !== NOBODY && !showsNoLeader) return;
  const seen = `${run.name(voter)} voted for ${run.name(candidate)} in term ${term}, but refuses when asked again`;
  run.violation('raft/grants-vote', seen, [voter, candidate]);
}

function checkAck(run: WatchedRun, from: number, to: number, term: number, index: number): Claim | undefined {
  const { memory, reader } = run;
  const known = memory.nodes[from]!;
  memory.seesAcks = true;
  if (term < known.ackedTerm || index <= 0 || (term === known.ackedTerm && index <= known.promisedIndex))
    return undefined;
  if (known.ackedInEvent !== run.world.eventCount || term !== known.ackedTerm)
    known.promisedBeforeEvent = term === known.ackedTerm ? known.promisedIndex : -1;
  known.ackedInEvent = run.world.eventCount;
  known.ackedIndex = term === known.ackedTerm ? Math.max(known.ackedIndex, index) : index;
  known.ackedTerm = term;
  known.promisedIndex = index;
  const leader = memory.nodes[to]!;
  const entryTerm = leads(leader, term) ? termAt(leader, index) : NO_TERM;
  if (!reader.hasDisk) return { property: 'raft/durable-ack', from, to, term, index, entryTerm };
  const stored = reader.storedTermAt(from, index);
  if (stored === NO_TERM || (stored !== entryTerm && entryTerm !== NO_TERM))
    checkMissingEntry(run, { property: 'raft/durable-ack', from, to, term, index, entryTerm }, stored);
  return undefined;
}

/** Checks an ack for an entry that isn't on the node's disk. `stored` is the term on disk at that index. */
function checkMissingEntry(run: WatchedRun, { property, from, to, term, index, entryTerm }: Claim, stored: number) {
  const { reader } = run;
  const known = run.memory.nodes[from]!;
  // A follower that has moved to a later term may have replaced the entry by now.
  if (reader.isInStoredSnapshot(from, index) || known.term > term || reader.storedState(from).term > term) return;
  if (stored === NO_TERM && run.hadSilentDiskFault(from)) return;
  const problem =
    stored === NO_TERM ? 'no such entry' : `an entry from term ${stored}, while the leader's is from term ${entryTerm}`;
  const ack = `${run.name(from)} acknowledges entry ${index} to ${run.name(to)} in term ${term}`;
  run.violation(property, `${ack}, but its disk has ${problem}`, [from, to], 0, run.entry(index, from));
}

/** Checks that a node really holds the log entry that its message referred to. Runs after the sending event. */
export function checkClaim(run: WatchedRun, { property, from, to, term, index, entryTerm }: Claim): void {
  const known = run.memory.nodes[from]!;
  if (!known.isKnown || known.term !== term || known.commitIndex === undefined) return;
  if (property === 'raft/durable-ack') {
    if (index <= known.lastIndex && (entryTerm === NO_TERM || holds(known, index, entryTerm))) return;
    const seen = `${run.name(from)} acknowledges entry ${index} to ${run.name(to)} in term ${term}`;
    return run.violation(property, `${seen}, but ${describeEntryAt(known, index)}`, [from, to]);
  }
  const held = index < known.firstIndex ? committedAt(run.memory.entries, index)?.term : termAt(known, index);
  if (known.role !== 'leader' || held === undefined || (held === entryTerm && held !== NO_TERM)) return;
  const problem = index < known.firstIndex ? `that entry has term ${held}` : describeEntryAt(known, index);
  const seen = `${run.name(from)} tells ${run.name(to)} that entry ${index} has term ${entryTerm}, but ${problem}`;
  run.violation(property, seen, [from, to]);
}
