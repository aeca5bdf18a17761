/** A Raft node's persistent state: its log, its term and vote, and its latest snapshot. */
import type { Host, Log } from '@barksim/authoring/protocols';
import type { RaftCore } from './core.ts';
import { lastLogIndex } from './log.ts';
import type { LogEntry, RaftMessage, RaftTimer, Snapshot } from './messages.ts';
import { NOBODY } from './messages.ts';
import { readSealed, sealOf, writeSealed } from './sealed-cell.ts';
import { joinPieces, type SnapshotHead } from './snapshots/snapshot-pieces.ts';
import type { RaftState } from './state.ts';

export type RaftHost = Host<RaftMessage, RaftTimer>;

export const HARD_STATE_CELL = 'raft/hard-state';
export const SNAPSHOT_CELL = 'raft/snapshot';
export const ENTRIES_LOG = 'raft/log';

/** The term and vote are stored together, so that they are updated atomically. */
export interface HardState {
  readonly currentTerm: number;
  readonly votedFor: number;
}

export const FIRST_BOOT: HardState = { currentTerm: 0, votedFor: NOBODY };

export function readHardState(core: RaftCore, host: RaftHost): HardState {
  return readSealed<HardState>(host.disk, HARD_STATE_CELL, core.rules.isSealIntact) ?? FIRST_BOOT;
}

export function writeHardState({ currentTerm, votedFor }: RaftState, host: RaftHost): void {
  // Equivalent to `writeSealed`, but avoids its slow generic copy.
  const seal = sealOf(HARD_STATE_CELL, { currentTerm, votedFor });
  host.disk.cell(HARD_STATE_CELL).write({ currentTerm, votedFor, seal });
}

export function readSnapshot(core: RaftCore, host: RaftHost): Snapshot | undefined {
  const head = readSealed<SnapshotHead>(host.disk, SNAPSHOT_CELL, core.rules.isSealIntact);
  return head && joinPieces(host.disk, head, core.rules.isSealIntact);
}

export function writeSnapshot(snapshot: SnapshotHead, host: RaftHost): void {
  writeSealed(host.disk, SNAPSHOT_CELL, snapshot);
}

export function appendEntry(core: RaftCore, state: RaftState, entry: LogEntry, host: RaftHost): void {
  state.log.push(entry);
  core.rules.storeEntry(host.disk.log<LogEntry>(ENTRIES_LOG), lastLogIndex(state), entry);
}

/** Removes the entries from `index` on. On disk, the next `appendEntry` removes them. */
export function truncateLog(state: RaftState, index: number): void {
  state.log.length = index - state.baseIndex - 1;
}

/** Removes the entries up to `index`. The last one stays on disk, so that `baseTerm` can be recovered at boot. */
export function compactLog(state: RaftState, index: number, host: RaftHost): void {
  const dropped = index - state.baseIndex;
  state.baseTerm = state.log[dropped - 1]!.term;
  state.log.splice(0, dropped);
  state.baseIndex = index;
  host.disk.log<LogEntry>(ENTRIES_LOG).compactTo(index);
}

/** Discards the whole log. The next entry will follow the snapshot. */
export function replaceLogBySnapshot(state: RaftState, snapshot: Snapshot, host: RaftHost): void {
  const log = host.disk.log<LogEntry>(ENTRIES_LOG);
  if (log.lastIndex >= log.firstIndex) log.truncateFrom(log.firstIndex);
  log.compactTo(snapshot.lastIndex + 1);
  state.log.length = 0;
  state.baseIndex = snapshot.lastIndex;
  state.baseTerm = snapshot.lastTerm;
}

/**
 * Reads the log up to the last readable record. If entries were compacted, the first record only provides `baseIndex`
 * and `baseTerm`. Sets `cutsLogFrom` if records must be removed.
 */
export function readLog(state: RaftState, snapshot: Snapshot | undefined, lastReadable: number, host: RaftHost): void {
  const log = host.disk.log<LogEntry>(ENTRIES_LOG);
  const isReplaced = snapshot !== undefined && isSuperseded(log, lastReadable, snapshot);
  if (isReplaced) state.cutsLogFrom = log.firstIndex;
  else if (lastReadable < log.lastIndex) state.cutsLogFrom = lastReadable + 1;
  let index = log.firstIndex;
  if (isReplaced || (snapshot !== undefined && (index > snapshot.lastIndex || index > lastReadable))) {
    state.baseIndex = snapshot.lastIndex;
    state.baseTerm = snapshot.lastTerm;
    if (isReplaced) return;
  } else if (index > 1) {
    state.baseIndex = index;
    state.baseTerm = log.get(index).term;
    index += 1;
  }
  for (; index <= lastReadable; index += 1) state.log.push(log.get(index));
}

/**
 * Whether the snapshot replaces the whole log (figure 13, rule 7). This happens if the node crashed after storing a
 * snapshot from the leader but before removing the old log.
 */
function isSuperseded(log: Log<LogEntry>, lastReadable: number, { lastIndex, lastTerm }: Snapshot): boolean {
  if (log.firstIndex > lastIndex) return false;
  return lastReadable < lastIndex || log.get(lastIndex).term !== lastTerm;
}

/**
 * Removes the records that the node discarded at boot.
 *
 * On disks that reorder writes, a truncation can become durable before earlier writes do, so the snapshot and the
 * record of lost entries (`REPAIR_CELL`) written at boot must be durable first. Until then, the node doesn't accept
 * entries.
 */
export function cutLog(state: RaftState, host: RaftHost): void {
  const log = host.disk.log<LogEntry>(ENTRIES_LOG);
  if (log.lastIndex >= state.cutsLogFrom) log.truncateFrom(state.cutsLogFrom);
  if (state.cutsLogFrom <= state.baseIndex) log.compactTo(state.baseIndex + 1);
  state.cutsLogFrom = 0;
}
