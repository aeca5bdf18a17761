/** Checks terms, votes and leaders (§5.1, §5.2, §5.4.1). */
import { formatMicros } from '@barksim/sim-core';
import { committedAt, findCommittedBy } from './entry-table.ts';
import { describeEntryAt, holds, termAt, type KnownNode } from './known-node.ts';
import { countIn, has, isQuorum, NOBODY, type Members } from '../quorums.ts';
import { NO_TERM } from '../view-reader.ts';
import type { RaftView } from '../views.ts';
import type { WatchedRun } from './watched-run.ts';

/** Checks and records a change of term, role, vote or leader. Returns whether the node became leader. */
export function followRole(run: WatchedRun, node: number, view: RaftView): boolean {
  const known = run.memory.nodes[node]!;
  const { term, role } = view;
  run.reader.checkRole(node, view);
  // A Linux program doesn't know barksim's node ids, so a number must be one of the program's own ids.
  if (run.viewsArePrinted && typeof view.votedFor === 'number' && view.votedFor !== -1)
    run.reader.refuse(`${run.name(node)}'s \`votedFor\` is a number: expected a node's name, or the \`ids\` option`);
  const vote = run.reader.position(node, 'votedFor', view.votedFor);
  const isSameTerm = known.isKnown && term === known.term;
  const isElected = role === 'leader' && !(isSameTerm && known.role === 'leader');
  // A node can start and abandon an election between two views, leaving only its vote for itself.
  if (role === 'candidate' || role === 'leader' || vote === node) run.knownTerm(term).candidates |= 1 << node;
  if (role !== 'follower') run.memory.firstElectionMicros ??= run.world.nowMicros;
  if (term > known.term + 1) known.termJumps.push([known.term, term]);
  if (known.role === 'candidate' && !(isSameTerm && (role === 'candidate' || role === 'leader')))
    run.knownTerm(known.term).unseenLeaders |= 1 << node;
  if (!isSameTerm) known.receivedVotes = 0;
  if (known.isKnown) checkTransition(run, node, view, vote);
  if (known.isKnown && vote !== NOBODY && !(isSameTerm && vote === known.vote)) checkNewVote(run, node, vote, view);
  if (isElected) recordLeader(run, node, term);
  checkFollowedLeader(run, node, view);
  known.term = term;
  known.role = role;
  known.votedFor = view.votedFor;
  known.leader = view.leader;
  known.vote = vote;
  return isElected;
}

function checkTransition(run: WatchedRun, node: number, { term, role }: RaftView, vote: number): void {
  const before = run.memory.nodes[node]!;
  const name = run.name(node);
  if (role !== before.role) run.sometimes(`raft/${before.role}-to-${role}`);
  if (term < before.term)
    run.violation('raft/monotone-term', `${name} goes from term ${before.term} to ${term}`, [node]);
  if (before.role === 'follower' && role !== 'follower') checkSilence(run, node);
  if (term !== before.term) return;
  if (before.vote !== NOBODY && vote !== before.vote) {
    const seen = `${name} changes its vote in term ${term} from ${run.name(before.vote)} to ${run.name(vote)}`;
    run.violation('raft/vote-once', seen, [node, before.vote, vote]);
  }
  // A process or a sole voter that already voted for itself can start and win an election between two views.
  const mayHaveWon = before.vote === node && (run.hasProcesses || isQuorum(1 << node, before.members));
  if (role === 'leader' && before.role !== 'candidate' && before.role !== 'leader' && !mayHaveWon)
    run.violation('raft/role-transitions', `${name} changes from ${before.role} to leader in term ${term}`, [node]);
}

/**
 * Checks that a follower doesn't start an election too soon after hearing from its leader, unless a message prompted
 * it. To allow for coarse timer ticks, it only has to wait a quarter of the election timeout.
 */
function checkSilence(run: WatchedRun, node: number): void {
  const { heardAtMicros } = run.memory.nodes[node]!;
  if (heardAtMicros === undefined || run.world.handledFrom >= 0) return;
  const silenceMicros = run.clockOf(node) - heardAtMicros;
  if (silenceMicros >= run.kit.electionMicros! / 4) return;
  const seen = `${run.name(node)} starts an election ${formatMicros(silenceMicros)} after hearing from its leader`;
  run.violation('raft/waits-for-leader', seen, [node]);
}

