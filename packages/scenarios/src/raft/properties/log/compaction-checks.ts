/** Checks the disk of a node after it has truncated or compacted its log (§5.3, §7). */
import { lastLogIndex, termAt } from '@barksim/barkfs-nodes/raft';
import { cachedLog, durableSnapshot } from '../observed/disk-state.ts';
import { COMPACTED_ON_DISK, COMPACTS_WHAT_IS_COVERED, TRUNCATED_ON_DISK } from '../property-names.ts';
import type { RaftEvent } from '../observed/raft-event.ts';
import { watchedLastIndex } from '../observed/watched-node.ts';

/** Runs after any change of a log other than an append. Entries that remain on the disk would return at a restart. */
export function checkTruncatedOnDisk({ node, state, before, view, report }: RaftEvent): void {
  const last = watchedLastIndex(before);
  if (last <= state.baseIndex || before.lastEntry === undefined || termAt(state, last) === before.lastEntry.term)
    return;
  const { lastIndex } = cachedLog(view, node);
  if (lastIndex === lastLogIndex(state)) return;
  report.violation(
    TRUNCATED_ON_DISK,
    `${view.nameOf(node)} truncates the log on its disk too, to entry ${lastLogIndex(state)}`,
    `the log on the disk ends at ${lastIndex}`,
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
