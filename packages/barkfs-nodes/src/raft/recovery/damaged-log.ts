/**
 * Recovers from unreadable log records at boot (Alagappan et al., Protocol-Aware Recovery for Consensus-Based Storage,
 * FAST 2018).
 *
 * - Torn records at the end of the log come from an interrupted, unacknowledged write, so the node drops them.
 * - Any other unreadable record may have been acknowledged. The node truncates its log there and enters repair mode.
 *
 * In repair mode, the node fetches the lost entries from the leader. It doesn't vote or start elections until it has
 * committed an entry that is at least as up to date as its old log (`isRepaired`). Otherwise, its vote could elect a
 * leader that is missing an acknowledged entry. Repair mode survives restarts.
 *
 * If the last record itself is unreadable, its term is unknown. The node then assumes its current term, and may stay in
 * repair longer than necessary.
 *
 * Damaged cells are handled in `sealed-cell.ts`, and lost disks in `identity.ts`.
 */
import type { NodeId } from '@barksim/authoring';
import type { Log } from '@barksim/authoring/protocols';
import type { RaftCore } from '../core.ts';
import { lastLogIndex } from '../log.ts';
import type { AppendEntries, LogEntry } from '../messages.ts';
import { readSealed, writeSealed } from '../sealed-cell.ts';
import type { RaftState } from '../state.ts';
import type { RaftHost } from '../storage.ts';
import { ENTRIES_LOG } from '../storage.ts';

/** The disk key for the index and term of the last entry that the node may have acknowledged and then lost. */
export const REPAIR_CELL = 'raft/repair';

interface Repair {
  readonly index: number;
  readonly term: number;
}

/** Returns the index of the last entry before the first unreadable record. Sets and persists `state.repairIndex`. */
export function lastReadable(core: RaftCore, state: RaftState, host: RaftHost): number {
  const log = host.disk.log<LogEntry>(ENTRIES_LOG);
  const repair = readSealed<Repair>(host.disk, REPAIR_CELL, core.rules.isSealIntact);
  if (repair !== undefined) {
    state.repairIndex = repair.index;
    state.repairTerm = repair.term;
  }
  const { firstIndex, lastIndex } = log;
  let firstUnreadable = 0;
  let lastComplete = 0;
  for (let index = firstIndex; index <= lastIndex; index += 1) {
    const error = readErrorOf(log, index);
    if (error !== 'ETORN') lastComplete = index;
    if (error !== undefined && firstUnreadable === 0) firstUnreadable = index;
  }
  if (firstUnreadable === 0) return lastIndex;
  const repairIndex = core.rules.repairIndexFor(firstUnreadable, lastComplete);
  host.probe.sometimes(repairIndex === 0 ? 'raft/torn-tail-dropped' : 'raft/damaged-log-dropped');
  if (repairIndex > 0) beginRepair(state, repairIndex, termOfLost(log, repairIndex, state.currentTerm), host);
  return firstUnreadable - 1;
}

/** Records the lost entry that the node must catch up to. Does nothing if a later one is already recorded (§5.4.1). */
function beginRepair(state: RaftState, index: number, term: number, host: RaftHost): void {
  if (term < state.repairTerm || (term === state.repairTerm && index <= state.repairIndex)) return;
  state.repairIndex = index;
  state.repairTerm = term;
  writeSealed(host.disk, REPAIR_CELL, { index, term });
}

/** Returns the term of a lost entry. If its record is unreadable, returns the current term, which is an upper bound. */
function termOfLost(log: Log<LogEntry>, index: number, currentTerm: number): number {
  return readErrorOf(log, index) === undefined ? log.get(index).term : currentTerm;
}

/**
 * Returns the error code if the record is torn or corrupt. Rethrows other disk errors, which stop the program: the read
 * may succeed after a restart.
 */
function readErrorOf(log: Log<LogEntry>, index: number): 'ECORRUPT' | 'ETORN' | undefined {
  try {
    log.get(index);
    return undefined;
  } catch (error) {
    const { code } = error as { readonly code?: string };
    if (code === 'ECORRUPT' || code === 'ETORN') return code;
    throw error;
  }
}

/** Tells the leader that this node has lost entries, so that the leader discards its `matchIndex` and probes again. */
export function reportLostEntries(
  state: RaftState,
  { memberSession }: AppendEntries,
  leader: NodeId,
  host: RaftHost,
): void {
  host.probe.sometimes('raft/entries-lost');
  host.sendWhenDurable(leader, {
    type: 'entries-lost',
    term: state.currentTerm,
    lastLogIndex: lastLogIndex(state),
    memberSession,
  });
}

/** Lets a node that lost log entries vote again, if it has caught up. Called at boot and after each commit. */
export function endRepairIfDone(core: RaftCore, state: RaftState, host: RaftHost): void {
  if (!core.rules.isRepaired(state)) return;
  state.repairIndex = 0;
  state.repairTerm = 0;
  host.disk.cell(REPAIR_CELL).remove();
  host.probe.sometimes('raft/log-repaired');
}

/**
 * Rewrites all persistent state in place at boot, so that the next sync makes it durable before the node sends any
 * message that depends on it.
 *
 * Data that reads back correctly may exist only in the page cache, if the process died before syncing or an earlier
 * sync failed (Rebello et al., Can Applications Recover from fsync Failures?, USENIX ATC 2020).
 */
export function rewriteStorage(core: RaftCore, state: RaftState, host: RaftHost): void {
  for (const name of host.disk.cellNames())
    writeSealed(host.disk, name, readSealed(host.disk, name, core.rules.isSealIntact)!);
  const log = host.disk.log<LogEntry>(ENTRIES_LOG);
  const end = state.cutsLogFrom === 0 ? log.lastIndex + 1 : state.cutsLogFrom;
  for (let index = log.firstIndex; index < end; index += 1) log.rewrite(index);
}
