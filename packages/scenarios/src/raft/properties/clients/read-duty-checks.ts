/**
 * Checks that nodes serve reads outside the log as soon as they may (dissertation 6.4), and use their leases (6.4.1).
 *
 * Clients retry and ask other nodes, so no other property shows a node that never serves a read. Reads that their
 * clients have given up do not count.
 */
import { termAt, type RaftState } from '@barksim/barkfs-nodes/raft';
import type { Micros, NodeId } from '@barksim/authoring';
import type { Reporter, WorldView } from '@barksim/authoring/protocols';
import { isQuorum, voterSetsOf } from '../observed/node-sets.ts';
import { LEASES_USED, READS_SERVED } from '../property-names.ts';
import type { RaftEvent } from '../observed/raft-event.ts';
import { messageOf } from '../observed/raft-event.ts';
import { isAwaitedRead, type OperationNumber } from '../observed/sent-messages.ts';
import { leaseMicros, type ReadChecks } from './read-checks.ts';

interface Read extends OperationNumber {
  readonly client: NodeId;
}

/** A read that a node has accepted and not served yet. */
interface PendingRead extends Read {
  readonly node: NodeId;
  /** Term of the leader, which drops the read when it steps down. -1 for a follower. */
  readonly term: number;
  readonly configurationIndex: number;
}

interface ReadDutyMemory {
  pending: PendingRead[];
  /** End of the lease of each node, after the previous event that was checked. */
  leaseUntilMicros: Micros[];
}

export class ReadDutyChecks {
  memory: ReadDutyMemory = { pending: [], leaseUntilMicros: [] };
  readonly #view: WorldView;
  readonly #report: Reporter;
  readonly #clusterSize: number;
  readonly #reads: ReadChecks;

  constructor(view: WorldView, report: Reporter, clusterSize: number, reads: ReadChecks) {
    this.#view = view;
    this.#report = report;
    this.#clusterSize = clusterSize;
    this.#reads = reads;
    for (let node = 0; node < clusterSize; node += 1) this.memory.leaseUntilMicros.push(0);
  }

  onBoot(node: NodeId): void {
    const { memory } = this;
    if (memory.pending.some((read) => read.node === node))
      memory.pending = memory.pending.filter((read) => read.node !== node);
  }

  afterEvent({ node, state, sent }: RaftEvent): void {
    const repliedTo = sent.readRepliesTo | sent.readIndexFor | sent.redirected;
    const message = messageOf(this.#view);
    switch (message?.type) {
      case 'read-request': {
        const { session, sequence } = message;
        this.#onRequest(node, { client: this.#view.handledFrom, session, sequence }, state, repliedTo);
        break;
      }
      case 'read-index-request':
        if (state.role === 'leader') this.#onRequest(node, message, state, repliedTo);
        break;
      case 'read-index-reply':
        this.#onReadIndex(node, message, state);
        break;
      case 'read-round-reply':
        if (state.role === 'leader' && state.options.readMode === 'lease') this.#checkLeaseStarts(node, state);
        break;
      default:
    }
    if (state.awaitedReads.length > 0) this.#checkApplied(node, state);
    if (this.memory.pending.length > 0) this.#checkPending(node, state, repliedTo);
    this.memory.leaseUntilMicros[node] = state.leaseUntilMicros;
  }

  #onRequest(node: NodeId, read: Read, state: RaftState, repliedTo: number): void {
    const { client, session, sequence } = read;
    if (!isAwaitedRead(client, read, this.#view) || this.#isIn(repliedTo, client)) return;
    const isLeader = state.role === 'leader';
    // 6.4, step 1: a leader cannot serve reads before it has committed an entry of its term.
    if (isLeader && termAt(state, state.commitIndex) !== state.currentTerm) return;
    if (!isPending(state, read)) {
      this.#report.violation(
        READS_SERVED,
        `${this.#view.nameOf(node)} accepts the read of ${this.#view.nameOf(client)}, or redirects the client to the leader`,
        'it does neither',
        [node, client],
      );
      return;
    }
    if (isLeader && state.options.readMode === 'lease') this.#checkLeaseUsed(node, client, state);
    const { pending } = this.memory;
    if (pending.some((known) => known.node === node && isSameRead(known, read))) return;
    const term = isLeader ? state.currentTerm : -1;
    pending.push({ node, client, session, sequence, term, configurationIndex: state.configurationIndex });
  }

  #isIn(clients: number, client: NodeId): boolean {
    return (clients & (1 << (client - this.#clusterSize))) !== 0;
  }

  /** A follower records the index from which it may serve the read. */
  #onReadIndex(node: NodeId, read: Read, { awaitedReads }: RaftState): void {
    const awaited = awaitedReads.find((each) => isSameRead(each, read));
    if (awaited === undefined || awaited.index >= 0) return;
    this.#report.violation(
      READS_SERVED,
      `${this.#view.nameOf(node)} accepts the index from which it may serve the read of ${this.#view.nameOf(read.client)}`,
      'it is still waiting for the index',
      [node, read.client],
    );
  }

  #checkApplied(node: NodeId, { awaitedReads, lastApplied }: RaftState): void {
    for (const read of awaitedReads) {
      const { client, index } = read;
      if (index < 0 || lastApplied < index || !isAwaitedRead(client, read, this.#view)) continue;
      this.#report.violation(
        READS_SERVED,
        `${this.#view.nameOf(node)} serves the read of ${this.#view.nameOf(client)} as soon as it has applied entry ${index}`,
        `it has applied entry ${lastApplied}, and has not served it`,
        [node, client],
      );
    }
  }

  #checkPending(node: NodeId, state: RaftState, repliedTo: number): void {
    const { memory } = this;
    let hasChanged = false;
    for (const read of memory.pending) {
      if (read.node !== node) continue;
      if (!isPending(state, read)) {
        hasChanged = true;
        this.#onRemoved(read, state, repliedTo);
      } else if (read.term === state.currentTerm && state.role === 'leader') {
        this.#checkConfirmed(read, state);
      }
    }
    if (hasChanged) this.#forgetRemoved(node, state);
  }