function checkNewVote(run: WatchedRun, voter: number, candidate: number, view: RaftView): void {
  const { nodes, unseenTerm } = run.memory;
  const { term, log = [], firstIndex = 1 } = view;
  const isUnseen = () =>
    term <= unseenTerm || nodes[candidate]!.termJumps.some(([from, to]) => from < term && term < to);
  const voting = `${run.name(voter)} votes for ${run.name(candidate)} in term ${term}`;
  if (!has(run.knownTerm(term).candidates, candidate) && !isUnseen()) {
    if (view.role === 'candidate' && !run.viewsLag) checkIds(run, voter, candidate);
    run.violation('raft/votes-for-candidate', `${voting}, in which ${run.name(candidate)} was never a candidate`, [
      voter,
      candidate,
    ]);
  }
  const own = nodes[voter]!;
  const other = nodes[candidate]!;
  // A candidate's log doesn't change during its election.
  if (!other.isKnown || other.role !== 'candidate' || other.term !== term || voter === candidate) return;
  const ownEnd = endOfLog(run, own);
  const otherEnd = endOfLog(run, other);
  if (ownEnd === undefined || otherEnd === undefined || isUpToDate(otherEnd, ownEnd)) return;
  // The voter may have replaced entries in this event, before it voted.
  const newEnd = { lastLogIndex: firstIndex + log.length - 1, lastLogTerm: run.reader.termOf(voter, log.at(-1)) };
  if (log.length > 0 && isUpToDate(otherEnd, newEnd)) return;
  // If views are parsed from output, the voter may also have received new entries since it voted.
  const hasSameEnd = newEnd.lastLogIndex === ownEnd.lastLogIndex && newEnd.lastLogTerm === ownEnd.lastLogTerm;
  if (run.viewsLag && !hasSameEnd) return;
  const seen = `${voting}, whose log ends with ${describeEnd(otherEnd)}; its own ends with ${describeEnd(ownEnd)}`;
  const ends = [run.entry(own.lastIndex, voter), run.entry(other.lastIndex, candidate)];
  run.violation('raft/election-restriction', seen, [voter, candidate], 0, ...ends);
}

/**
 * Detects a missing or wrong `ids` option when a candidate appears to vote for another node. If that node has never
 * requested a vote, the candidate must be voting for itself, and `raftKit` has mapped its id to the wrong node.
 */
function checkIds(run: WatchedRun, candidate: number, named: number): void {
  const { nodes, terms } = run.memory;
  if (nodes[candidate]!.vote === named || [...terms.values()].some(({ candidates }) => has(candidates, named))) return;
  const id = run.kit.ids?.[run.name(named)] ?? run.reader.firstId + named;
  run.reader.refuse(
    `${run.name(candidate)} starts an election with a vote for id ${id}, which barksim maps to ${run.name(named)}. ` +
      'A candidate votes for itself, so this mapping must be wrong. Use the `ids` option to declare your node ids',
  );
}

interface LogEnd {
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
}

/** Returns the index and term of a node's last log entry, or undefined if that entry was never observed. */
function endOfLog(run: WatchedRun, known: KnownNode): LogEnd | undefined {
  const { lastIndex, firstIndex } = known;
  if (lastIndex < firstIndex && lastIndex <= 0) return { lastLogIndex: lastIndex, lastLogTerm: 0 };
  const term = lastIndex >= firstIndex ? termAt(known, lastIndex) : committedAt(run.memory.entries, lastIndex)?.term;
  return term === undefined || term === NO_TERM ? undefined : { lastLogIndex: lastIndex, lastLogTerm: term };
}

/** Whether `one` is at least as up-to-date as `other` (§5.4.1). */
function isUpToDate(one: LogEnd, other: LogEnd): boolean {
  if (one.lastLogTerm !== other.lastLogTerm) return one.lastLogTerm > other.lastLogTerm;
  return one.lastLogIndex >= other.lastLogIndex;
}

/** Whether the candidate's log is known to be at least as up-to-date as the voter's. */
export function isEligible(run: WatchedRun, candidate: LogEnd, voter: KnownNode): boolean {
  const own = endOfLog(run, voter);
  return own !== undefined && voter.commitIndex !== undefined && isUpToDate(candidate, own);
}

export function describeEnd({ lastLogIndex, lastLogTerm }: LogEnd): string {
  return `entry ${lastLogIndex} of term ${lastLogTerm}`;
}

