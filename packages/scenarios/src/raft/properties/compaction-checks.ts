/** Checks the order of indices in a node, and its disk, after a compaction (§7). */
import { lastLogIndex } from '@barksim/barkfs-nodes/raft';
import { cachedLog, durableSnapshot } from './disk-state.ts';
import { COMPACTED_ON_DISK, COMPACTS_WHAT_IS_COVERED, STATE_ORDER } from './property-names.ts';
import type { RaftEvent } from './raft-event.ts';

export function checkIndexOrder({ node, state, view, report }: RaftEvent): void {
  const { baseIndex, snapshotIndex, lastApplied, commitIndex } = state;
  const last = lastLogIndex(state);
  const isOrdered =
    baseIndex <= snapshotIndex && snapshotIndex <= lastApplied && lastApplied <= commitIndex && commitIndex <= last;
  if (isOrdered) return;
  report.violation(
    STATE_ORDER,
    `compacted <= snapshot <= applied <= committed <= last log index at ${view.nameOf(node)}`,
    `compacted ${baseIndex}, snapshot ${snapshotIndex}, applied ${lastApplied}, committed ${commitIndex}, last log index ${last}`,
    [node],
  );
}

/** The disk may keep the last compacted entry, for its term. */
export function checkCompactedOnDisk({ node, state, view, report }: RaftEvent): void {
  const { baseIndex, cutsLogFrom } = state;
  const { firstIndex } = cachedLog(view, node);
  // After a boot, the node may have to wait for a sync before it can cut the log.
  if (firstIndex >= baseIndex || cutsLogFrom > 0) return;
  report.violation(
    COMPACTED_ON_DISK,
    `${view.nameOf(node)} removes the entries before ${baseIndex}, which it has compacted, from its disk`,
    `the log on the disk starts at entry ${firstIndex}`,
    [node],
  );
}

/** Disks that keep the order of writes do not need this check. Says nothing if the snapshot is unreadable. */
export function checkSnapshotBeforeCompaction({ node, state, view, report }: RaftEvent): void {
  const { baseIndex, options } = state;
  if (!options.awaitsDurableSnapshots) return;
  const snapshot = durableSnapshot(view, node);
  if (snapshot === undefined || snapshot.lastIndex >= baseIndex) return;
  report.violation(
    COMPACTS_WHAT_IS_COVERED,
    `${view.nameOf(node)} compacts its log up to entry ${baseIndex} only after a snapshot up to there is durable`,
    `the durable snapshot ends at entry ${snapshot.lastIndex}`,
    [node],
  );
}
