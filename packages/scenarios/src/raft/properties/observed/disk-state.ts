/** Reads a Raft node's disk, even while the node is down. */
import {
  ENTRIES_LOG,
  HARD_STATE_CELL,
  IDENTITY_CELL,
  REPAIR_CELL,
  SNAPSHOT_CELL,
  type HardState,
  type LogEntry,
  type RaftState,
  type Snapshot,
} from '@barksim/barkfs-nodes/raft';
import type { NodeId } from '@barksim/authoring';
import type { Log, WorldView } from '@barksim/authoring/protocols';
import { isQuorum, voterSetsOf } from './node-sets.ts';

export function durableHardState(view: WorldView, node: NodeId): HardState | undefined {
  return view.durableDiskOf(node).readCell(HARD_STATE_CELL);
}

/** Returns the node's durable term, or 0 if it hasn't stored one. */
export function durableTerm(view: WorldView, node: NodeId): number {
  return durableHardState(view, node)?.currentTerm ?? 0;
}

export function durableSnapshot(view: WorldView, node: NodeId): Snapshot | undefined {
  return view.durableDiskOf(node).readCell(SNAPSHOT_CELL);
}

/** Returns the durable entry at `index`, or undefined if it is missing or unreadable. */
export function durableEntry(view: WorldView, node: NodeId, index: number): LogEntry | undefined {
  return view.durableDiskOf(node).getRecord(ENTRIES_LOG, index);
}

/** Returns the on-disk log, including unsynced writes. */
export function cachedLog(view: WorldView, node: NodeId): Log<LogEntry> {
  return view.diskOf(node).log(ENTRIES_LOG);
}

/** Returns the last index that the log or the snapshot covers. */
export function lastDurableIndex(view: WorldView, node: NodeId): number {
  return Math.max(view.durableDiskOf(node).logLastIndex(ENTRIES_LOG), durableSnapshot(view, node)?.lastIndex ?? 0);
}

/** Whether the node's disk was wiped, so it no longer holds the node's id. Such a node never rejoins the cluster. */
export function hasLostDisk(view: WorldView, node: NodeId): boolean {
  return view.durableDiskOf(node).readCell(IDENTITY_CELL) === undefined;
}

/** Whether the node's term, snapshot or other metadata is unreadable. Such a node refuses to boot. */
export function hasCorruptCell(view: WorldView, node: NodeId): boolean {
  const disk = view.durableDiskOf(node);
  return disk.cellNames().some((name) => disk.readCell(name) === undefined);
}

/** Whether any node has lost its disk or is repairing its log. */
export function hasLostDisks(view: WorldView, clusterSize: number): boolean {
  for (let node = 0; node < clusterSize; node += 1) {
    if (hasLostDisk(view, node) || isInRepair(view, node)) return true;
  }
  return false;
}

/** Whether too few nodes have intact data to form a quorum, according to any surviving node's configuration. */
export function hasLostQuorum(view: WorldView, clusterSize: number): boolean {
  const kept = Array.from({ length: clusterSize }, (_, node) => node).filter((node) => !hasLostDisk(view, node));
  const intact = kept.filter((node) => !isInRepair(view, node)).reduce((set, node) => set | (1 << node), 0);
  return kept.some((node) => !isQuorum(intact, voterSetsOf((view.stateOf(node) as RaftState).configuration)));
}

/**
 * Whether the node has lost log entries that it may have acknowledged. It takes no part in elections until it holds all
 * committed entries again (Protocol-Aware Recovery, FAST 2018).
 */
export function isInRepair(view: WorldView, node: NodeId): boolean {
  const { repairIndex }: RaftState = view.stateOf(node);
  return repairIndex !== 0 || view.durableDiskOf(node).readCell(REPAIR_CELL) !== undefined;
}

/** Whether any entry is corrupt. A torn entry at the end of the log is just an interrupted write and doesn't count. */
export function hasDamagedEntry(view: WorldView, node: NodeId): boolean {
  const disk = view.durableDiskOf(node);
  const last = disk.logLastIndex(ENTRIES_LOG);
  for (let index = disk.logFirstIndex(ENTRIES_LOG); index <= last; index += 1) {
    const error = disk.recordError(ENTRIES_LOG, index);
    if (error === 'ECORRUPT' || (error === 'ETORN' && index < last)) return true;
  }
  return false;
}
