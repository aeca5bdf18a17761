/** Checks changes of the commit index (§5.3, §5.4.2). */
import { lastLogIndex, termAt } from '@barksim/barkfs-nodes/raft';
import type { NodeId } from '@barksim/authoring';
import type { Reporter, WorldView } from '@barksim/authoring/observers';
import { hasLostDisk, hasLostEntry, holdsDurably } from './disk-state.ts';
import type { LogTable } from './log-table.ts';
import { commitNext, committedRowAt } from './log-table.ts';
import { countIn, isQuorum } from './node-sets.ts';
import {
  COMMIT_FOLLOWS_LEADER,
  COMMITS_AS_TOLD,
  COMMITS_OWN_TERM,
  COMMITTED_ON_DURABLE_QUORUM,
  MONOTONE_COMMIT,
  STATE_MACHINE_SAFETY,
  STATE_ORDER,
} from './property-names.ts';
import type { PaperState } from './raft-event.ts';
import { messageOf } from './raft-event.ts';
import type { WatchedNode } from './watched-node.ts';
import { heldEntry } from './watched-node.ts';

export class CommitChecks {
  readonly #view: WorldView;
  readonly #report: Reporter;
  readonly #clusterSize: number;

  constructor(view: WorldView, report: Reporter, clusterSize: number) {
    this.#view = view;
    this.#report = report;
    this.#clusterSize = clusterSize;
  }

  /**
   * Checks the new commit index of a running node, and updates `nodes` and `table`. `isLeader` also holds for a leader
   * that has stepped down because of this commit.
   */
  onChange(node: NodeId, isLeader: boolean, state: PaperState, nodes: readonly WatchedNode[], table: LogTable): void {
    const watched = nodes[node]!;
    const before = watched.commitIndex;
    const { commitIndex } = state;
    watched.commitIndex = commitIndex;
    if (commitIndex < before || commitIndex > lastLogIndex(state) || state.lastApplied > commitIndex) {
      this.#reportOrder(node, before, state);
    } else if (isLeader) {
      this.#onLeaderCommit(node, before, state, nodes, table);
    } else {
      this.#onFollowerCommit(node, before, state, table);
    }
  }

  #reportOrder(node: NodeId, before: number, state: PaperState): void {
    const hasDecreased = state.commitIndex < before;
    this.#report.violation(
      hasDecreased ? MONOTONE_COMMIT : STATE_ORDER,
      hasDecreased
        ? `the commit index of ${this.#view.nameOf(node)} never decreases from ${before} while it runs`
        : `applied <= committed <= last log index at ${this.#view.nameOf(node)}`,
      `applied ${state.lastApplied}, committed ${state.commitIndex}, last log index ${lastLogIndex(state)}`,
      [node],
    );
  }

  #onLeaderCommit(
    node: NodeId,
    before: number,
    state: PaperState,
    nodes: readonly WatchedNode[],
    table: LogTable,
  ): void {
    const { commitIndex } = state;
    const term = termAt(state, commitIndex);
    if (term !== state.currentTerm) {
      this.#report.violation(
        COMMITS_OWN_TERM,
        `the leader of term ${state.currentTerm} advances its commit index only to entries of its own term`,
        `${this.#view.nameOf(node)} advanced it from ${before} to entry ${commitIndex} of term ${term}`,
        [node],
      );
    }
    if (!this.#isOnDurableQuorum(node, state, nodes)) {
      this.#report.violation(
        COMMITTED_ON_DURABLE_QUORUM,
        `entry ${commitIndex} of term ${term} is durable on a quorum when the leader commits it`,
        `it is durable on ${countIn(this.#durableHolders(node, commitIndex, term, nodes), nodes[node]!)}`,
        [node],
      );
    }
    this.#compareCommitted(node, before, Math.min(commitIndex, table.lastCommitted), state, table);
    while (table.lastCommitted < commitIndex)
      commitNext(table, termAt(state, table.lastCommitted + 1), state.currentTerm, this.#view.eventCount);
  }

  #onFollowerCommit(node: NodeId, before: number, state: PaperState, table: LogTable): void {
    if (state.commitIndex > table.lastCommitted) {
      this.#report.violation(
        COMMIT_FOLLOWS_LEADER,
        `a follower commits no entry after ${table.lastCommitted}, the last one that a leader has committed`,
        `${this.#view.nameOf(node)} has committed up to ${state.commitIndex}`,
        [node],
      );
      return;
    }
    const reported = reportedCommitIndex(this.#view);
    if (state.commitIndex < reported) {
      this.#report.violation(
        COMMITS_AS_TOLD,
        `${this.#view.nameOf(node)} commits up to ${reported}, as AppendEntries allows`,
        `it has committed up to ${state.commitIndex}`,
        [node],
      );
    }
    this.#compareCommitted(node, before, state.commitIndex, state, table);
  }

  #compareCommitted(node: NodeId, before: number, last: number, state: PaperState, table: LogTable): void {
    for (let index = Math.max(before, state.baseIndex) + 1; index <= last; index += 1) {
      const row = committedRowAt(table, index);
      if (row === undefined || row.entry.term === termAt(state, index)) continue;
      this.#report.violation(
        STATE_MACHINE_SAFETY,
        `every node commits the same entry ${index}, of term ${row.entry.term}`,
        `${this.#view.nameOf(node)} has committed an entry of term ${termAt(state, index)}`,
        [node],
        { evidence: row.committedIn },
      );
      return;
    }
  }

  /**
   * Whether a quorum holds the last committed entry. Nodes that have acknowledged it in this term hold it, which was
   * checked at that time. If they are too few, reads the disks of all nodes.
   *
   * Uses the configuration from before the event, because the event may have changed it.
   */
  #isOnDurableQuorum(leader: NodeId, state: PaperState, nodes: readonly WatchedNode[]): boolean {
    const { commitIndex, currentTerm } = state;
    let holders = 0;
    for (let node = 0; node < this.#clusterSize; node += 1) {
      const { acknowledgedTerm, acknowledgedIndex, term } = nodes[node]!;
      const hasAcknowledged = acknowledgedTerm === currentTerm && acknowledgedIndex >= commitIndex;
      if (hasAcknowledged && term === acknowledgedTerm) holders |= 1 << node;
    }
    const voters = nodes[leader]!;
    return (
      isQuorum(holders, voters) ||
      isQuorum(this.#durableHolders(leader, commitIndex, termAt(state, commitIndex), nodes), voters)
    );
  }

  /** Returns the nodes that hold the entry, or have acknowledged it before disk damage took it. */
  #durableHolders(leader: NodeId, index: number, term: number, nodes: readonly WatchedNode[]): number {
    let holders = 0;
    for (let node = 0; node < this.#clusterSize; node += 1) {
      const watched = nodes[node]!;
      const hasAcknowledged =
        node === leader || (watched.acknowledgedTerm >= term && watched.acknowledgedIndex >= index);
      const holds = hasLostDisk(this.#view, node)
        ? heldEntry(watched, index, term)
        : holdsDurably(this.#view, node, index, term);
      if (holds || (hasAcknowledged && hasLostEntry(this.#view, node, index))) holders |= 1 << node;
    }
    return holders;
  }
}

/** Returns the index up to which the delivered AppendEntries lets a follower commit (§5.3), or 0 for other events. */
export function reportedCommitIndex(view: WorldView): number {
  const message = messageOf(view);
  if (message === undefined || message.type !== 'append-entries') return 0;
  return Math.min(message.leaderCommit, message.prevLogIndex + message.entries.length);
}
