/**
 * Checks changes of logs (figure 3; §5.3, §5.4).
 *
 * Compares only the entries that have changed since the previous event. Log Matching follows by induction: each entry,
 * and the term before it, equal the first known entry with the same index and term.
 */
import { lastLogIndex, lastLogTerm, termAt, type LogEntry, type RaftState } from '@barksim/barkfs-nodes/raft';
import type { NodeId } from '@barksim/authoring';
import type { Reporter, WorldView } from '@barksim/authoring/observers';
import { cachedLog } from './disk-state.ts';
import type { ElectionChecks } from './election-checks.ts';
import type { LogTable } from './log-table.ts';
import { committedRowAt, compareEntry } from './log-table.ts';
import {
  ACKNOWLEDGED_ENTRIES_STAY,
  CANDIDATE_TERM_NOT_IN_LOG,
  COMMITTED_ENTRIES_STAY,
  LEADER_APPEND_ONLY,
  LEADER_COMPLETENESS,
  LEADER_LOG_LONGEST,
  LOG_MATCHING,
  LOG_TERMS_ORDERED,
  STAMPED_BY_LEADER,
} from './property-names.ts';
import type { PaperState } from './raft-event.ts';
import type { WatchedNode } from './watched-node.ts';
import { lastEntryOf, watchedLastIndex, watchedTermAt } from './watched-node.ts';

export class LogChecks {
  readonly #view: WorldView;
  readonly #report: Reporter;
  readonly #elections: ElectionChecks;

  constructor(view: WorldView, report: Reporter, elections: ElectionChecks) {
    this.#view = view;
    this.#report = report;
    this.#elections = elections;
  }

