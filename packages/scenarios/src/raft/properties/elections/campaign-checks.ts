/**
 * Checks pre-votes (dissertation 9.6), elections started by a leadership transfer (3.10), and the reasons for granting
 * or refusing votes (§5.2, §5.4.1; 4.2.3). Mistakes here rarely break safety, but they cost the cluster its leader.
 */
import {
  NOBODY,
  type PreVote,
  type PreVoteRequest,
  type RaftState,
  type RequestVote,
  type Vote,
} from '@barksim/barkfs-nodes/raft';
import type { NodeId } from '@barksim/authoring';
import type { Reporter, WorldView } from '@barksim/authoring/protocols';
import {
  durableEntry,
  durableHardState,
  durableSnapshot,
  durableTerm,
  lastDurableIndex,
} from '../observed/disk-state.ts';
import { hadDiskFault } from '../../../disk-faults.ts';
import { countIn, isQuorum, voterSetsOf } from '../observed/node-sets.ts';
import {
  PRE_ELECTED,
  PRE_VOTE_POSSIBLE,
  PRE_VOTE_TERM_DURABLE,
  PRE_VOTES_CHANGE_NOTHING,
  STANDS_WHEN_ASKED,
  VOTERS_STICK,
  VOTES_IN_TERM_ASKED,
  VOTES_REFUSED_FOR_CAUSE,
} from '../property-names.ts';
import { messageOf } from '../observed/raft-event.ts';
import type { WatchedNode } from '../observed/watched-node.ts';

/** Number of terms kept in each list. Paused nodes may still handle messages of earlier terms. */
const TERMS_KEPT = 16;

/** The latest attempts of a node to become leader. */
interface Campaign {
  /** The latest pre-vote attempt, its term, and the nodes that have granted a pre-vote (a bit set). */
  round: number;
  term: number;
  preVotes: number;
  /** Terms whose leaders have sent TimeoutNow to the node. The latest is last. */
  timeoutNowTerms: number[];
  /** Terms in which the node has started an election for a leadership transfer. The latest is last. */
  transferTerms: number[];
  /** The first vote request of the latest election. A snapshot may extend the log of a candidate later. */
  request: Pick<RequestVote, 'term' | 'lastLogIndex' | 'lastLogTerm'>;
  /** The latest term that the node has led. */
  ledTerm: number;
}

export class CampaignChecks {
  /** Indexed by candidate. */
  memory: Campaign[] = [];
  readonly #view: WorldView;
  readonly #report: Reporter;

  constructor(view: WorldView, report: Reporter, clusterSize: number) {
    this.#view = view;
    this.#report = report;
    for (let node = 0; node < clusterSize; node += 1) {
      this.memory.push({
        round: -1,
        term: 0,
        preVotes: 0,
        timeoutNowTerms: [],
        transferTerms: [],
        request: { term: 0, lastLogIndex: 0, lastLogTerm: 0 },
        ledTerm: 0,
      });
    }
  }

  /** Whether the leader of the term has sent TimeoutNow to the node. */
  hasTimeoutNow(node: NodeId, term: number): boolean {
    return this.memory[node]!.timeoutNowTerms.includes(term);
  }

  /** Returns the nodes that have granted a pre-vote in the latest attempt, delivered or not. */
  preVotesOf(candidate: NodeId): number {
    return this.memory[candidate]!.preVotes;
  }

  onTimeoutNow(target: NodeId, term: number): void {
    remember(this.memory[target]!.timeoutNowTerms, term);
  }

