/**
 * Checks reads that bypass the log (dissertation 6.4, 6.4.1). The leader must be confirmed by a quorum, and the store
 * that serves the read must be up to date. These checks fail long before a client sees a stale value.
 *
 * Read rounds and their replies are recorded when they are sent, but a reply only counts once the leader receives it.
 */
import type { Micros, NodeId } from '@barksim/authoring';
import {
  termAt,
  type RaftOptions,
  type RaftState,
  type ReadIndexReply,
  type ReadRound,
  type ReadRoundReply,
} from '@barksim/barkfs-nodes/raft';
import { countIn, isQuorum, voterSetsOf } from '../observed/node-sets.ts';
import type { RaftEvent, RaftRun } from '../observed/raft-event.ts';
import { isAwaitedRead } from '../observed/sent-messages.ts';
import { READS_CONFIRMED, READS_UP_TO_DATE, ROUNDS_OF_THIS_TERM } from '../property-names.ts';
import { committedAtStart, startEventOf } from './operation-checks.ts';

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
export interface LeaderRounds {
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

export function recordRound(event: RaftEvent, { term, round }: ReadRound): void {
  const { node: leader, view } = event;
  const rounds = roundsOf(event, term);
  const { started } = rounds;
  if (started.length > 0 && started[started.length - 1]!.round >= round) return;
  started.push({ round, atEvent: view.eventCount, atMicros: view.monotonicClockOf(leader) });
  if (started.length <= ROUNDS_KEPT) return;
  started.shift();
  rounds.isIncomplete = true;
}

/** Records a leadership confirmation, and checks that the leader has actually asked for it in this term. */
export function checkRoundReply(event: RaftEvent, leader: NodeId, { term, round }: ReadRoundReply): void {
  const { node: voter, memory, view, report } = event;
  const rounds = memory.readRounds[leader]!;
  if (round === 0 || term < rounds.term) return;
  const last = term === rounds.term ? (rounds.started.at(-1)?.round ?? 0) : 0;
  if (round <= last) {
    if (round > rounds.replied[voter]!) rounds.replied[voter] = round;
    return;
  }
  report.violation(
    ROUNDS_OF_THIS_TERM,
    `${view.nameOf(voter)} confirms only read rounds that ${view.nameOf(leader)} has started in term ${term}`,
    `it confirmed round ${round}, but ${last === 0 ? 'that term has no rounds' : `the latest round is ${last}`}`,
    [voter, leader],
  );
}

/** Records and checks the read index that a leader sends to a follower. */
export function checkReadIndex(event: RaftEvent, reply: ReadIndexReply): void {
  const { clusterSize, memory, view } = event;
  const { client, index } = reply;
  if (!isAwaitedRead(client, reply, view)) return;
  const { readAllowedAtEvent } = memory;
  const number = client - clusterSize;
  while (readAllowedAtEvent.length <= number) readAllowedAtEvent.push(-1);
  readAllowedAtEvent[number] = view.eventCount;
  checkIndex(event, client, index);
}

/** Checks the reads that the node served, or allowed followers to serve, during this event. */
export function checkServedReads(event: RaftEvent): void {
  const { state, sent, clusterSize, memory } = event;
  const { readRepliesTo, readIndexFor } = sent;
  for (let number = 0, rest = readRepliesTo | readIndexFor; rest !== 0; number += 1, rest >>>= 1) {
    if ((rest & 1) === 0) continue;
    const client = clusterSize + number;
    if ((readRepliesTo & (1 << number)) !== 0) checkIndex(event, client, state.lastApplied);
    // A new leader may serve reads for which the previous leader sent it a read index.
    const isAllowed =
      (readIndexFor & (1 << number)) === 0 && (memory.readAllowedAtEvent[number] ?? -1) >= startEventOf(event, client);
    if (state.role === 'leader' && !isAllowed) checkConfirmed(event, client);
  }
}

/** Returns the first `ReadRound` that a leader sent in a term, or undefined if there is no record of it. */
export function firstRoundOf({ memory }: RaftRun, leader: NodeId, term: number): StartedRound | undefined {
  const rounds = memory.readRounds[leader]!;
  return rounds.term === term && !rounds.isIncomplete ? rounds.started[0] : undefined;
}

function roundsOf({ node: leader, state, clusterSize, memory, view }: RaftEvent, term: number): LeaderRounds {
  let rounds = memory.readRounds[leader]!;
  const isNew = rounds.term !== term;
  if (isNew) {
    rounds = noRounds(term, clusterSize);
    memory.readRounds[leader] = rounds;
  }
  const { configurationIndex } = state;
  if (rounds.configurationIndex !== configurationIndex) {
    rounds.configurationIndex = configurationIndex;
    if (!isNew || termAt(state, configurationIndex) === term) rounds.configuredAtMicros = view.monotonicClockOf(leader);
  }
  return rounds;
}

function checkIndex(event: RaftEvent, client: NodeId, index: number): void {
  const { node, view, report } = event;
  const committed = committedAtStart(event, client);
  if (index >= committed) return;
  report.violation(
    READS_UP_TO_DATE,
    `${view.nameOf(node)} serves ${view.nameOf(client)}'s read only after applying entry ` +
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
function checkConfirmed(event: RaftEvent, client: NodeId): void {
  const { node: leader, state, view, report } = event;
  const voters = voterSetsOf(state.configuration);
  if (isQuorum(1 << leader, voters)) return;
  const rounds = roundsOf(event, state.currentTerm);
  const { started } = rounds;
  const leaseStartMicros =
    state.options.readMode === 'lease' ? view.monotonicClockOf(leader) - leaseMicros(state.options) : Infinity;
  const startEvent = startEventOf(event, client);
  let at = 0;
  while (at < started.length && started[at]!.atEvent < startEvent && started[at]!.atMicros <= leaseStartMicros) at += 1;
  const round = started[at]?.round;
  const confirmed = round === undefined ? 0 : confirmedBy(rounds, leader, round, state);
  if (round !== undefined && isQuorum(confirmed, voters)) return;
  // A discarded round may have confirmed the leader, and a lease stays valid across a membership change.
  if ((at === 0 && rounds.isIncomplete) || rounds.configuredAtMicros > leaseStartMicros) return;
  report.violation(
    READS_CONFIRMED,
    `a quorum confirms ${view.nameOf(leader)} as leader of term ${state.currentTerm} in a round that ` +
      `started after ${view.nameOf(client)}'s read or within the lease period`,
    round === undefined
      ? 'there is no such round'
      : `the first such round (${round}) was confirmed by ${countIn(confirmed, voters)}`,
    [leader, client],
  );
}

export function noRounds(term: number, clusterSize: number): LeaderRounds {
  const replied = Array.from({ length: clusterSize }, () => 0);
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