  /** Whether an entry is missing within the log. The other checks cannot run on such a log. */
  hasGap(node: NodeId, watched: WatchedNode, state: PaperState): boolean {
    const { log, baseIndex } = state;
    for (let position = log.length - 1; position >= 0; position -= 1) {
      const entry: LogEntry | undefined = log[position];
      if (entry === undefined) {
        this.#report.violation(
          LOG_MATCHING,
          `the log of ${this.#view.nameOf(node)} has all entries from ${baseIndex + 1} to ${lastLogIndex(state)}`,
          `it has no entry ${baseIndex + 1 + position}`,
          [node],
        );
        return true;
      }
      if (entry === watched.lastEntry) return false;
    }
    return false;
  }

  /** Compares the log of a running node with its log before the event, and updates `watched`. */
  onChange(node: NodeId, watched: WatchedNode, state: PaperState, table: LogTable): void {
    const { length } = state.log;
    const isSameBase = state.baseIndex === watched.baseIndex;
    this.#checkReplacedEnd(node, watched, state, table);
    if (isSameBase && length === watched.length && lastLogTerm(state) === watched.lastTerm) {
      watched.lastEntry = lastEntryOf(state);
      return;
    }
    const isNextEntry =
      isSameBase && length === watched.length + 1 && (length === 1 || state.log[length - 2]!.term === watched.lastTerm);
    if (isNextEntry) {
      watched.lastTerm = this.#checkEntry(node, state.baseIndex + length, watched.lastTerm, state, table);
      watched.terms.push(watched.lastTerm);
    } else {
      this.#followLog(node, watched, state, table, true);
      watched.lastTerm = lastLogTerm(state);
    }
    watched.length = length;
    watched.lastEntry = lastEntryOf(state);
  }

  /** Learns the log of a node whose handler was aborted. Entries that it has truncated may still be on its disk. */
  onAbort(node: NodeId, watched: WatchedNode, state: PaperState, table: LogTable): void {
    this.#followLog(node, watched, state, table, false);
  }

  /** Checks the log of a node that has booted. */
  onBoot(node: NodeId, watched: WatchedNode, state: PaperState, table: LogTable): void {
    // A node in repair knows that it has lost entries.
    if (state.repairIndex === 0) this.#checkAcknowledged(node, watched, state, table);
    if (watchedLastIndex(watched) < watched.acknowledgedIndex) this.onShortLog(node, watched, state);
    for (let index = state.baseIndex + 1; index <= watchedLastIndex(watched); index += 1)
      this.#checkEntry(node, index, termAt(state, index - 1), state, table);
  }

  /** §5.4: checks that a new leader holds the last entry that was committed in an earlier term. */
  onLeader(node: NodeId, state: PaperState, table: LogTable): void {
    let index = table.lastCommitted;
    let row = committedRowAt(table, index);
    while (index > state.baseIndex && row !== undefined && row.committedBy >= state.currentTerm) {
      index -= 1;
      row = committedRowAt(table, index);
    }
    if (index <= state.baseIndex || row === undefined || termAt(state, index) === row.entry.term) return;
    this.#report.violation(
      LEADER_COMPLETENESS,
      `the leader of term ${state.currentTerm} holds entry ${index} of term ${row.entry.term}, which an earlier leader has committed`,
      this.#describeEntry(node, index, state),
      [node],
      { evidence: row.committedIn },
    );
  }

  /** Checks a log that ends before the last entry that the node has acknowledged. */
  onShortLog(node: NodeId, watched: WatchedNode, state: PaperState): void {
    // A node in repair knows that it has lost entries.
    if (state.repairIndex >= watched.acknowledgedIndex) return;
    if (watched.acknowledgedTerm !== state.currentTerm) {
      // The leader of a later term may replace these entries.
      watched.acknowledgedTerm = 0;
      watched.acknowledgedIndex = 0;
      watched.acknowledgedEntries = 0;
      return;
    }
    this.#reportAcknowledged(node, watched, `its log ends at ${lastLogIndex(state)}`);
  }

  /** The entry at the previous end of the log may be replaced by a copy, or by an entry of another term. */
  #checkReplacedEnd(node: NodeId, watched: WatchedNode, state: PaperState, table: LogTable): void {
    if (watched.lastEntry === undefined) return;
    const index = watchedLastIndex(watched);
    const position = index - state.baseIndex - 1;
    if (position < 0 || position >= state.log.length) return;
    const entry = state.log[position]!;
    if (entry === watched.lastEntry || entry.term !== watched.lastTerm) return;
    this.#checkEntry(node, index, termAt(state, index - 1), state, table);
  }

  /** Follows any change of a log. `isComplete` is false if the handler was aborted. */
  #followLog(node: NodeId, watched: WatchedNode, state: PaperState, table: LogTable, isComplete: boolean): void {
    const compacted = state.baseIndex - watched.baseIndex;
    if (compacted !== 0) {
      watched.terms.splice(0, compacted);
      watched.baseIndex = state.baseIndex;
      watched.length = watched.terms.length;
    }
    const from = firstDifference(watched, state);
    if (from <= watchedLastIndex(watched)) {
      this.#checkTruncation(node, from, watched, state, table);
      if (isComplete) this.#checkTruncationOnDisk(node, from, watched, state);
      watched.terms.length = from - watched.baseIndex - 1;
    }
    let termBefore = termAt(state, from - 1);
    for (let index = from; index <= lastLogIndex(state); index += 1) {
      termBefore = this.#checkEntry(node, index, termBefore, state, table);
      watched.terms.push(termBefore);
    }
  }

  #checkTruncation(node: NodeId, from: number, watched: WatchedNode, state: PaperState, table: LogTable): void {
    if (state.role === 'leader' && watched.role === 'leader' && state.currentTerm === watched.term) {
      this.#report.violation(
        LEADER_APPEND_ONLY,
        `${this.#view.nameOf(node)} only appends to its log while it is leader of term ${state.currentTerm}`,
        `it has removed or replaced entry ${from}`,
        [node],
      );
    }
    const last = Math.min(watchedLastIndex(watched), table.lastCommitted);
    for (let index = from; index <= last; index += 1) {
      const row = committedRowAt(table, index);
      const term = row?.entry.term;
      if (row === undefined || watchedTermAt(watched, index) !== term || termAt(state, index) === term) continue;
      this.#report.violation(
        COMMITTED_ENTRIES_STAY,
        `${this.#view.nameOf(node)} keeps entry ${index} of term ${term}, which is committed`,
        `it has truncated its log from entry ${from}, and the log now ends at ${lastLogIndex(state)}`,
        [node],
        { evidence: row.committedIn },
      );
      return;
    }
  }

  /** Entries that remain on the disk would come back after a restart. */
  #checkTruncationOnDisk(node: NodeId, from: number, watched: WatchedNode, state: PaperState): void {
    const { lastIndex } = cachedLog(this.#view, node);
    if (lastIndex !== lastLogIndex(state)) {
      this.#report.violation(
        LOG_MATCHING,
        `${this.#view.nameOf(node)} truncates the log on its disk too, to entry ${lastLogIndex(state)}`,
        `the log on the disk ends at ${lastIndex}`,
        [node],
      );
    }
    if (watched.acknowledgedTerm === state.currentTerm && from <= watched.acknowledgedIndex)
      this.#reportAcknowledged(node, watched, `it has truncated its log from entry ${from}`);
  }

  /**
   * A restarted node holds the committed entries that it has acknowledged. It does not matter in which term it is now:
   * it has acknowledged them to a leader that had them (§5.4).
   */
  #checkAcknowledged(node: NodeId, watched: WatchedNode, state: PaperState, table: LogTable): void {
    const last = Math.min(watched.acknowledgedIndex, table.lastCommitted);
    for (let index = Math.max(state.baseIndex, table.first - 1) + 1; index <= last; index += 1) {
      const row = committedRowAt(table, index);
      if (row === undefined || row.committedBy > watched.acknowledgedTerm) continue;
      if (termAt(state, index) === row.entry.term) continue;
      this.#report.violation(
        COMMITTED_ENTRIES_STAY,
        `after its restart, ${this.#view.nameOf(node)} holds entry ${index} of term ${row.entry.term}, which is committed and which it has acknowledged`,
        this.#describeEntry(node, index, state),
        [node],
        { evidence: row.committedIn },
      );
      return;
    }
  }

  #reportAcknowledged(node: NodeId, watched: WatchedNode, seen: string): void {
    this.#report.violation(
      ACKNOWLEDGED_ENTRIES_STAY,
      `${this.#view.nameOf(node)} keeps the entries up to ${watched.acknowledgedIndex}, which it has acknowledged in term ${watched.acknowledgedTerm}`,
      seen,
      [node],
    );
  }

  /** Compares an entry with the table. Returns its term. */
  #checkEntry(node: NodeId, index: number, termBefore: number, state: PaperState, table: LogTable): number {
    const entry = state.log[index - state.baseIndex - 1]!;
    if (entry.term < termBefore || entry.term > state.currentTerm) {
      this.#report.violation(
        LOG_TERMS_ORDERED,
        `the terms in the log of ${this.#view.nameOf(node)} never decrease, and none is later than its term ${state.currentTerm}`,
        `entry ${index} has term ${entry.term}, and the entry before it has term ${termBefore}`,
        [node],
      );
    }
    const comparison = compareEntry(table, index, entry, termBefore);
    if (comparison === 'different') this.#reportMismatch(node, index, termBefore, entry);
    else if (comparison === 'new') this.#checkOrigin(node, index, entry);
    return entry.term;
  }

  /** The leader of its term is the first node to hold an entry (§5.3). */
  #checkOrigin(node: NodeId, index: number, { term, stampMicros }: LogEntry): void {
    const leader = this.#elections.leaderOf(term);
    if (leader === node) {
      const { options }: RaftState = this.#view.stateOf(node);
      if (options.sessionLimit > 0) this.#checkStamp(node, index, stampMicros);
    } else if (leader < 0) {
      this.#report.violation(
        CANDIDATE_TERM_NOT_IN_LOG,
        `no log has entries of term ${term}, which has no leader`,
        `${this.#view.nameOf(node)} has entry ${index} of that term`,
        [node],
      );
    } else {
      this.#report.violation(
        LEADER_LOG_LONGEST,
        `${this.#view.nameOf(leader)}, leader of term ${term}, has held every entry of that term`,
        `${this.#view.nameOf(node)} has an entry ${index} that the leader never had`,
        [node, leader],
      );
    }
  }

  /** Runs in the event that has appended the entry, so the clock has not moved since. */
  #checkStamp(leader: NodeId, index: number, stampMicros: number): void {
    const now = this.#view.wallClockOf(leader);
    if (stampMicros === now) return;
    this.#report.violation(
      STAMPED_BY_LEADER,
      `entry ${index} has the time at which ${this.#view.nameOf(leader)} appended it: ${now} us by its wall clock`,
      `it has ${stampMicros} us`,
      [leader],
    );
  }

  #reportMismatch(node: NodeId, index: number, termBefore: number, entry: LogEntry): void {
    this.#report.violation(
      LOG_MATCHING,
      `entry ${index} of term ${entry.term} is the same in every log, and so is the term before it`,
      `at ${this.#view.nameOf(node)}, it is operation ${entry.sequence} of session ${entry.session} of client ${entry.client}, after an entry of term ${termBefore}`,
      [node],
    );
  }

  #describeEntry(node: NodeId, index: number, state: PaperState): string {
    return index > lastLogIndex(state)
      ? `the log of ${this.#view.nameOf(node)} ends at ${lastLogIndex(state)}`
      : `${this.#view.nameOf(node)} has an entry of term ${termAt(state, index)}`;
  }
}

/** Returns the first index at which the log differs from the log before the event. */
function firstDifference(watched: WatchedNode, state: PaperState): number {
  let index = Math.min(watchedLastIndex(watched), lastLogIndex(state));
  while (index > state.baseIndex && watchedTermAt(watched, index) !== termAt(state, index)) index -= 1;
  return index + 1;
}
