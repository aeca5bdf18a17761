/**
 * Checks that nodes serve reads that bypass the log as soon as it is safe (dissertation 6.4), and that leaders use
 * their leases (6.4.1).
 *
 * Without these checks, client retries would hide a node that never serves a read. Abandoned reads are ignored.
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

/** A read that a node has accepted but not yet served. */
interface PendingRead extends Read {
  readonly node: NodeId;
  /** The leader's term, or -1 on a follower. A leader may drop the read when it steps down. */
  readonly term: number;
  readonly configurationIndex: number;
}

interface ReadDutyMemory {
  pending: PendingRead[];
  /** Each node's lease expiry time, as of the last checked event. */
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
    // A leader can't serve reads until it commits an entry from its own term (dissertation 6.4, step 1).
    if (isLeader && termAt(state, state.commitIndex) !== state.currentTerm) return;
    if (!isPending(state, read)) {
      this.#report.violation(
        READS_SERVED,
        `${this.#view.nameOf(node)} accepts ${this.#view.nameOf(client)}'s read or redirects it to the leader`,
        'it did neither',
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

  /** Checks that a follower recorded the read index it just received. */
  #onReadIndex(node: NodeId, read: Read, { awaitedReads }: RaftState): void {
    const awaited = awaitedReads.find((each) => isSameRead(each, read));
    if (awaited === undefined || awaited.index >= 0) return;
    this.#report.violation(
      READS_SERVED,
      `${this.#view.nameOf(node)} records the read index for ${this.#view.nameOf(read.client)}'s read`,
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
        `${this.#view.nameOf(node)} serves ${this.#view.nameOf(client)}'s read as soon as it applies entry ${index}`,
        `it applied entry ${lastApplied} without serving the read`,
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

  /** Checks that a node only drops a pending read after serving it or stepping down. */
  #onRemoved(read: PendingRead, state: RaftState, repliedTo: number): void {
    const { node, client, term } = read;
    if (this.#isIn(repliedTo, client) || !isAwaitedRead(client, read, this.#view)) return;
    if (term >= 0 && (state.role !== 'leader' || state.currentTerm !== term)) return;
    this.#report.violation(
      READS_SERVED,
      `${this.#view.nameOf(node)} keeps ${this.#view.nameOf(client)}'s read pending until it is served`,
      'it dropped the read',
      [node, client],
    );
  }

  /**
   * Reports a read that is still pending although a quorum confirmed it. Skipped after a membership change, because the
   * leader may not have noticed yet that the replies it already has now form a quorum.
   */
  #checkConfirmed({ node, client, configurationIndex }: PendingRead, state: RaftState): void {
    const read = state.pendingReads.find((each) => each.client === client);
    if (read === undefined || configurationIndex !== state.configurationIndex) return;
    const confirmed = confirmedBy(state, read.round);
    // Fast path: usually only the leader itself has confirmed the round.
    if (confirmed === 1 << node && state.configuration.voters.length > 1) return;
    if (!isQuorum(confirmed, voterSetsOf(state.configuration))) return;
    this.#report.violation(
      READS_SERVED,
      `${this.#view.nameOf(node)} serves ${this.#view.nameOf(client)}'s read as soon as a quorum replies to ` +
        `leadership check ${read.round}`,
      'a quorum replied, but the read is still pending',
      [node, client],
    );
  }

  /** Reports a read that was queued although the leader held a lease both before and after the event. */
  #checkLeaseUsed(leader: NodeId, client: NodeId, state: RaftState): void {
    const until = Math.min(state.leaseUntilMicros, this.memory.leaseUntilMicros[leader]!);
    const remaining = until - this.#view.monotonicClockOf(leader);
    if (remaining <= 0 || state.isLeaseRevoked) return;
    this.#report.violation(
      LEASES_USED,
      `${this.#view.nameOf(leader)} serves ${this.#view.nameOf(client)}'s read immediately, because it holds a lease`,
      `the read was queued with ${remaining} us left on the lease`,
      [leader, client],
    );
  }

  /** Checks that a read lease starts once a quorum first confirms the leader. Skipped after a membership change. */
  #checkLeaseStarts(leader: NodeId, state: RaftState): void {
    const first = this.#reads.firstRoundOf(leader, state.currentTerm);
    if (first === undefined || termAt(state, state.configurationIndex) === state.currentTerm) return;
    if (!isQuorum(confirmedBy(state, first.round), voterSetsOf(state.configuration))) return;
    // Voters may wait up to a microsecond less than the election timeout.
    const until = first.atMicros + leaseMicros(state.options) - 2;
    if (state.leaseUntilMicros >= until) return;
    this.#report.violation(
      LEASES_USED,
      `${this.#view.nameOf(leader)} holds a lease until at least ${until} us on its own clock, because a quorum ` +
        `replied to leadership check ${first.round}`,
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

/** Returns a bit set of the nodes from which the leader has received a confirmation for `round` or a later round. */
function confirmedBy({ answeredRounds }: RaftState, round: number): number {
  let set = 0;
  for (let voter = 0; voter < answeredRounds.length; voter += 1) if (answeredRounds[voter]! >= round) set |= 1 << voter;
  return set;
}
