/** Checks that later terms spread: from candidates to voters, and back to leaders of earlier terms (§5.1). */
import type { RequestVote } from '@barksim/barkfs-nodes/raft';
import { formatMicros, type Micros, type NodeId } from '@barksim/authoring';
import type { Reporter, WorldView } from '@barksim/authoring/protocols';
import { CANDIDATES_HEARD, STALE_LEADER_TOLD } from '../property-names.ts';
import type { RaftEvent } from '../observed/raft-event.ts';
import { messageOf } from '../observed/raft-event.ts';

/** Runs after every event on a node whose term is not that of the latest candidate. */
export function checkCandidateHeard(event: RaftEvent): void {
  const { node, state, view, report } = event;
  const message = messageOf(view);
  if (message?.type !== 'request-vote' || message.term <= state.currentTerm || mayIgnore(message, event)) return;
  report.violation(
    CANDIDATES_HEARD,
    `${view.nameOf(node)} moves to term ${message.term} when it receives a vote request of that term`,
    `it is ${state.role} of term ${state.currentTerm}`,
    [node],
  );
}

/** 4.2.3: a node ignores candidates while it hears from a leader, except in a leadership transfer. */
function mayIgnore({ transfer }: RequestVote, { node, state, view }: RaftEvent): boolean {
  const { options, repairIndex, role, leaderHeardAtMicros } = state;
  if (repairIndex !== 0) return true;
  if (!options.checkQuorum || transfer) return false;
  return role === 'leader' || view.monotonicClockOf(node) - leaderHeardAtMicros < options.electionTimeoutMinMicros;
}

const NO_REPLY_DUE = -1;

/**
 * Checks that a node replies to AppendEntries of an earlier term. If nodes ignore candidates, only such a reply lets a
 * node that is ahead of the others rejoin them.
 *
 * Runs once faults have stopped. A reply may have to wait for a sync.
 */
export class StaleLeaderChecks {
  /** Time since when a node owes a reply, by node and leader. */
  memory: Micros[][];
  readonly #view: WorldView;
  readonly #report: Reporter;
  readonly #boundMicros: Micros;
  /** The event in which a node last replied to AppendEntries, and the receivers (a bit set). */
  #repliedAtEvent = -1;
  #repliedTo = 0;

  /** A reply takes at most `boundMicros`. */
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
        `${this.#view.nameOf(node)} replies to AppendEntries of ${this.#view.nameOf(leader)} with its later term ${state.currentTerm}`,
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
