/**
 * Decisions about damaged and lost data (Alagappan et al., Protocol-Aware Recovery for Consensus-Based Storage, FAST
 * 2018). All functions are pure except `storeEntry`.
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

/** Whether the value of a cell is the one that was written. See `sealed-cell.ts`. */
export function isSealIntact(seal: number, expected: number): boolean {
  return seal === expected;
}

/** Whether the node may vote and start elections. A node in repair may have lost entries that it acknowledged. */
export function hasIntactLog(state: RaftState): boolean {
  return state.repairIndex === 0;
}

/**
 * Returns the index of the last entry that may have been acknowledged and lost, or 0 if there is none.
 *
 * Torn records at the end of the log are an interrupted write, which was never acknowledged (etcd, `isTornEntry` in
 * `wal/decoder.go`). `lastComplete` is the last record that is not torn.
 */
export function repairIndexFor(firstUnreadable: number, lastComplete: number): number {
  return lastComplete >= firstUnreadable ? lastComplete : 0;
}

/**
 * Whether a node in repair has all committed entries again. This is so once it has committed an entry that is at least
 * as up to date as the last lost one (§5.4.1): a leader of a later term has all entries committed before.
 */
export function isRepaired(state: RaftState): boolean {
  const term = termAt(state, state.commitIndex);
  return term > state.repairTerm || (term === state.repairTerm && state.commitIndex >= state.repairIndex);
}

/**
 * Writes an entry to the log on disk, and drops the records at its index and after it. Truncations reach the disk this
 * way. If the disk has lost earlier records, the write fails: the entry would get a wrong index.
 */
export function storeEntry(log: Log<LogEntry>, index: number, entry: LogEntry): void {
  const { lastIndex } = log;
  if (lastIndex >= index) log.truncateFrom(index);
  else if (lastIndex < index - 1)
    throw new DiskError('EIO', 'write', `entry ${index} does not follow the last entry on disk, ${lastIndex}`);
  log.append(entry);
}
