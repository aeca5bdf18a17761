/**
 * Checks that a node kept its term, vote and log across a restart ("persistent state" in figure 2 of the Raft paper).
 * The node's state after the boot must already have been recorded.
 */
import { checkCommitKept } from './commit-checks.ts';
import { checkVotesKept } from './election-checks.ts';
import { committedAt, findCommittedBy } from './entry-table.ts';
import { describeEntryAt, holds } from './known-node.ts';
import { NOBODY } from '../quorums.ts';
import { show } from '../view-reader.ts';
import type { RaftView } from '../views.ts';
import type { WatchedRun } from './watched-run.ts';

export function checkRestart(run: WatchedRun, node: number): void {
  const { memory } = run;
  const known = memory.nodes[node]!;
  known.firstViewInEvent = run.world.eventCount;
  if (run.kit.disk === 'none') {
    // Without a disk, a node can't keep its promises. We still check for double votes and the five safety properties.
    forgive(run, node);
  } else if (!known.hasLostData || !run.hadDiskFault(node)) {
    checkTermAndVote(run, node);
    checkAcknowledged(run, node);
    checkOwnCommit(run, node);
    if (memory.ledTerm >= 0) checkVotesKept(run, memory.ledTerm, memory.electors);
    checkCommitKept(run);
  }
}

/**
 * Reports a node that restarts with a non-integer term. Its term was valid before, so the bug is in the node, not in
 * the user's `view` function that reads the node's state. Call this before validating that function's result.
 */
export function hasUnreadableTerm(run: WatchedRun, node: number, { term }: RaftView): boolean {
  if (Number.isInteger(term) || run.memory.nodes[node]!.term === 0) return false;
  run.violation('raft/monotone-term', `${run.name(node)} restarts in term ${show(term)}`, [node]);
  return true;
}

/**
 * Checks that a node only sets `hasLostData` after a disk fault. The flag relaxes other checks, so it could otherwise
 * hide bugs. A node may also mistake a torn file for a loss, but must then still have everything that it promised.
 */
export function checkLoss(run: WatchedRun, node: number): void {
  if (run.hadDiskFault(node)) return forgive(run, node);
  if (run.mayHaveTornFile(node)) return;
  run.violation('raft/losses-have-cause', `${run.name(node)} lost data without a disk fault`, [node]);
}

function forgive(run: WatchedRun, node: number): void {
  if (run.world.bootCountOf(run.reader.firstId + node) === 1 && run.kit.disk === 'none') return;
  const known = run.memory.nodes[node]!;
  known.hasEverLostData = true;
  known.promisedIndex = -1;
  known.ownCommitIndex = -1;
}

function checkTermAndVote(run: WatchedRun, node: number): void {
  const { term, vote, votedFor, sentTerm, sentVote } = run.memory.nodes[node]!;
  const restart = `${run.name(node)} restarts in term ${term}`;
  const hasForgotten = (earlier: number): boolean => votedFor !== undefined && earlier !== NOBODY && earlier !== vote;
  if (term < sentTerm) run.violation('raft/durable-term', `${restart}, but previously sent term ${sentTerm}`, [node]);
  if (term === sentTerm && hasForgotten(sentVote))
    run.violation('raft/durable-vote', `${restart} without the vote it sent to ${run.name(sentVote)}`, [node]);
  if (!run.reader.hasDisk) return;
  const stored = run.reader.storedState(node);
  if (term > stored.term || (term === stored.term && !hasForgotten(stored.vote)) || run.hadDiskFault(node)) return;
  const onDisk = `term ${stored.term} and a vote for ${run.name(stored.vote)}`;
  const seen = `${restart} with a vote for ${run.name(vote)}, but its disk has ${onDisk}`;
  run.violation('raft/restores-disk', seen, [node]);
}

/** Checks that acknowledged entries survive a restart. A later leader may have replaced the uncommitted ones. */
function checkAcknowledged(run: WatchedRun, node: number): void {
  const { nodes, entries } = run.memory;
  const known = nodes[node]!;
  const { ackedTerm, promisedIndex } = known;
  if (known.commitIndex === undefined) return;
  const index = findCommittedBy(entries, ackedTerm, known.firstIndex, promisedIndex);
  const committed = committedAt(entries, index);
  if (committed !== undefined && !holds(known, index, committed.term)) {
    const loss = `${run.name(node)} restarts without entry ${index}, which it acknowledged`;
    const seen = `${loss}: ${describeEntryAt(known, index)}`;
    run.violation('raft/committed-entries-stay', seen, [node], committed.committedInEvent);
  }
  if (ackedTerm !== known.term || promisedIndex <= known.lastIndex) return;
  const seen = `${run.name(node)} restarts without entry ${promisedIndex}, which it acknowledged in term ${ackedTerm}`;
  run.violation('raft/durable-ack', seen, [node]);
}

/**
 * Checks that a restarted node still has the last entry that it stored and committed as leader. `checkAcknowledged`
 * doesn't cover this, because a leader counts itself toward the quorum without sending an acknowledgment.
 */
function checkOwnCommit(run: WatchedRun, node: number): void {
  const known = run.memory.nodes[node]!;
  const index = known.ownCommitIndex;
  const committed = committedAt(run.memory.entries, index);
  if (committed === undefined || holds(known, index, committed.term) || run.hadDiskFault(node)) return;
  const loss = `${run.name(node)} restarts without entry ${index}, which it stored and committed`;
  const seen = `${loss}: ${describeEntryAt(known, index)}`;
  run.violation('raft/committed-entries-stay', seen, [node], committed.committedInEvent);
}
