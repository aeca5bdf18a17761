/**
 * Checks that, once faults have stopped, there is no livelock, the leader is stable, membership changes complete and
 * logs stay short. None of this is guaranteed while faults are active.
 */
import { isJoint, type RaftMessage, type RaftState } from '@barksim/barkfs-nodes/raft';
import { formatMicros, type Micros, type NodeId } from '@barksim/authoring';
import type { Reporter, WorldView } from '@barksim/authoring/protocols';
import { BOUNDED_GROWTH, JOINT_LEFT, NO_LIVELOCK, RECONFIGURATION_COMPLETES, STABLE_LEADER } from './property-names.ts';
import type { ExtensionOptions } from './extension-observer.ts';

/**
 * A follower is considered livelocked once it has rejected this many AppendEntries in a row, or been sent this many
 * snapshots, over at least half of `catchUpMicros`.
 */
const LIVELOCK_REPETITIONS = 20;

/** Extra entries allowed over the log length limit, since leaders also append no-op and configuration entries. */
const EXTRA_LOG_ENTRIES = 100;

interface Repetition {
  count: number;
  sinceMicros: Micros;
}

interface LivenessMemory {
  /**
   * For each node, how many AppendEntries it has rejected and how many snapshots it has been sent. Both counts reset
   * when it accepts entries or a snapshot.
   */
  rejections: Repetition[];
  snapshots: Repetition[];
  /** The term of the leader that is expected to stay in power, or -1. */
  leaderTerm: number;
}

export class LivenessChecks {
  memory: LivenessMemory = { rejections: [], snapshots: [], leaderTerm: -1 };
  readonly #view: WorldView;
  readonly #report: Reporter;
  readonly #options: ExtensionOptions;

  constructor(view: WorldView, report: Reporter, options: ExtensionOptions) {
    this.#view = view;
    this.#report = report;
    this.#options = options;
    for (let node = 0; node < options.clusterSize; node += 1) {
      this.memory.rejections.push({ count: 0, sinceMicros: 0 });
      this.memory.snapshots.push({ count: 0, sinceMicros: 0 });
    }
  }

  onSend(from: NodeId, to: NodeId, message: RaftMessage): void {
    if (this.#view.nowMicros < this.#options.quietFromMicros) return;
    switch (message.type) {
      case 'append-reply':
        if (message.success) this.#onAccepted(from);
        else this.#onRejected(from, to, message.term);
        break;
      case 'entries-lost':
        this.#onRejected(from, to, message.term);
        break;
      case 'install-snapshot':
        this.#onRepeated(this.memory.snapshots[to]!, to, 'received a snapshot');
        break;
      case 'snapshot-reply':
        if (message.matchIndex > 0) this.#onAccepted(from);
        break;
      default:
    }
  }

  #onAccepted(node: NodeId): void {
    this.memory.rejections[node]!.count = 0;
    this.memory.snapshots[node]!.count = 0;
  }

  /** Counts a follower's rejection of AppendEntries, unless the follower and leader are in different terms. */
  #onRejected(from: NodeId, to: NodeId, term: number): void {
    if ((this.#view.stateOf(to) as RaftState).currentTerm === term)
      this.#onRepeated(this.memory.rejections[from]!, from, 'rejected entries');
  }

  #onRepeated(repetition: Repetition, node: NodeId, what: string): void {
    // Some scenarios leave a node down or wipe its disk.
    if (!this.#view.isUp(node) || (this.#view.stateOf(node) as RaftState).isRetired) return;
    const { nowMicros } = this.#view;
    if (repetition.count === 0) repetition.sinceMicros = nowMicros;
    repetition.count += 1;
    const duration = nowMicros - repetition.sinceMicros;
    if (repetition.count < LIVELOCK_REPETITIONS || duration < this.#options.catchUpMicros / 2) return;
    this.#report.violation(
      NO_LIVELOCK,
      `once faults have stopped, ${this.#view.nameOf(node)} accepts what its leader sends`,
      `it ${what} ${repetition.count} times in a row, for ${formatMicros(duration)}`,
      [node],
    );
  }

  onLeader(node: NodeId, state: RaftState): void {
    if (this.#view.nowMicros < this.#options.stableFromMicros) return;
    const { memory } = this;
    if (memory.leaderTerm < 0) memory.leaderTerm = this.#latestLeaderTerm(node);
    if (memory.leaderTerm < 0) {
      memory.leaderTerm = state.currentTerm;
      return;
    }
    this.#report.violation(
      STABLE_LEADER,
      `the leader of term ${memory.leaderTerm} stays leader, because no fault affects it`,
      `${this.#view.nameOf(node)} became leader of term ${state.currentTerm}`,
      [node],
    );
  }

  #latestLeaderTerm(except: NodeId): number {
    let term = -1;
    for (let node = 0; node < this.#options.clusterSize; node += 1) {
      const state: RaftState = this.#view.stateOf(node);
      if (node !== except && state.role === 'leader') term = Math.max(term, state.currentTerm);
    }
    return term;
  }

  /** Checks membership changes and log lengths. `quietIndex` is the highest committed index when faults stopped. */
  atTheEnd(quietIndex: number): void {
    for (let node = 0; node < this.#options.clusterSize; node += 1) {
      if (!this.#view.isUp(node)) continue;
      const state: RaftState = this.#view.stateOf(node);
      if (state.role === 'leader') this.#checkMembershipChange(node, state, quietIndex);
      this.#checkLogLength(node, state);
    }
  }

  #checkMembershipChange(leader: NodeId, state: RaftState, quietIndex: number): void {
    const { configurationIndex, commitIndex, configuration } = state;
    const isOld = configurationIndex <= Math.min(commitIndex, quietIndex);
    if (isJoint(configuration) && configuration.autoLeave && isOld) {
      this.#report.violation(
        JOINT_LEFT,
        `the leader leaves the joint configuration in entry ${configurationIndex}, which was committed before ` +
          'faults stopped',
        `${this.#view.nameOf(leader)}, leader of term ${state.currentTerm}, still uses it`,
        [leader],
      );
    }
    if (configurationIndex <= commitIndex || commitIndex > quietIndex) return;
    this.#report.violation(
      RECONFIGURATION_COMPLETES,
      `the membership change in entry ${configurationIndex} is committed or replaced`,
      `leader ${this.#view.nameOf(leader)} has not committed past entry ${commitIndex} since faults stopped`,
      [leader],
    );
  }

  #checkLogLength(node: NodeId, { log, options }: RaftState): void {
    const { snapshotAfterEntries, trailingEntries, maxUncommittedEntries } = options;
    // A leader keeps the entries after a snapshot while it sends the snapshot in chunks.
    const heldForTransfer = options.snapshotChunkBytes > 0 ? options.maxEntriesHeldForTransfer : 0;
    const limit = snapshotAfterEntries + trailingEntries + maxUncommittedEntries + heldForTransfer + EXTRA_LOG_ENTRIES;
    if (log.length <= limit) return;
    this.#report.violation(
      BOUNDED_GROWTH,
      `${this.#view.nameOf(node)}'s log has at most ${limit} entries`,
      `it has ${log.length}`,
      [node],
    );
  }
}
