/**
 * The rules for handling damaged and lost data (Alagappan et al., Protocol-Aware Recovery for Consensus-Based Storage,
 * FAST 2018). All functions are pure except `storeEntry`.
 */
import type { NodeId } from '@barksim/authoring';
import { DiskError, type Log } from '@barksim/authoring/protocols';
import { termAt } from '../log.ts';
import type { LogEntry } from '../messages.ts';
import type { RaftState } from '../state.ts';

/** Whether the disk is the one that was formatted for this node. See `recovery/identity.ts`. */
export function isOwnDisk(identity: NodeId | undefined, self: NodeId): boolean {
  return identity === self;
}

/** Whether the checksum stored with a value matches the one computed from it. See `sealed-cell.ts`. */
export function isSealIntact(seal: number, expected: number): boolean {
  return seal === expected;
}

/** Whether the node may vote and start elections. It can't while it may be missing entries that it acknowledged. */
export function hasIntactLog(state: RaftState): boolean {
  return state.repairIndex === 0;
}

/**
 * Returns the index of the last entry that may have been acknowledged and lost, or 0 if there is none.
 *
 * Torn records at the end of the log come from an interrupted write, which was never acknowledged (etcd, `isTornEntry`
 * in `wal/decoder.go`). `lastComplete` is the last record that isn't torn.
 */
export function repairIndexFor(firstUnreadable: number, lastComplete: number): number {
  return lastComplete >= firstUnreadable ? lastComplete : 0;
}

/**
 * Whether a node that lost log entries has recovered all the committed ones. It has once its commit index reaches an
 * entry at least as up to date as the last one it lost (§5.4.1), because a later term's leader has every previously
 * committed entry.
 */
export function isRepaired(state: RaftState): boolean {
  const term = termAt(state, state.commitIndex);
  return term > state.repairTerm || (term === state.repairTerm && state.commitIndex >= state.repairIndex);
}

/**
 * Writes an entry to the on-disk log, first dropping any records at or after its index. This is how truncations reach
 * the disk. Throws if the disk has lost earlier records, because the entry would end up at the wrong index.
 */
export function storeEntry(log: Log<LogEntry>, index: number, entry: LogEntry): void {
  const { lastIndex } = log;
  if (lastIndex >= index) log.truncateFrom(index);
  else if (lastIndex < index - 1)
    throw new DiskError('EIO', 'write', `entry ${index} does not follow the last entry on disk, ${lastIndex}`);
  log.append(entry);
}
