/** Checks a node's commit index (§5.3, §5.4.2), once its log has been recorded. */
import { committedAt, findEntry, moveToHead, removeRowsBelow } from './entry-table.ts';
import { holds, termAt, type KnownNode } from './known-node.ts';
import { hasSameContent } from './log-checks.ts';
import { countIn, isQuorum, type Members } from '../quorums.ts';
import { NO_TERM, show } from '../view-reader.ts';
import type { RaftView } from '../views.ts';
import type { WatchedRun } from './watched-run.ts';

/** How often, in commits, the checker discards its copies of log entries that the nodes have compacted. */
const COMMITS_PER_CLEANUP = 256;
/**
 * When discarding its copies of old entries, the checker ignores nodes that are far behind: those whose log ends more
 * than this many entries before another node's log starts.
 */
const FAR_BEHIND = 1_000;

/**
 * Checks that snapshot <= applied <= commit <= last index, and that the applied and commit indexes never decrease. Call
 * it before recording the new values.
 */
export function checkIndexOrder(
  run: WatchedRun,
  node: number,
  known: KnownNode,
  commitIndex: number,
  lastApplied: number | undefined,
  snapshotIndex: number | undefined,
): void {
  const applied = lastApplied ?? commitIndex;
  if (known.isKnown && (commitIndex < known.commitIndex! || applied < known.lastApplied!))
    reportStepBack(run, node, commitIndex, applied);
  // A snapshot index of 0 can mean that there is no snapshot.
  const fitsSnapshot =
    snapshotIndex === undefined ||
    (known.firstIndex - 1 <= Math.max(snapshotIndex, 0) && (snapshotIndex <= applied || snapshotIndex === 0));
  if (!fitsSnapshot || applied > commitIndex || commitIndex > known.lastIndex)
    reportIndexes(run, node, { commitIndex, lastApplied, snapshotIndex });
}

function reportStepBack(run: WatchedRun, node: number, commitIndex: number, lastApplied: number): void {
  const known = run.memory.nodes[node]!;
  const [what, from, to] =
    commitIndex < known.commitIndex!
      ? ['commit', known.commitIndex, commitIndex]
      : ['applied', known.lastApplied, lastApplied];
  run.violation('raft/monotone-commit', `${run.name(node)}'s ${what} index drops from ${from} to ${to}`, [node]);
}

function reportIndexes(run: WatchedRun, node: number, { commitIndex, lastApplied, snapshotIndex }: Partial<RaftView>) {
  const known = run.memory.nodes[node]!;
  const snapshot = snapshotIndex === undefined ? '' : `compacted ${known.firstIndex - 1}, snapshot ${snapshotIndex}, `;
  const applied = lastApplied === undefined ? '' : `applied ${lastApplied}, `;
  const seen = `${run.name(node)} has ${snapshot}${applied}committed ${commitIndex}, last index ${known.lastIndex}`;
  run.violation('raft/index-order', seen, [node]);
}

/**
 * Checks and records an increase in a node's commit index. `lead` says whether the node was leader for all, part or
 * none of the event. `before` is its configuration before the event.
 */
export function followNewCommit(
  run: WatchedRun,
  node: number,
  log: readonly unknown[],
  commitIndex: number,
  lead: 'stays' | 'partly' | 'never',
  before: Members,
): void {
  const { entries } = run.memory;
  const { lastCommitted } = entries;
  if (lead === 'stays') checkOwnTerm(run, node, commitIndex);
  else if (lead === 'never' && commitIndex > lastCommitted) checkFollowerCommit(run, node, commitIndex);
  followCommit(run, node, log, commitIndex);
  if (lead !== 'never' && entries.lastCommitted > lastCommitted) checkNewCommit(run, node, before);
}

/**
 * Records entries that a leader committed and compacted within one event. Call it before recording the new log, and
 * only if the node was leader throughout, because a follower's entries might have been replaced by a snapshot instead.
 */
export function followCompactedCommit(run: WatchedRun, leader: number, view: RaftView, before: Members): void {
  const { entries, nodes } = run.memory;
  const { commitIndex = 0, firstIndex = 1 } = view;
  const known = nodes[leader]!;
  const last = Math.min(commitIndex, firstIndex - 1, known.lastIndex);
  if (last <= known.commitIndex!) return;
  const { lastCommitted } = entries;
  if (last === commitIndex) checkOwnTerm(run, leader, last);
  const log = known.terms.map((term, at) => findEntry(entries, known.firstIndex + at, term)?.entry);
  followCommit(run, leader, log, last);
  if (entries.lastCommitted > lastCommitted) checkNewCommit(run, leader, before);
}

/** Compares the node's newly committed entries with those that other nodes committed at the same indexes. */
export function followCommit(run: WatchedRun, node: number, log: readonly unknown[], commitIndex: number): void {
  const { memory } = run;
  const { entries } = memory;
  const known = memory.nodes[node]!;
  const { firstIndex } = known;
  const last = Math.min(commitIndex, known.lastIndex);
  const from = Math.max(known.isKnown ? known.commitIndex! + 1 : 0, firstIndex, entries.first);
  for (let index = from; index <= last; index += 1) {
    const entry = log[index - firstIndex];
    const committed = committedAt(entries, index);
    if (committed === undefined) recordCommit(run, node, index, entry);
    else if (committed.entry !== entry) compareCommitted(run, node, index, entry);
  }
  if (last <= entries.lastCommitted) return;
  entries.lastCommitted = last;
  memory.committers = undefined;
}

