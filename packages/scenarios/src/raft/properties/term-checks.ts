/** Checks that later terms spread: to the receivers of messages, and back to leaders of earlier terms (§5.1). */
import type { RaftMessage, RequestVote } from '@barksim/barkfs-nodes/raft';
import { formatMicros, type Micros, type NodeId } from '@barksim/authoring';
import type { Reporter, WorldView } from '@barksim/authoring/observers';
import { LATER_TERM_ADOPTED, STALE_LEADER_TOLD } from './property-names.ts';
import type { RaftEvent } from './raft-event.ts';
import { messageOf } from './raft-event.ts';

/** Runs after every event on a node whose term is not the latest. */
export function checkLaterTermAdopted(event: RaftEvent): void {
  const { node, state, view, report } = event;
  const message = messageOf(view);
  if (message === undefined) return;
  const term = termToAdopt(message, event);
  if (term <= state.currentTerm) return;
  report.violation(
    LATER_TERM_ADOPTED,
    `${view.nameOf(node)} moves to term ${term} when it receives ${message.type} of that term`,
    `it is ${state.role} of term ${state.currentTerm}`,
    [node],
  );
}

/** Returns 0 for messages that do not change the term of the receiver. */
function termToAdopt(message: RaftMessage, event: RaftEvent): number {
  switch (message.type) {
    case 'append-entries':
    case 'append-reply':
    case 'entries-lost':
    case 'vote':
    case 'install-snapshot':
    case 'install-snapshot-chunk':
    case 'snapshot-reply':
    case 'snapshot-chunk-reply':
    case 'read-round':
    case 'read-round-reply':
      return message.term;
    case 'pre-vote':
      return message.granted ? 0 : message.term;
    case 'request-vote':
      return mayIgnore(message, event) ? 0 : message.term;
    default:
      return 0;
  }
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