function recordLeader(run: WatchedRun, node: number, term: number): void {
  const record = run.knownTerm(term);
  if (record.leader !== NOBODY && record.leader !== node) {
    const seen = `${run.name(record.leader)} was elected in term ${term}, and now ${run.name(node)} is`;
    run.violation('raft/election-safety', seen, [record.leader, node], record.electedInEvent);
  }
  record.leader = node;
  record.electedInEvent = run.world.eventCount;
  run.memory.electionCount += 1;
}

function checkFollowedLeader(run: WatchedRun, node: number, view: RaftView): void {
  const followed = run.reader.position(node, 'leader', view.leader);
  if (followed === NOBODY) return;
  const { leader, unseenLeaders } = run.knownTerm(view.term);
  const isUnseen = view.term <= run.memory.unseenTerm || has(unseenLeaders, followed);
  if (leader === followed || (leader === NOBODY && isUnseen)) return;
  const following = `${run.name(node)} follows ${run.name(followed)} in term ${view.term}`;
  const seen = `${following}, whose leader is ${run.name(leader)}`;
  run.violation('raft/follows-leader', seen, [node, followed]);
}

/** Checks a new leader, once its log has been recorded. `electors` is the configuration it had as a candidate. */
export function checkElection(run: WatchedRun, node: number, electors: Members): void {
  const { memory } = run;
  const { term } = memory.nodes[node]!;
  if (term >= memory.ledTerm) {
    memory.ledTerm = term;
    memory.electors = electors;
  }
  const votes = run.knownTerm(term).sentVotes[node]! | (1 << node);
  if (memory.seesVotes && !isQuorum(votes, electors)) {
    const seen = `${run.name(node)} becomes leader of term ${term} with the votes of ${countIn(votes, electors)}`;
    run.violation('raft/elected-by-quorum', seen, [node]);
  }
  checkVotesKept(run, term, electors);
  checkCompleteness(run, node);
}

/**
 * Checks that a quorum still remembers voting for the term's leader, or has moved to a later term. Looks at the disks
 * if the `disk` option is set.
 */
export function checkVotesKept(run: WatchedRun, term: number, electors: Members): void {
  const { leader, electedInEvent } = run.knownTerm(term);
  const { reader } = run;
  // A sole voter hasn't promised anything to another node.
  if (isQuorum(1 << leader, electors)) return;
  const certain = run.nodesWhere((known, node) => {
    if (known.hasEverLostData) return true;
    if (!reader.hasDisk) {
      const hasVote = known.votedFor === undefined || known.vote === leader;
      return !run.showsPromises(known, electedInEvent) || known.term > term || (known.term === term && hasVote);
    }
    const stored = reader.storedState(node);
    return stored.term > term || (stored.term === term && stored.vote === leader);
  });
  const keepers = run.withExcused(certain, electors);
  if (isQuorum(keepers, electors)) return;
  const where = reader.hasDisk ? 'on the disks' : 'in the states';
  const election = `${run.name(leader)} was elected in term ${term}`;
  // Views that lag are only conclusive after a restart.
  const restarted = run.viewsLag
    ? run.memory.nodes.flatMap((_known, node) => (has(keepers, node) ? [] : run.name(node)))
    : [];
  const cause = restarted.length === 0 ? '' : `: ${restarted.join(' and ')} restarted without a vote for it`;
  const seen = `${election}, but its votes are ${where} of only ${countIn(keepers, electors)}${cause}`;
  run.violation('raft/elected-by-quorum', seen, [leader], electedInEvent);
}

/**
 * Checks that a leader holds the entries committed in earlier terms. By Log Matching, it's enough to check the last
 * one. A leader whose votes arrived late is allowed to miss commits from later terms.
 */
export function checkCompleteness(run: WatchedRun, node: number): void {
  const { nodes, entries } = run.memory;
  const leader = nodes[node]!;
  const index = findCommittedBy(entries, leader.term - 1, leader.firstIndex, Infinity);
  const committed = committedAt(entries, index);
  if (committed === undefined || holds(leader, index, committed.term)) return;
  const seen =
    `${run.name(node)} leads term ${leader.term} without entry ${index} of term ${committed.term}, which ` +
    `${run.name(committed.committedBy)} has committed: ${describeEntryAt(leader, index)}`;
  run.violation(
    'raft/leader-completeness',
    seen,
    [node, committed.committedBy],
    committed.committedInEvent,
    run.entry(index),
  );
}
