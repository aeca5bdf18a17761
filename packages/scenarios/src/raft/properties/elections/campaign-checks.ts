/**
 * Checks pre-votes (dissertation 9.6), elections started by a leadership transfer (3.10), and the reasons for granting
 * or refusing votes (§5.2, §5.4.1; 4.2.3). Mistakes here rarely break safety, but can leave the cluster leaderless.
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

/** How many terms with a leadership transfer to remember per node. A paused node may handle a message much later. */
const TERMS_KEPT = 16;

/** A node's most recent attempts to become leader. */
interface Campaign {
  /** The latest pre-vote attempt, its term, and the nodes that have granted a pre-vote (a bit set). */
  round: number;
  term: number;
  preVotes: number;
  /** Terms in which the leader sent this node TimeoutNow, oldest first. */
  timeoutNowTerms: number[];
  /** Terms in which this node started an election because of a leadership transfer, oldest first. */
  transferTerms: number[];
  /** Where the log ended when the node first asked for votes in this election. It may install a snapshot afterward. */
  request: Pick<RequestVote, 'term' | 'lastLogIndex' | 'lastLogTerm'>;
  /** The latest term in which this node was leader. */
  ledTerm: number;
}

export class CampaignChecks {
  /** Each node's latest election attempts, indexed by node id. */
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

  /** Returns a bit set of the nodes that granted the candidate's latest pre-vote, even if their replies were lost. */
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
      `${this.#view.nameOf(candidate)} requests votes for a leadership transfer in term ${term} only after ` +
        `receiving TimeoutNow in term ${term - 1}`,
      'no TimeoutNow was sent to it',
      [candidate],
    );
  }

  onVoteGranted(voter: NodeId, candidate: NodeId, { term, requestTerm }: Vote): void {
    if (requestTerm === term) return;
    this.#report.violation(
      VOTES_IN_TERM_ASKED,
      `${this.#view.nameOf(voter)} votes for ${this.#view.nameOf(candidate)} in the requested term (${requestTerm})`,
      `it voted in term ${term}`,
      [voter, candidate],
    );
  }

  /** Checks that a node's term is durable before it sends a pre-vote message. `raftKit` checks other messages. */
  #checkTermIsDurable(node: NodeId, term: number): void {
    const durable = durableTerm(this.#view, node);
    if (durable >= term || hadDiskFault(this.#view, node)) return;
    this.#report.violation(
      PRE_VOTE_TERM_DURABLE,
      `term ${term} is durable on ${this.#view.nameOf(node)} before it takes part in a pre-vote in that term`,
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
    // Messages are sent in the order they were produced, so the vote was granted before the pre-vote.
    if (preVote.term === nextTerm && sentVoteTerm === nextTerm && sentVote >= 0 && sentVote !== candidate) {
      this.#report.violation(
        PRE_VOTE_POSSIBLE,
        `${this.#view.nameOf(voter)} grants ${this.#view.nameOf(candidate)} a pre-vote only if it has not voted ` +
          'for another candidate',
        `it voted for ${this.#view.nameOf(sentVote)} in term ${nextTerm}`,
        [voter, candidate],
      );
    }
    if (preVote.term <= nextTerm) return;
    this.#report.violation(
      PRE_VOTE_POSSIBLE,
      `${this.#view.nameOf(voter)} grants a pre-vote for term ${nextTerm} only if it hasn't moved past that term`,
      `it is in term ${preVote.term}`,
      [voter, candidate],
    );
  }

  /**
   * Checks that a voter in the candidate's term had a reason to deny its vote. Skipped once this term or a later one
   * has a leader, because that leader may have truncated the voter's log in the meantime.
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
      `${this.#view.nameOf(voter)} denies a vote in term ${term} only if it voted for another node or its log ` +
        `is more up to date than ${this.#view.nameOf(candidate)}'s`,
      `it has not voted for another node; its log ends at entry ${lastIndex} of term ${lastTerm}, and the ` +
        `candidate's ends at entry ${request.lastLogIndex} of term ${request.lastLogTerm}`,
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
      `a pre-vote request leaves ${this.#view.nameOf(node)} unchanged (${role}, term ${term}, votedFor ${votedFor})`,
      `its state changed (${state.role}, term ${state.currentTerm}, votedFor ${state.votedFor})`,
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
      `${this.#view.nameOf(node)} starts an election in term ${state.currentTerm} only with pre-votes from a quorum`,
      `it has pre-votes from ${countIn(preVotes, voters)} in this attempt`,
      [node],
    );
  }

  /**
   * Checks that a node didn't vote too soon after hearing from a leader. Booting counts as contact, because the node
   * may have heard from a leader just before it restarted.
   */
  #onVote(node: NodeId, { bootedAtMicros }: WatchedNode, state: RaftState): void {
    const { currentTerm, votedFor, leaderHeardAtMicros, options } = state;
    if (this.memory[votedFor]!.transferTerms.includes(currentTerm)) return;
    const silence = this.#view.monotonicClockOf(node) - Math.max(leaderHeardAtMicros, bootedAtMicros);
    if (silence >= options.electionTimeoutMinMicros) return;
    this.#report.violation(
      VOTERS_STICK,
      `${this.#view.nameOf(node)} ignores candidates for ${options.electionTimeoutMinMicros} us after hearing from ` +
        'a leader',
      `it voted for ${this.#view.nameOf(votedFor)} in term ${currentTerm}, ${silence} us after it heard from a ` +
        'leader or booted',
      [node, votedFor],
    );
  }
}

function remember(terms: number[], term: number): void {
  if (terms.includes(term)) return;
  terms.push(term);
  if (terms.length > TERMS_KEPT) terms.shift();
}