  #forgetRemoved(node: NodeId, state: RaftState): void {
    this.memory.pending = this.memory.pending.filter((read) => read.node !== node || isPending(state, read));
  }

  /** A node drops a read only if it has served it, or has stepped down. */
  #onRemoved(read: PendingRead, state: RaftState, repliedTo: number): void {
    const { node, client, term } = read;
    if (this.#isIn(repliedTo, client) || !isAwaitedRead(client, read, this.#view)) return;
    if (term >= 0 && (state.role !== 'leader' || state.currentTerm !== term)) return;
    this.#report.violation(
      READS_SERVED,
      `${this.#view.nameOf(node)} keeps the read of ${this.#view.nameOf(client)} until it has served it`,
      'it has dropped it',
      [node, client],
    );
  }

  /** Says nothing after a membership change. The new voters may form a quorum before the next reply arrives. */
  #checkConfirmed({ node, client, configurationIndex }: PendingRead, state: RaftState): void {
    const read = state.pendingReads.find((each) => each.client === client);
    if (read === undefined || configurationIndex !== state.configurationIndex) return;
    const confirmed = confirmedBy(state, read.round);
    // Usually only the leader has confirmed it.
    if (confirmed === 1 << node && state.configuration.voters.length > 1) return;
    if (!isQuorum(confirmed, voterSetsOf(state.configuration))) return;
    this.#report.violation(
      READS_SERVED,
      `${this.#view.nameOf(node)} serves the read of ${this.#view.nameOf(client)} as soon as a quorum has replied to round ${read.round}`,
      'a quorum has replied, and it has not served it',
      [node, client],
    );
  }

  /** A lease that starts in this event may be too late for the read, so the lease before the event counts too. */
  #checkLeaseUsed(leader: NodeId, client: NodeId, state: RaftState): void {
    const until = Math.min(state.leaseUntilMicros, this.memory.leaseUntilMicros[leader]!);
    const remaining = until - this.#view.monotonicClockOf(leader);
    if (remaining <= 0 || state.isLeaseRevoked) return;
    this.#report.violation(
      LEASES_USED,
      `${this.#view.nameOf(leader)} serves the read of ${this.#view.nameOf(client)} immediately, because it holds a lease`,
      `the read waits, and the lease lasts for another ${remaining} us`,
      [leader, client],
    );
  }

  /**
   * A lease starts when a quorum has replied to the first round of the term. Says nothing after a membership change.
   */
  #checkLeaseStarts(leader: NodeId, state: RaftState): void {
    const first = this.#reads.firstRoundOf(leader, state.currentTerm);
    if (first === undefined || termAt(state, state.configurationIndex) === state.currentTerm) return;
    if (!isQuorum(confirmedBy(state, first.round), voterSetsOf(state.configuration))) return;
    // Voters wait for up to a microsecond less than the election timeout.
    const until = first.atMicros + leaseMicros(state.options) - 2;
    if (state.leaseUntilMicros >= until) return;
    this.#report.violation(
      LEASES_USED,
      `${this.#view.nameOf(leader)} holds a lease until ${until} us by its clock or longer, because a quorum has replied to round ${first.round}`,
      `its lease ends at ${state.leaseUntilMicros} us`,
      [leader],
    );
  }
}

function isPending({ pendingReads, awaitedReads }: RaftState, read: Read): boolean {
  for (let at = 0; at < pendingReads.length; at += 1) if (isSameRead(pendingReads[at]!, read)) return true;
  for (let at = 0; at < awaitedReads.length; at += 1) if (isSameRead(awaitedReads[at]!, read)) return true;
  return false;
}

function isSameRead(one: Read, other: Read): boolean {
  return one.client === other.client && one.session === other.session && one.sequence === other.sequence;
}

/** Returns the nodes whose reply to the round, or to a later one, the leader has received. */
function confirmedBy({ answeredRounds }: RaftState, round: number): number {
  let set = 0;
  for (let voter = 0; voter < answeredRounds.length; voter += 1) if (answeredRounds[voter]! >= round) set |= 1 << voter;
  return set;
}
