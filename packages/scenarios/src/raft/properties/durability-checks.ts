/**
 * Checks that whatever a message reports is durable when the sender sends it (figure 2; dissertation 3.8, 10.2.1).
 *
 * Reads only the disk of the sender, because its handler is still running. If the disk is in a later term than the
 * message, the message is old and cannot do harm.
 */
import { termAt, type AppendReply, type SnapshotReply, type Vote } from '@barksim/barkfs-nodes/raft';
import type { NodeId } from '@barksim/authoring';
import type { Reporter, WorldView } from '@barksim/authoring/observers';
import {
  durableEntry,
  durableHardState,
  durableSnapshot,
  durableTerm,
  isDamaged,
  lastDurableIndex,
} from './disk-state.ts';
import { ACKNOWLEDGED_NOT_REFUSED, DURABLE_BEFORE_SEND } from './property-names.ts';
import type { PaperState } from './raft-event.ts';
import type { WatchedNode } from './watched-node.ts';

type MessageWithTerm = Pick<AppendReply, 'term'> & { readonly type: string };

export class DurabilityChecks {
  readonly #view: WorldView;
  readonly #report: Reporter;

  constructor(view: WorldView, report: Reporter) {
    this.#view = view;
    this.#report = report;
  }

  /** Only the first message of a term needs a look at the disk. */
  onTerm(from: NodeId, { term, type }: MessageWithTerm, watched: WatchedNode): void {
    if (term <= watched.sentTerm) return;
    watched.sentTerm = term;
    watched.sentVote = -1;
    const durable = durableTerm(this.#view, from);
    if (durable >= term) return;
    this.#report.violation(
      DURABLE_BEFORE_SEND,
      `term ${term} is durable at ${this.#view.nameOf(from)} before it sends ${type} of that term`,
      `its durable term is ${durable}`,
      [from],
    );
  }

  onVote(voter: NodeId, candidate: NodeId, { term }: Vote, watched: WatchedNode): void {
    if (term === watched.sentTerm) watched.sentVote = candidate;
    const durable = durableHardState(this.#view, voter);
    if (durable !== undefined && durable.currentTerm > term) return;
    if (durable !== undefined && durable.currentTerm === term && durable.votedFor === candidate) return;
    this.#report.violation(
      DURABLE_BEFORE_SEND,
      `the vote of ${this.#view.nameOf(voter)} for ${this.#view.nameOf(candidate)} in term ${term} is durable before it is sent`,
      durable === undefined
        ? 'its disk has no term and no vote'
        : `its disk has term ${durable.currentTerm} and a vote for node ${durable.votedFor}`,
      [voter, candidate],
    );
  }

  onAppendReply(from: NodeId, to: NodeId, reply: AppendReply, watched: WatchedNode): void {
    const { term, matchIndex } = reply;
    if (term > watched.sentTerm) this.onTerm(from, reply, watched);
    const { acknowledgedTerm, acknowledgedIndex, acknowledgedEntries } = watched;
    // A delayed reply may acknowledge less than an earlier one.
    const isNew = term > acknowledgedTerm || (term === acknowledgedTerm && matchIndex > acknowledgedIndex);
    if (reply.success && (isNew || term === watched.lossTerm)) this.#onAcknowledged(from, to, reply, watched);
    else if (!reply.success && term === acknowledgedTerm && endsBefore(reply, acknowledgedEntries))
      this.#checkRejection(from, to, reply, watched);
  }

  /** The acknowledged entry is durable, and is the one that the leader has. Later disk damage is accepted. */
  #onAcknowledged(from: NodeId, to: NodeId, { term, matchIndex }: AppendReply, watched: WatchedNode): void {
    const entry = durableEntry(this.#view, from, matchIndex);
    const leader: PaperState = this.#view.stateOf(to);
    const isLeader = leader.role === 'leader' && leader.currentTerm === term && matchIndex > leader.baseIndex;
    const isDurable =
      entry === undefined
        ? matchIndex <= (durableSnapshot(this.#view, from)?.lastIndex ?? 0) || isDamaged(this.#view, from, matchIndex)
        : !isLeader || entry.term === termAt(leader, matchIndex);
    if (!isDurable) {
      if (durableTerm(this.#view, from) > term) return;
      this.#report.violation(
        DURABLE_BEFORE_SEND,
        `entry ${matchIndex} is durable at ${this.#view.nameOf(from)} before it acknowledges it in term ${term}`,
        entry === undefined
          ? `its durable log ends at ${lastDurableIndex(this.#view, from)}`
          : `its entry has term ${entry.term}, the leader's has term ${termAt(leader, matchIndex)}`,
        [from],
      );
    }
    // After reporting lost entries, a node acknowledges the same entries again.
    if (term === watched.acknowledgedTerm && matchIndex <= watched.acknowledgedIndex) return;
    watched.acknowledgedTerm = term;
    watched.acknowledgedIndex = matchIndex;
    watched.acknowledgedEntries = matchIndex;
  }

  /**
   * The leader ignores a rejection of entries that the follower has acknowledged, because it looks like an old message.
   * A follower that has lost entries must report the loss instead.
   */
  #checkRejection(
    from: NodeId,
    to: NodeId,
    { term, prevLogIndex, conflictIndex }: AppendReply,
    { acknowledgedEntries }: WatchedNode,
  ): void {
    const { role, currentTerm }: PaperState = this.#view.stateOf(to);
    if (role !== 'leader' || currentTerm !== term) return;
    // The follower has decided to reject before it received the entries.
    if (lastDurableIndex(this.#view, from) >= acknowledgedEntries) return;
    this.#report.violation(
      ACKNOWLEDGED_NOT_REFUSED,
      `${this.#view.nameOf(from)} reports to ${this.#view.nameOf(to)} that it has lost entries: it has acknowledged entry ${acknowledgedEntries} in term ${term}`,
      `it rejects entries after ${prevLogIndex}, and claims that its log ends at ${conflictIndex - 1}`,
      [from, to],
    );
  }

  onSnapshotReply(from: NodeId, { term, matchIndex }: SnapshotReply, watched: WatchedNode): void {
    if (
      term > watched.acknowledgedTerm ||
      (term === watched.acknowledgedTerm && matchIndex > watched.acknowledgedIndex)
    ) {
      if (term > watched.acknowledgedTerm) watched.acknowledgedEntries = 0;
      watched.acknowledgedTerm = term;
      watched.acknowledgedIndex = matchIndex;
    }
    const last = lastDurableIndex(this.#view, from);
    if (last >= matchIndex || durableTerm(this.#view, from) > term) return;
    this.#report.violation(
      DURABLE_BEFORE_SEND,
      `the snapshot up to entry ${matchIndex} is durable at ${this.#view.nameOf(from)} before it acknowledges it`,
      `its durable snapshot and log end at ${last}`,
      [from],
    );
  }
}

/** Whether a rejection says that the log ends before the index (§5.3, fast backtracking). */
function endsBefore({ conflictTerm, conflictIndex }: AppendReply, index: number): boolean {
  return conflictTerm === 0 && conflictIndex <= index;
}