/** Records the first commit of an entry. */
function recordCommit(run: WatchedRun, node: number, index: number, entry: unknown): void {
  const { memory } = run;
  const known = memory.nodes[node]!;
  const same = findEntry(memory.entries, index, termAt(known, index));
  if (same === undefined) return;
  moveToHead(memory.entries, index, same);
  same.entry = entry;
  same.committedBy = node;
  same.committedInTerm = known.term;
  same.committedInEvent = run.world.eventCount;
  // Initial entries, such as a sentinel, don't prove that the cluster can commit.
  if (!known.isKnown) return;
  memory.commitCount += 1;
  if (memory.commitCount % COMMITS_PER_CLEANUP === 0) cleanUp(run);
}

function compareCommitted(run: WatchedRun, node: number, index: number, entry: unknown): void {
  const { reader } = run;
  const committed = committedAt(run.memory.entries, index)!;
  const term = reader.termOf(node, entry);
  if (term === committed.term && hasSameContent(run, entry, committed.entry)) return;
  // Only show the entries' contents if their terms are equal.
  const describe = (each: unknown, eachTerm: number): string =>
    `${term === committed.term ? show(reader.contentOf(each)) : 'an entry'} of term ${eachTerm}`;
  const own = term === NO_TERM ? 'nothing' : describe(entry, term);
  const other = describe(committed.entry, committed.term);
  const committer = run.name(committed.committedBy);
  const seen = `${run.name(node)} commits ${own} as entry ${index}, where ${committer} has committed ${other}`;
  run.violation(
    'raft/state-machine-safety',
    seen,
    [node, committed.committedBy],
    committed.committedInEvent,
    run.entry(index),
  );
}

/** Reports a follower that commits an entry before any leader does. Call it before `followCommit`. */
function checkFollowerCommit(run: WatchedRun, node: number, commitIndex: number): void {
  const { entries, ledTerm, unseenTerm, nodes } = run.memory;
  if (ledTerm < 0 || nodes[node]!.term <= unseenTerm) return;
  const commit = `${run.name(node)} commits entry ${commitIndex}`;
  const seen = `${commit}, but no leader has committed beyond entry ${entries.lastCommitted}`;
  run.violation('raft/commit-follows-leader', seen, [node], 0, run.entry(commitIndex, node));
}

/** Checks that the new commit index points to an entry from the leader's own term. */
function checkOwnTerm(run: WatchedRun, node: number, commitIndex: number): void {
  const known = run.memory.nodes[node]!;
  const term = termAt(known, commitIndex);
  if (term === known.term || term === NO_TERM) return;
  const seen = `${run.name(node)}, leader of term ${known.term}, commits up to entry ${commitIndex} of term ${term}`;
  run.violation('raft/commits-own-term', seen, [node], 0, run.entry(commitIndex, node));
}

/**
 * Checks that a quorum holds the entry that the leader just committed. If the configuration changed in the same event,
 * we can't tell which came first, so a quorum of either the old one (`before`) or the new one is accepted.
 */
function checkNewCommit(run: WatchedRun, leader: number, before: Members): void {
  const { memory } = run;
  const { nodes } = memory;
  const { term, members } = nodes[leader]!;
  const index = memory.entries.lastCommitted;
  // Each ack was already checked against its sender's disk when it was sent.
  let holders = 0;
  for (let node = 0; node < nodes.length; node += 1)
    if (nodes[node]!.ackedTerm === term && nodes[node]!.ackedIndex >= index) holders |= 1 << node;
  if (!isQuorum(holders, before) && mayHold(run, leader, index, termAt(nodes[leader]!, index))) {
    holders |= 1 << leader;
    if (run.reader.hasDisk) nodes[leader]!.ownCommitIndex = index;
  }
  memory.committers = before;
  if (isQuorum(holders, before)) return;
  if (members !== before && !isQuorum(findHolders(run, before), before)) memory.committers = members;
  checkCommitKept(run);
}

/** Checks that a quorum holds the last committed entry. Reads the disks if the `disk` option is set. */
export function checkCommitKept(run: WatchedRun): void {
  const { entries, committers } = run.memory;
  const committed = committedAt(entries, entries.lastCommitted);
  if (committed === undefined || committers === undefined) return;
  const holders = findHolders(run, committers);
  if (isQuorum(holders, committers)) return;
  const seen =
    `${run.name(committed.committedBy)} has committed entry ${entries.lastCommitted} of term ${committed.term}, ` +
    `which is ${run.reader.hasDisk ? 'on the disks' : 'in the logs'} of only ${countIn(holders, committers)}`;
  run.violation(
    'raft/committed-on-quorum',
    seen,
    [committed.committedBy],
    committed.committedInEvent,
    run.entry(entries.lastCommitted),
  );
}

/** Returns the nodes that hold the last committed entry, or that might have lost it to a disk fault. */
function findHolders(run: WatchedRun, members: Members): number {
  const { entries } = run.memory;
  const index = entries.lastCommitted;
  const term = committedAt(entries, index)?.term ?? NO_TERM;
  const holders = run.nodesWhere((known, node) => mayHold(run, node, index, term) || known.hasEverLostData);
  return run.withExcused(holders, members);
}

function mayHold(run: WatchedRun, node: number, index: number, term: number): boolean {
  const { reader, memory } = run;
  if (reader.hasDisk) return reader.storedTermAt(node, index) === term || reader.isInStoredSnapshot(node, index);
  const known = memory.nodes[node]!;
  return (
    holds(known, index, term) ||
    !run.showsPromises(known, committedAt(memory.entries, index)?.committedInEvent ?? Infinity)
  );
}

function cleanUp({ memory: { nodes, entries } }: WatchedRun): void {
  const farBehind = Math.max(...nodes.map(({ firstIndex }) => firstIndex)) - FAR_BEHIND;
  const needed = nodes.filter(({ lastIndex }) => lastIndex >= farBehind).map(({ firstIndex }) => firstIndex - 1);
  removeRowsBelow(entries, Math.min(entries.lastCommitted, ...needed));
}
