/**
 * Checks how candidates and leaders react to replies:
 *
 * - A candidate becomes leader once it has votes from a quorum (§5.2).
 * - A pre-candidate counts only pre-votes from its current attempt (dissertation 9.6).
 * - With CheckQuorum, a leader steps down if it has not heard from a quorum for an election timeout (6.2).
 *
 * The checks count delivered messages themselves. A node is tracked only while a reply can change the outcome: always
 * for candidates and pre-candidates, and for a leader until it has heard from a quorum.
 */
import { isVoter, type HeartbeatDue, type RaftMessage, type RaftState } from '@barksim/barkfs-nodes/raft';
import type { NodeId } from '@barksim/authoring';
import type { Reporter, WorldView } from '@barksim/authoring/protocols';
import type { CampaignChecks } from './campaign-checks.ts';
import { countIn, isQuorum, voterSetsOf } from '../observed/node-sets.ts';
import { LEADS_WHEN_ELECTED, LEADS_WITH_QUORUM, PRE_ELECTED } from '../property-names.ts';
import { messageOf } from '../observed/raft-event.ts';
import type { WatchedNode } from '../observed/watched-node.ts';
import { TRACK_QUORUM } from '../observed/watched-node.ts';

/** The nodes that have replied since the last quorum check or the start of the election, as bit sets. */
interface QuorumContact {
  /** Nodes whose reply may count toward a quorum. */
  heard: number;
  /** Nodes whose reply the leader must count, because they have been members ever since sending it. */
  counted: number;
  /** Log index of the configuration in which the nodes in `counted` formed a quorum, or -1. */
  quorumOf: number;
}

export class QuorumContactChecks {
  /** The peers that each node has heard from, indexed by node id. */
  memory: QuorumContact[] = [];
  readonly #view: WorldView;
  readonly #report: Reporter;
  readonly #campaigns: CampaignChecks;

  constructor(view: WorldView, report: Reporter, clusterSize: number, campaigns: CampaignChecks) {
    this.#view = view;
    this.#report = report;
    this.#campaigns = campaigns;
    for (let node = 0; node < clusterSize; node += 1) this.memory.push({ heard: 0, counted: 0, quorumOf: -1 });
  }

  /** Counts the replies that a candidate or leader receives, and checks that it reacts correctly to them. */
  afterEvent(node: NodeId, watched: WatchedNode, state: RaftState): void {
    const { role, currentTerm, quorumCheckAtMicros } = state;
    if (role !== 'leader') {
      watched.quorumCheckAtMicros = quorumCheckAtMicros;
      if (role === 'candidate' && watched.role === role && watched.term === currentTerm) this.#onVote(node, state);
      else if (role === 'pre-candidate') this.#onPreVote(node, state);
      return;
    }
    const wasLeader = watched.role === 'leader' && watched.term === currentTerm;
    if (wasLeader && quorumCheckAtMicros === watched.quorumCheckAtMicros) {
      this.#onLeaderEvent(node, watched, state);
      return;
    }
    if (wasLeader && state.options.checkQuorum) this.#onQuorumCheck(node, state);
    watched.quorumCheckAtMicros = quorumCheckAtMicros;
    setTracked(watched, state.options.checkQuorum);
    this.#resetContact(node, 1 << node);
  }

  /** Starts or stops counting the replies that a node receives, depending on its new role. */
  onRoleChange(node: NodeId, watched: WatchedNode, state: RaftState): void {
    if (state.role === 'pre-candidate') {
      setTracked(watched, true);
    } else if (state.role === 'candidate') {
      setTracked(watched, true);
      // Start with no votes: the candidate's own vote is delivered as a message too.
      this.#resetContact(node, 0);
    } else if (state.role !== 'leader') {
      setTracked(watched, false);
      if (watched.role === 'leader' && state.role === 'follower' && watched.term === state.currentTerm)
        this.#onSteppedDown(node, watched, state);
    }
  }

