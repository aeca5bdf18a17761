/** Checks terms, votes and leaders over the whole run (§5.1, §5.2). */
import type { Vote } from '@barksim/barkfs-nodes/raft';
import type { NodeId } from '@barksim/authoring';
import type { Reporter, WorldView } from '@barksim/authoring/observers';
import { countIn, isQuorum, voterSetsOf } from './node-sets.ts';
import {
  ELECTED_BY_QUORUM,
  ELECTION_SAFETY,
  MESSAGE_TERMS,
  MONOTONE_TERM,
  ROLE_TRANSITIONS,
  VOTE_ONCE,
  VOTES_IN_TERM_ASKED,
} from './property-names.ts';
import type { PaperState } from './raft-event.ts';
import type { WatchedNode } from './watched-node.ts';

interface TermRecord {
  /** The votes that were sent to each candidate: bit sets of voters. */
  votes: number[];
  /** The leader, or -1. */
  leader: NodeId;
  /** Index of the event in which it became leader. */
  electedIn: number;
}

export class ElectionChecks {
  /** By term. Terms below the durable terms of all nodes are removed. */
  memory: Map<number, TermRecord> = new Map();
  readonly #view: WorldView;
  readonly #report: Reporter;
  readonly #clusterSize: number;

  constructor(view: WorldView, report: Reporter, clusterSize: number) {
    this.#view = view;
    this.#report = report;
    this.#clusterSize = clusterSize;
  }

  /** Returns -1 if the term has no leader. */
  leaderOf(term: number): NodeId {
    return this.memory.get(term)?.leader ?? -1;
  }

  onVoteSent(voter: NodeId, candidate: NodeId, { term, requestTerm }: Vote): void {
    if (requestTerm !== term) {
      this.#report.violation(
        VOTES_IN_TERM_ASKED,
        `${this.#view.nameOf(voter)} votes for ${this.#view.nameOf(candidate)} in term ${requestTerm}, the term of the request`,
        `it votes in term ${term}`,
        [voter, candidate],
      );
    }
    const { votes } = this.#record(term);
    const bit = 1 << voter;
    for (let other = 0; other < this.#clusterSize; other += 1) {
      if (other === candidate || (votes[other]! & bit) === 0) continue;
      this.#report.violation(
        VOTE_ONCE,
        `${this.#view.nameOf(voter)} votes once in term ${term}`,
        `it voted for ${this.#view.nameOf(other)}, and now for ${this.#view.nameOf(candidate)}`,
        [voter, other, candidate],
      );
    }
    votes[candidate]! |= bit;
  }

  /** Checks a running node whose term, vote, role or leader has changed. */
  onRoleChange(node: NodeId, watched: WatchedNode, state: PaperState): void {
    const { currentTerm, votedFor, role, leader } = state;
    if (currentTerm < watched.term) {
      this.#report.violation(
        MONOTONE_TERM,
        `the term of ${this.#view.nameOf(node)} never decreases`,
        `it changed from ${watched.term} to ${currentTerm}`,
        [node],
      );
    }
    if (currentTerm === watched.term && watched.votedFor >= 0 && votedFor !== watched.votedFor) {
      this.#report.violation(
        VOTE_ONCE,
        `${this.#view.nameOf(node)} keeps its vote for node ${watched.votedFor} in term ${currentTerm}`,
        `its vote changed to node ${votedFor}`,
        [node],
      );
    }
    if (role !== watched.role) {
      this.#report.sometimes(`raft/${watched.role}-to-${role}`);
      this.#checkTransition(node, watched, state);
    }
    if (role === 'leader' && (watched.role !== 'leader' || currentTerm !== watched.term)) this.#onLeader(node, state);
    if (leader >= 0 && this.leaderOf(currentTerm) !== leader) this.#reportLeader(node, state);
  }

  /** The node has accepted a message of an earlier term, or of a node that is no leader. */
  #reportLeader(node: NodeId, { currentTerm, leader }: PaperState): void {
    const elected = this.leaderOf(currentTerm);
    this.#report.violation(
      MESSAGE_TERMS,
      `${this.#view.nameOf(node)} follows the leader of its term ${currentTerm}`,
      `it follows ${this.#view.nameOf(leader)}, but ${elected < 0 ? 'the term has no leader' : `${this.#view.nameOf(elected)} is the leader`}`,
      [node, leader],
    );
  }

  /** A node that boots still has the term and the vote that it has sent. */
  onBoot(node: NodeId, { sentTerm, sentVote }: WatchedNode, { currentTerm, votedFor }: PaperState): void {
    // Negated, because a faulty node may boot with an undefined term.
    if (!(currentTerm >= sentTerm)) {
      this.#report.violation(
        MONOTONE_TERM,
        `after its restart, ${this.#view.nameOf(node)} has at least term ${sentTerm}, which it has sent`,
        `its term is ${currentTerm}`,
        [node],
      );
    } else if (currentTerm === sentTerm && sentVote >= 0 && votedFor !== sentVote) {
      this.#report.violation(
        VOTE_ONCE,
        `after its restart, ${this.#view.nameOf(node)} keeps its vote for node ${sentVote} in term ${currentTerm}`,
        `its vote is ${votedFor}`,
        [node],
      );
    }
  }

  #checkTransition(node: NodeId, watched: WatchedNode, { role }: PaperState): void {
    const isAllowed =
      role === 'leader' ? watched.role === 'candidate' : role === 'follower' || watched.role !== 'leader';
    if (isAllowed) return;
    this.#report.violation(
      ROLE_TRANSITIONS,
      'only candidates become leaders, and leaders become followers only',
      `${this.#view.nameOf(node)} changed from ${watched.role} to ${role}`,
      [node],
    );
  }

  #onLeader(node: NodeId, { currentTerm, configuration }: PaperState): void {
    const record = this.#record(currentTerm);
    if (record.leader >= 0 && record.leader !== node) {
      this.#report.violation(
        ELECTION_SAFETY,
        `term ${currentTerm} has one leader`,
        `${this.#view.nameOf(record.leader)} was its leader, and now ${this.#view.nameOf(node)} is`,
        [record.leader, node],
        { evidence: record.electedIn },
      );
    }
    record.leader = node;
    record.electedIn = this.#view.eventCount;
    const votes = record.votes[node]!;
    const voters = voterSetsOf(configuration);
    if (isQuorum(votes, voters)) return;
    this.#report.violation(
      ELECTED_BY_QUORUM,
      `the leader of term ${currentTerm} has votes from a quorum of its configuration`,
      `${this.#view.nameOf(node)} became leader with votes from ${countIn(votes, voters)}`,
      [node],
    );
  }

  #record(term: number): TermRecord {
    let record = this.memory.get(term);
    if (record === undefined) {
      const votes: number[] = [];
      for (let node = 0; node < this.#clusterSize; node += 1) votes.push(0);
      record = { votes, leader: -1, electedIn: 0 };
      this.memory.set(term, record);
    }
    return record;
  }

  removeTermsBelow(term: number): void {
    for (const known of this.memory.keys()) if (known < term) this.memory.delete(known);
  }
}
