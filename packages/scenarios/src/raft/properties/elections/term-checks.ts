/** Checks that new terms propagate from candidates to voters, and from there to stale leaders (§5.1). */
import type { RequestVote } from '@barksim/barkfs-nodes/raft';
import { formatMicros, type Micros, type NodeId } from '@barksim/authoring';
import type { Reporter, WorldView } from '@barksim/authoring/protocols';
import { CANDIDATES_HEARD, STALE_LEADER_TOLD } from '../property-names.ts';
import type { RaftEvent } from '../observed/raft-event.ts';
import { messageOf } from '../observed/raft-event.ts';

/** Checks that a node adopts the later term in a vote request. Called for nodes that are behind the latest term. */
export function checkCandidateHeard(event: RaftEvent): void {
  const { node, state, view, report } = event;
  const message = messageOf(view);
  if (message?.type !== 'request-vote' || message.term <= state.currentTerm || mayIgnore(message, event)) return;
  report.violation(
    CANDIDATES_HEARD,
    `${view.nameOf(node)} moves to term ${message.term} when it receives a vote request for that term`,
    `it is still a ${state.role} in term ${state.currentTerm}`,
    [node],
  );
}

/**
 * Whether the node may ignore a vote request, because it is repairing its log or recently heard from a leader. Recent
 * leader contact doesn't count during a leadership transfer (dissertation 4.2.3).
 */
function mayIgnore({ transfer }: RequestVote, { node, state, view }: RaftEvent): boolean {
  const { options, repairIndex, role, leaderHeardAtMicros } = state;
  if (repairIndex !== 0) return true;
  if (!options.checkQuorum || transfer) return false;
  return role === 'leader' || view.monotonicClockOf(node) - leaderHeardAtMicros < options.electionTimeoutMinMicros;
}

const NO_REPLY_DUE = -1;

/**
 * Checks that a node replies to AppendEntries from a stale leader. If nodes ignore vote requests while they have a
 * leader, this reply is the only way for a node with a higher term to rejoin the cluster.
 *
 * The check starts once faults have stopped, and allows time for the reply to wait for a sync.
 */
export class StaleLeaderChecks {
  /** When each node received a stale AppendEntries that it hasn't answered yet, indexed by node and then by leader. */
  memory: Micros[][];
  readonly #view: WorldView;
  readonly #report: Reporter;
  readonly #boundMicros: Micros;
  /** The last event in which a node replied to AppendEntries. `#repliedTo` is a bit set of the nodes it replied to. */
  #repliedAtEvent = -1;
  #repliedTo = 0;

  /** `boundMicros` is the longest a node may take to reply. */
  constructor(view: WorldView, report: Reporter, clusterSize: number, boundMicros: Micros) {
    this.#view = view;
    this.#report = report;
    this.#boundMicros = boundMicros;
    const nodes = Array.from({ length: clusterSize });
    this.memory = nodes.map(() => nodes.map(() => NO_REPLY_DUE));
  }

  onBoot(node: NodeId): void {
    this.memory[node]!.fill(NO_REPLY_DUE);
  }

  onReply(node: NodeId, leader: NodeId): void {
    this.memory[node]![leader] = NO_REPLY_DUE;
    if (this.#repliedAtEvent !== this.#view.eventCount) this.#repliedTo = 0;
    this.#repliedAtEvent = this.#view.eventCount;
    this.#repliedTo |= 1 << leader;
  }

  afterEvent({ node, state }: RaftEvent): void {
    const due = this.memory[node]!;
    for (let leader = 0; leader < due.length; leader += 1) {
      const since = due[leader]!;
      if (since === NO_REPLY_DUE || this.#view.nowMicros - since < this.#boundMicros) continue;
      this.#report.violation(
        STALE_LEADER_TOLD,
        `${this.#view.nameOf(node)} replies to ${this.#view.nameOf(leader)}'s AppendEntries with its own, later ` +
          `term (${state.currentTerm})`,
        `it has not replied for ${formatMicros(this.#view.nowMicros - since)}`,
        [node, leader],
      );
    }
    const message = messageOf(this.#view);
    if (message?.type !== 'append-entries' || message.term >= state.currentTerm) return;
    const leader = this.#view.handledFrom;
    const hasReplied = this.#repliedAtEvent === this.#view.eventCount && (this.#repliedTo & (1 << leader)) !== 0;
    if (due[leader] === NO_REPLY_DUE && !hasReplied) due[leader] = this.#view.nowMicros;
  }
}
