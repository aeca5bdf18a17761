/** Checks a node's disk after it truncates or compacts its log (§5.3, §7). */
import { lastLogIndex, termAt } from '@barksim/barkfs-nodes/raft';
import { cachedLog, durableSnapshot } from '../observed/disk-state.ts';
import { COMPACTED_ON_DISK, COMPACTS_WHAT_IS_COVERED, TRUNCATED_ON_DISK } from '../property-names.ts';
import type { RaftEvent } from '../observed/raft-event.ts';
import { watchedLastIndex } from '../observed/watched-node.ts';

/** Checks that truncated entries are also removed from disk. Otherwise they would reappear after a restart. */
export function checkTruncatedOnDisk({ node, state, before, view, report }: RaftEvent): void {
  const last = watchedLastIndex(before);
  if (last <= state.baseIndex || before.lastEntry === undefined || termAt(state, last) === before.lastEntry.term)
    return;
  const { lastIndex } = cachedLog(view, node);
  if (lastIndex === lastLogIndex(state)) return;
  report.violation(
    TRUNCATED_ON_DISK,
    `${view.nameOf(node)} also truncates its on-disk log to entry ${lastLogIndex(state)}`,
    `the on-disk log ends at entry ${lastIndex}`,
    [node],
  );
}

/** Checks that compacted entries are removed from disk. The last one may stay, because its term is still needed. */
export function checkCompactedOnDisk({ node, state, view, report }: RaftEvent): void {
  const { baseIndex, cutsLogFrom } = state;
  const { firstIndex } = cachedLog(view, node);
  // After a boot, the node may have to wait for a sync before it can trim the log.
  if (firstIndex >= baseIndex || cutsLogFrom > 0) return;
  report.violation(
    COMPACTED_ON_DISK,
    `${view.nameOf(node)} removes the compacted entries before ${baseIndex} from its disk`,
    `the on-disk log starts at entry ${firstIndex}`,
    [node],
  );
}

/**
 * Checks that a snapshot is durable before the log is compacted. Skipped if the disk preserves write order or the
 * snapshot is unreadable.
 */
export function checkSnapshotBeforeCompaction({ node, state, view, report }: RaftEvent): void {
  const { baseIndex, options } = state;
  if (!options.awaitsDurableSnapshots) return;
  const snapshot = durableSnapshot(view, node);
  if (snapshot === undefined || snapshot.lastIndex >= baseIndex) return;
  report.violation(
    COMPACTS_WHAT_IS_COVERED,
    `${view.nameOf(node)} compacts its log up to entry ${baseIndex} only after a snapshot covering it is durable`,
    `the durable snapshot ends at entry ${snapshot.lastIndex}`,
    [node],
  );
}
