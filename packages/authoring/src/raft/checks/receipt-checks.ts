/**
 * Checks how a state machine reacts to the message that an event delivers (figure 2). Its new view is already known. A
 * process may handle the message later or never, so `reply-checks.ts` judges it by its replies.
 */
import { describeEnd, isEligible } from './election-checks.ts';
import { isCampaigning } from './known-node.ts';
import { allOf, countIn, has, isQuorum, NOBODY } from '../quorums.ts';
import type { MessageOf } from '../view-reader.ts';
import type { WatchedRun } from './watched-run.ts';

/** Returns the Raft node whose message the event delivers, or `NOBODY`. */
export function senderOfEvent({ world, reader }: WatchedRun): number {
  const from = world.handledFrom - reader.firstId;
  return from >= 0 && from < reader.count ? from : NOBODY;
}

/** `termBefore` is the term of the node before the event. */
export function checkReceived(run: WatchedRun, node: number, from: number, termBefore: number): void {
  const known = run.memory.nodes[node]!;
  const message = known.hasLostData ? undefined : run.reader.message(run.world.handled);
  if (message === undefined || message.term < known.term || !has(allOf(known.members), from)) return;
  if (message.term === known.term && known.term !== termBefore && known.vote === node && known.role === 'follower') {
    const seen = `${run.name(node)} learns of term ${known.term} from ${run.name(from)}, and has a vote for itself in it`;
    run.violation('raft/votes-for-candidate', seen, [node, from]);
  }
  if (message.type === 'request-vote') {
    // A node may ignore candidates (dissertation 4.2.3). If it adopts the term, it has not done so.
    if (message.term === known.term && known.term !== termBefore) checkVoteGranted(run, node, from, message);
  } else if (message.term > known.term) {
    const seen = `${run.name(node)} receives term ${message.term} from ${run.name(from)}, and stays in term ${known.term}`;
    run.violation('raft/later-term-adopted', seen, [node, from]);
  } else if (message.type === 'vote') {
    if (message.granted && known.role === 'candidate') countVote(run, node, from);
  } else if (message.type === 'append-entries') {
    if (run.kit.electionMicros !== undefined) known.heardAtMicros = run.clockOf(node);
    if (!isCampaigning(known)) return;
    const seen = `${run.name(node)} receives AppendEntries of its term ${known.term} from ${run.name(from)}, and stays ${known.role}`;
    run.violation('raft/role-transitions', seen, [node, from]);
  }
}

type VoteRequest = MessageOf<'request-vote'>;

export function checkVoteGranted(run: WatchedRun, voter: number, candidate: number, request: VoteRequest): void {
  const known = run.memory.nodes[voter]!;
  const isFree = known.votedFor !== undefined && known.vote === NOBODY;
  if (!isFree || !has(known.members.voters | known.members.outgoing, candidate) || !isEligible(run, request, known))
    return;
  const seen = `${run.name(voter)} does not vote for ${run.name(candidate)} in term ${request.term}, whose log ends with ${describeEnd(request)}`;
  run.violation('raft/grants-vote', seen, [voter, candidate]);
}

/** Requires that the candidate has sent its own vote as a message. Otherwise it may be waiting for a sync. */
function countVote(run: WatchedRun, candidate: number, voter: number): void {
  const known = run.memory.nodes[candidate]!;
  known.receivedVotes |= 1 << voter;
  if (!isQuorum(known.receivedVotes, known.members) || !has(known.receivedVotes, candidate)) return;
  const seen = `${run.name(candidate)} has the votes of ${countIn(known.receivedVotes, known.members)} in term ${known.term}, and stays candidate`;
  run.violation('raft/role-transitions', seen, [candidate]);
}
