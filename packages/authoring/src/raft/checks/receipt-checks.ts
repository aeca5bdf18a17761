/**
 * Checks how a state machine node reacts to a message (Raft paper, figure 2), once its new state has been recorded. A
 * node that runs a process might handle a message later or not at all, so `reply-checks.ts` checks its replies instead.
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

/** Checks the node's reaction to the delivered message. `termBefore` is its term before the event. */
export function checkReceived(run: WatchedRun, node: number, from: number, termBefore: number): void {
  const known = run.memory.nodes[node]!;
  const message = known.hasLostData ? undefined : run.reader.message(run.world.handled);
  if (message === undefined || message.term < known.term || !has(allOf(known.members), from)) return;
  if (message.term === known.term && known.term !== termBefore && known.vote === node && known.role === 'follower') {
    const seen = `${run.name(node)} learns of term ${known.term} from ${run.name(from)}, but votes for itself`;
    run.violation('raft/votes-for-candidate', seen, [node, from]);
  }
  if (message.type === 'request-vote') {
    // A node may ignore a candidate (dissertation 4.2.3), but adopting its term shows that it handled the request.
    if (message.term === known.term && known.term !== termBefore) checkVoteGranted(run, node, from, message);
  } else if (message.term > known.term) {
    const receipt = `${run.name(node)} receives term ${message.term} from ${run.name(from)}`;
    run.violation('raft/later-term-adopted', `${receipt}, but stays in term ${known.term}`, [node, from]);
  } else if (message.type === 'vote') {
    if (message.granted && known.role === 'candidate') countVote(run, node, from);
  } else if (message.type === 'append-entries') {
    if (run.kit.electionMicros !== undefined) known.heardAtMicros = run.clockOf(node);
    if (!isCampaigning(known)) return;
    const receipt = `${run.name(node)} receives AppendEntries for its term ${known.term} from ${run.name(from)}`;
    run.violation('raft/role-transitions', `${receipt}, but remains a ${known.role}`, [node, from]);
  }
}

type VoteRequest = MessageOf<'request-vote'>;

export function checkVoteGranted(run: WatchedRun, voter: number, candidate: number, request: VoteRequest): void {
  const known = run.memory.nodes[voter]!;
  const isFree = known.votedFor !== undefined && known.vote === NOBODY;
  const isMember = has(known.members.voters | known.members.outgoing, candidate);
  if (!isFree || !isMember || !isEligible(run, request, known)) return;
  const refusal = `${run.name(voter)} does not vote for ${run.name(candidate)} in term ${request.term}`;
  run.violation('raft/grants-vote', `${refusal}, whose log ends with ${describeEnd(request)}`, [voter, candidate]);
}

/**
 * Reports a candidate that has a quorum but doesn't become leader. This is only checked if the candidate sends its own
 * vote to itself as a message, and has received it. Otherwise, it could still be waiting for that vote to reach the
 * disk.
 */
function countVote(run: WatchedRun, candidate: number, voter: number): void {
  const known = run.memory.nodes[candidate]!;
  known.receivedVotes |= 1 << voter;
  if (!isQuorum(known.receivedVotes, known.members) || !has(known.receivedVotes, candidate)) return;
  const voters = countIn(known.receivedVotes, known.members);
  const seen = `${run.name(candidate)} has the votes of ${voters} in term ${known.term}, but remains a candidate`;
  run.violation('raft/role-transitions', seen, [candidate]);
}
