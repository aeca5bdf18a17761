/**
 * Checks reads that bypass the log (dissertation 6.4, 6.4.1). The leader must be confirmed by a quorum, and the store
 * that serves the read must be up to date. These checks fail long before a client sees a stale value.
 *
 * Read rounds and their replies are recorded when they are sent, but a reply only counts once the leader receives it.
 */
import {
  termAt,
  type RaftOptions,
  type RaftState,
  type ReadIndexReply,
  type ReadRound,
  type ReadRoundReply,
} from '@barksim/barkfs-nodes/raft';
import type { Micros, NodeId } from '@barksim/authoring';
import type { Reporter, WorldView } from '@barksim/authoring/protocols';
import { countIn, isQuorum, voterSetsOf } from '../observed/node-sets.ts';
import type { OperationChecks } from './operation-checks.ts';
import { READS_CONFIRMED, READS_UP_TO_DATE, ROUNDS_OF_THIS_TERM } from '../property-names.ts';
import type { RaftEvent } from '../observed/raft-event.ts';
import { isAwaitedRead } from '../observed/sent-messages.ts';

/** Number of leadership checks (`ReadRound`) remembered per leader. Reads that rely on older ones aren't verified. */
const ROUNDS_KEPT = 32;
const MILLION = 1_000_000;

interface StartedRound {
  readonly round: number;
  readonly atEvent: number;
  /** Start time on the leader's monotonic clock. */
  readonly atMicros: Micros;
}

/** The leadership checks (`ReadRound`) that a leader started in the most recent term in which it handled reads. */
interface LeaderRounds {
  term: number;
  started: StartedRound[];
  /** Whether older entries have been dropped from `started` during this term. */
  isIncomplete: boolean;
  /** The highest `ReadRound.round` that each voter has replied to. */
  replied: number[];
  /** The log index of the leader's configuration, and the time it last changed during this term. */
  configurationIndex: number;
  configuredAtMicros: Micros;
}

interface ReadMemory {
  /** Indexed by leader. */
  rounds: LeaderRounds[];
  /** The last event in which a leader allowed a follower to serve a read, by client number. */
  allowedAtEvent: number[];
}

export class ReadChecks {
  memory: ReadMemory = { rounds: [], allowedAtEvent: [] };
  readonly #view: WorldView;
  readonly #report: Reporter;
  readonly #clusterSize: number;
  readonly #operations: OperationChecks;

  constructor(view: WorldView, report: Reporter, clusterSize: number, operations: OperationChecks) {
    this.#view = view;
    this.#report = report;
    this.#clusterSize = clusterSize;
    this.#operations = operations;
    for (let node = 0; node < clusterSize; node += 1) this.memory.rounds.push(noRounds(0, clusterSize));
  }