  onRequestVote(candidate: NodeId, { term, lastLogIndex, lastLogTerm, transfer }: RequestVote): void {
    const campaign = this.memory[candidate]!;
    if (term !== campaign.request.term) campaign.request = { term, lastLogIndex, lastLogTerm };
    if (!transfer) return;
    remember(campaign.transferTerms, term);
    if (campaign.timeoutNowTerms.includes(term - 1)) return;
    this.#report.violation(
      STANDS_WHEN_ASKED,
      `${this.#view.nameOf(candidate)} requests votes for a leadership transfer in term ${term} only after TimeoutNow of term ${term - 1}`,
      'it was not sent one',
      [candidate],
    );
  }

  onVoteGranted(voter: NodeId, candidate: NodeId, { term, requestTerm }: Vote): void {
    if (requestTerm === term) return;
    this.#report.violation(
      VOTES_IN_TERM_ASKED,
      `${this.#view.nameOf(voter)} votes for ${this.#view.nameOf(candidate)} in term ${requestTerm}, the term of the request`,
      `it votes in term ${term}`,
      [voter, candidate],
    );
  }

  /** The Raft kit checks this for all other messages. */
  #checkTermIsDurable(node: NodeId, term: number): void {
    const durable = durableTerm(this.#view, node);
    if (durable >= term || hadDiskFault(this.#view, node)) return;
    this.#report.violation(
      PRE_VOTE_TERM_DURABLE,
      `term ${term} is durable at ${this.#view.nameOf(node)} before it takes part in a pre-vote in that term`,
      `its durable term is ${durable}`,
      [node],
    );
  }

  onPreVoteRequest(candidate: NodeId, { round, term }: PreVoteRequest): void {
    this.#checkTermIsDurable(candidate, term);
    const campaign = this.memory[candidate]!;
    if (campaign.round === round) return;
    campaign.round = round;
    campaign.term = term;
    campaign.preVotes = 0;
  }

  onPreVote(voter: NodeId, candidate: NodeId, preVote: PreVote, { sentVoteTerm, sentVote }: WatchedNode): void {
    this.#checkTermIsDurable(voter, preVote.term);
    const campaign = this.memory[candidate]!;
    if (!preVote.granted || preVote.round !== campaign.round) return;
    campaign.preVotes |= 1 << voter;
    const nextTerm = campaign.term + 1;
    // Messages leave in the order of the decisions, so the vote was granted before the pre-vote.
    if (preVote.term === nextTerm && sentVoteTerm === nextTerm && sentVote >= 0 && sentVote !== candidate) {
      this.#report.violation(
        PRE_VOTE_POSSIBLE,
        `${this.#view.nameOf(voter)} grants ${this.#view.nameOf(candidate)} a pre-vote only if it has not voted for another candidate`,
        `it has voted for ${this.#view.nameOf(sentVote)} in term ${nextTerm}`,
        [voter, candidate],
      );
    }
    if (preVote.term <= nextTerm) return;
    this.#report.violation(
      PRE_VOTE_POSSIBLE,
      `${this.#view.nameOf(voter)} grants a pre-vote for term ${nextTerm} only if it is in no later term`,
      `it is in term ${preVote.term}`,
      [voter, candidate],
    );
  }

  /**
   * Checks a refusal in the term of the candidate. Says nothing if this term or a later one has a leader, because the
   * log of the voter may have become shorter since.
   */
  onVoteRefused(voter: NodeId, candidate: NodeId, term: number): void {
    const hardState = durableHardState(this.#view, voter);
    if (hardState === undefined || hardState.currentTerm !== term) return;
    if (this.memory.some(({ ledTerm }) => ledTerm >= term)) return;
    if (hardState.votedFor !== NOBODY && hardState.votedFor !== candidate) return;
    const state: RaftState = this.#view.stateOf(candidate);
    if (state.role !== 'candidate' || state.currentTerm !== term) return;
    const snapshot = durableSnapshot(this.#view, voter);
    const lastIndex = lastDurableIndex(this.#view, voter);
    const lastEntry = durableEntry(this.#view, voter, lastIndex);
    const isUnreadable = lastEntry === undefined && lastIndex > (snapshot?.lastIndex ?? 0);
    if (isUnreadable) return;
    const lastTerm = lastEntry?.term ?? snapshot?.lastTerm ?? 0;
    const { request } = this.memory[candidate]!;
    const isMoreUpToDate =
      lastTerm > request.lastLogTerm || (lastTerm === request.lastLogTerm && lastIndex > request.lastLogIndex);
    if (request.term !== term || isMoreUpToDate) return;
    this.#report.violation(
      VOTES_REFUSED_FOR_CAUSE,
      `${this.#view.nameOf(voter)} refuses its vote in term ${term} only after another vote, or if its log is more up to date than that of ${this.#view.nameOf(candidate)}`,
      `it has not voted, and its log ends at entry ${lastIndex} of term ${lastTerm}, the candidate's at entry ${request.lastLogIndex} of term ${request.lastLogTerm}`,
      [voter, candidate],
    );
  }

  /** Checks a running node whose term, vote, role or leader has changed. */
  onRoleChange(node: NodeId, watched: WatchedNode, state: RaftState): void {
    if (messageOf(this.#view)?.type === 'pre-vote-request') this.#reportChange(node, watched, state);
    const { currentTerm, votedFor, role } = state;
    if (role === 'leader') this.memory[node]!.ledTerm = currentTerm;
    if (currentTerm === watched.term && votedFor === watched.votedFor) return;
    if (role === 'candidate') this.#onCandidate(node, state);
    else if (state.options.checkQuorum && votedFor >= 0 && votedFor !== node) this.#onVote(node, watched, state);
  }

  #reportChange(node: NodeId, { term, votedFor, role }: WatchedNode, state: RaftState): void {
    this.#report.violation(
      PRE_VOTES_CHANGE_NOTHING,
      `${this.#view.nameOf(node)} is still ${role} of term ${term} with a vote for node ${votedFor} after a pre-vote request`,
      `it is ${state.role} of term ${state.currentTerm} with a vote for node ${state.votedFor}`,
      [node, this.#view.handledFrom],
    );
  }

  #onCandidate(node: NodeId, state: RaftState): void {
    if (!state.options.preVote || state.standsForTransfer) return;
    const preVotes = this.preVotesOf(node) | (1 << node);
    const voters = voterSetsOf(state.configuration);
    if (isQuorum(preVotes, voters)) return;
    this.#report.violation(
      PRE_ELECTED,
      `${this.#view.nameOf(node)} starts an election in term ${state.currentTerm} only with pre-votes of a quorum`,
      `it has pre-votes of ${countIn(preVotes, voters)} in this attempt`,
      [node],
    );
  }

  /** A node that has just booted may have heard from a leader shortly before its restart. */
  #onVote(node: NodeId, { bootedAtMicros }: WatchedNode, state: RaftState): void {
    const { currentTerm, votedFor, leaderHeardAtMicros, options } = state;
    if (this.memory[votedFor]!.transferTerms.includes(currentTerm)) return;
    const silence = this.#view.monotonicClockOf(node) - Math.max(leaderHeardAtMicros, bootedAtMicros);
    if (silence >= options.electionTimeoutMinMicros) return;
    this.#report.violation(
      VOTERS_STICK,
      `${this.#view.nameOf(node)} ignores candidates until it has not heard from a leader for ${options.electionTimeoutMinMicros} us`,
      `it votes for ${this.#view.nameOf(votedFor)} in term ${currentTerm}, ${silence} us after it heard from a leader or booted`,
      [node, votedFor],
    );
  }
}

function remember(terms: number[], term: number): void {
  if (terms.includes(term)) return;
  terms.push(term);
  if (terms.length > TERMS_KEPT) terms.shift();
}