  #resetContact(node: NodeId, heard: number): void {
    const contact = this.memory[node]!;
    contact.heard = heard;
    contact.counted = heard;
    contact.quorumOf = -1;
  }

  /** Checks that a candidate becomes leader once a quorum has voted for it in its current term (§5.2). */
  #onVote(node: NodeId, state: RaftState): void {
    const message = messageOf(this.#view);
    if (message === undefined || message.type !== 'vote' || !message.granted || message.term !== state.currentTerm)
      return;
    const contact = this.memory[node]!;
    contact.heard |= 1 << this.#view.handledFrom;
    const voters = voterSetsOf(state.configuration);
    if (!isQuorum(contact.heard, voters)) return;
    this.#report.violation(
      LEADS_WHEN_ELECTED,
      `${this.#view.nameOf(node)} becomes leader of term ${state.currentTerm} once it has votes from a quorum`,
      `it has votes from ${countIn(contact.heard, voters)} and is still a ${state.role}`,
      [node],
    );
  }

  /** Checks that a pre-candidate doesn't count real votes, or pre-votes from an earlier attempt (dissertation 9.6). */
  #onPreVote(node: NodeId, state: RaftState): void {
    const message = messageOf(this.#view);
    if (message === undefined || (message.type !== 'vote' && message.type !== 'pre-vote')) return;
    const voter = this.#view.handledFrom;
    const hasGranted = (this.#campaigns.preVotesOf(node) & (1 << voter)) !== 0;
    if (voter === node || state.votes[voter] !== true || hasGranted) return;
    this.#report.violation(
      PRE_ELECTED,
      `${this.#view.nameOf(node)} counts only pre-votes granted in its current attempt`,
      `it counted a ${message.type} from ${this.#view.nameOf(voter)}, which granted no pre-vote in this attempt`,
      [node, voter],
    );
  }

  #onLeaderEvent(node: NodeId, watched: WatchedNode, state: RaftState): void {
    const message = messageOf(this.#view) as RaftMessage | HeartbeatDue | undefined;
    if (message === undefined) return;
    let isCounted = true;
    switch (message.type) {
      case 'heartbeat':
        this.#checkDeadline(node, state);
        return;
      case 'append-reply':
      case 'entries-lost':
      case 'snapshot-chunk-reply':
      case 'snapshot-reply':
        isCounted = message.memberSession === state.memberSession[this.#view.handledFrom];
        break;
      case 'read-round-reply':
        break;
      default:
        return;
    }
    if (message.term !== state.currentTerm) return;
    const contact = this.memory[node]!;
    const bit = 1 << this.#view.handledFrom;
    contact.heard |= bit;
    if (!isCounted || (contact.counted & bit) !== 0) return;
    contact.counted |= bit;
    if (!isQuorum(contact.counted, voterSetsOf(state.configuration))) return;
    contact.quorumOf = state.configurationIndex;
    setTracked(watched, false);
  }

  /** Reports a leader that skipped its quorum check at the first heartbeat after the deadline (dissertation 6.2). */
  #checkDeadline(node: NodeId, state: RaftState): void {
    const late = this.#view.monotonicClockOf(node) - state.quorumCheckAtMicros;
    if (!state.options.checkQuorum || late < 0) return;
    this.#report.violation(
      LEADS_WITH_QUORUM,
      `${this.#view.nameOf(node)}, leader of term ${state.currentTerm}, checks once per election timeout that it ` +
        'has heard from a quorum',
      `the check is ${late} us overdue`,
      [node],
    );
  }

  /**
   * Verifies that a leader that passed CheckQuorum really heard from a quorum since the last check (dissertation 6.2).
   * After a membership change, a quorum of the previous configuration also counts.
   */
  #onQuorumCheck(node: NodeId, state: RaftState): void {
    const { heard, quorumOf } = this.memory[node]!;
    const voters = voterSetsOf(state.configuration);
    if (quorumOf >= 0 || isQuorum(heard, voters)) return;
    this.#report.violation(
      LEADS_WITH_QUORUM,
      `${this.#view.nameOf(node)} stays leader of term ${state.currentTerm} only if it has heard from a quorum ` +
        'since its last check',
      `it has heard from ${countIn(heard, voters)}, itself included`,
      [node],
    );
  }

  /** Checks that a leader that stepped down mid-term was removed or failed CheckQuorum (dissertation 4.2.2, 6.2). */
  #onSteppedDown(node: NodeId, watched: WatchedNode, state: RaftState): void {
    const { options, configuration, configurationIndex } = state;
    if (!isVoter(configuration, node) && configurationIndex <= state.commitIndex) return;
    const { counted, quorumOf } = this.memory[node]!;
    const voters = voterSetsOf(configuration);
    const hasHeard = quorumOf === configurationIndex || (quorumOf < 0 && isQuorum(counted, voters));
    const isCheckDue = this.#view.monotonicClockOf(node) >= watched.quorumCheckAtMicros;
    if (options.checkQuorum && isCheckDue && !hasHeard) return;
    this.#report.violation(
      LEADS_WITH_QUORUM,
      `${this.#view.nameOf(node)} stays leader of term ${state.currentTerm} until it sees a later term, is ` +
        'removed, or fails a quorum check',
      `it became ${state.role} ${hasHeard ? 'although it had heard from a quorum' : 'when no quorum check was due'}`,
      [node],
    );
  }
}

function setTracked(watched: WatchedNode, isTracked: boolean): void {
  watched.trackedFor = isTracked ? watched.trackedFor | TRACK_QUORUM : watched.trackedFor & ~TRACK_QUORUM;
}