  onRound(leader: NodeId, { term, round }: ReadRound): void {
    const rounds = this.#roundsOf(leader, term, this.#view.stateOf(leader));
    const { started } = rounds;
    if (started.length > 0 && started[started.length - 1]!.round >= round) return;
    started.push({ round, atEvent: this.#view.eventCount, atMicros: this.#view.monotonicClockOf(leader) });
    if (started.length <= ROUNDS_KEPT) return;
    started.shift();
    rounds.isIncomplete = true;
  }

  /** Records a leadership confirmation, and checks that the leader has actually asked for it in this term. */
  onRoundReply(voter: NodeId, leader: NodeId, { term, round }: ReadRoundReply): void {
    const rounds = this.memory.rounds[leader]!;
    if (round === 0 || term < rounds.term) return;
    const last = term === rounds.term ? (rounds.started.at(-1)?.round ?? 0) : 0;
    if (round <= last) {
      if (round > rounds.replied[voter]!) rounds.replied[voter] = round;
      return;
    }
    this.#report.violation(
      ROUNDS_OF_THIS_TERM,
      `${this.#view.nameOf(voter)} confirms only read rounds that ${this.#view.nameOf(leader)} has started in term ` +
        `${term}`,
      `it confirmed round ${round}, but ${last === 0 ? 'that term has no rounds' : `the latest round is ${last}`}`,
      [voter, leader],
    );
  }

  /** Records and checks the read index that a leader sends to a follower. */
  onReadIndex(leader: NodeId, reply: ReadIndexReply): void {
    const { client, index } = reply;
    if (!isAwaitedRead(client, reply, this.#view)) return;
    const { allowedAtEvent } = this.memory;
    const number = client - this.#clusterSize;
    while (allowedAtEvent.length <= number) allowedAtEvent.push(-1);
    allowedAtEvent[number] = this.#view.eventCount;
    this.#checkIndex(leader, client, index);
  }

  /** Checks the reads that the node served, or allowed followers to serve, during this event. */
  onServed({ node, state, sent }: RaftEvent): void {
    const { readRepliesTo, readIndexFor } = sent;
    for (let number = 0, rest = readRepliesTo | readIndexFor; rest !== 0; number += 1, rest >>>= 1) {
      if ((rest & 1) === 0) continue;
      const client = this.#clusterSize + number;
      if ((readRepliesTo & (1 << number)) !== 0) this.#checkIndex(node, client, state.lastApplied);
      // A new leader may serve reads for which the previous leader sent it a read index.
      const isAllowed =
        (readIndexFor & (1 << number)) === 0 &&
        (this.memory.allowedAtEvent[number] ?? -1) >= this.#operations.startEventOf(client);
      if (state.role === 'leader' && !isAllowed) this.#checkConfirmed(node, client, state);
    }
  }

  /** Returns the first `ReadRound` that a leader sent in a term, or undefined if there is no record of it. */
  firstRoundOf(leader: NodeId, term: number): StartedRound | undefined {
    const rounds = this.memory.rounds[leader]!;
    return rounds.term === term && !rounds.isIncomplete ? rounds.started[0] : undefined;
  }

  #roundsOf(leader: NodeId, term: number, state: RaftState): LeaderRounds {
    let rounds = this.memory.rounds[leader]!;
    const isNew = rounds.term !== term;
    if (isNew) {
      rounds = noRounds(term, this.#clusterSize);
      this.memory.rounds[leader] = rounds;
    }
    const { configurationIndex } = state;
    if (rounds.configurationIndex !== configurationIndex) {
      rounds.configurationIndex = configurationIndex;
      if (!isNew || termAt(state, configurationIndex) === term)
        rounds.configuredAtMicros = this.#view.monotonicClockOf(leader);
    }
    return rounds;
  }

  #checkIndex(node: NodeId, client: NodeId, index: number): void {
    const committed = this.#operations.committedAtStart(client);
    if (index >= committed) return;
    this.#report.violation(
      READS_UP_TO_DATE,
      `${this.#view.nameOf(node)} serves ${this.#view.nameOf(client)}'s read only after applying entry ` +
        `${committed}, which was committed before the read started`,
      `it served the read as of entry ${index}`,
      [node, client],
    );
  }

  /**
   * Checks that a quorum confirmed the leader before it served a read. The leader asks for confirmation in numbered
   * rounds (`ReadRound`), and a reply to one round also counts for all earlier rounds. So it's enough to check the
   * first round that started after the read did, or within the lease period.
   */
  #checkConfirmed(leader: NodeId, client: NodeId, state: RaftState): void {
    const voters = voterSetsOf(state.configuration);
    if (isQuorum(1 << leader, voters)) return;
    const rounds = this.#roundsOf(leader, state.currentTerm, state);
    const { started } = rounds;
    const leaseStartMicros =
      state.options.readMode === 'lease' ? this.#view.monotonicClockOf(leader) - leaseMicros(state.options) : Infinity;
    const startEvent = this.#operations.startEventOf(client);
    let at = 0;
    while (at < started.length && started[at]!.atEvent < startEvent && started[at]!.atMicros <= leaseStartMicros)
      at += 1;
    const round = started[at]?.round;
    const confirmed = round === undefined ? 0 : confirmedBy(rounds, leader, round, state);
    if (round !== undefined && isQuorum(confirmed, voters)) return;
    // A discarded round may have confirmed the leader, and a lease stays valid across a membership change.
    if ((at === 0 && rounds.isIncomplete) || rounds.configuredAtMicros > leaseStartMicros) return;
    this.#report.violation(
      READS_CONFIRMED,
      `a quorum confirms ${this.#view.nameOf(leader)} as leader of term ${state.currentTerm} in a round that ` +
        `started after ${this.#view.nameOf(client)}'s read or within the lease period`,
      round === undefined
        ? 'there is no such round'
        : `the first such round (${round}) was confirmed by ${countIn(confirmed, voters)}`,
      [leader, client],
    );
  }
}

function noRounds(term: number, clusterSize: number): LeaderRounds {
  const replied: number[] = [];
  for (let node = 0; node < clusterSize; node += 1) replied.push(0);
  return { term, started: [], isIncomplete: false, replied, configurationIndex: -1, configuredAtMicros: -Infinity };
}

/** Returns a bit set of the leader and the nodes whose confirmations it has received for `round` or a later one. */
function confirmedBy({ replied }: LeaderRounds, leader: NodeId, round: number, { answeredRounds }: RaftState): number {
  let set = 1 << leader;
  for (let voter = 0; voter < replied.length; voter += 1) {
    if (replied[voter]! >= round && answeredRounds[voter]! >= round) set |= 1 << voter;
  }
  return set;
}

/** Returns the longest lease that expires before the minimum election timeout can elapse on the fastest clock. */
export function leaseMicros({ electionTimeoutMinMicros, clockDriftBoundPpm }: RaftOptions): Micros {
  return Math.floor((electionTimeoutMinMicros * MILLION) / (MILLION + clockDriftBoundPpm));
}
