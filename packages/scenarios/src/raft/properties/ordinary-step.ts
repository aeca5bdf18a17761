/**
 * A fast path for the usual changes of a Raft node: it appends entries, commits and applies the next entries, or both.
 *
 * The fast path proves that the checks of log, commit and applied index would pass, mostly by comparing entries by
 * identity. It never reports a violation. If the proof fails, the observer runs the checks.
 */
import { CONFIGURATION, type KeyValueState, type LogEntry, type RaftState } from '@barksim/barkfs-nodes/raft';
import type { NodeId } from '@barksim/authoring';
import type { WorldView } from '@barksim/authoring/observers';
import { reportedCommitIndex } from './commit-checks.ts';
import { durableEntry } from './disk-state.ts';
import type { LogTable } from './log-table.ts';
import { addRow, commitNext } from './log-table.ts';
import { isQuorum } from './node-sets.ts';
import type { ReferenceStore } from './reference-store.ts';
import { ABSENT, applyToReference, digestOfExpiry } from './reference-store.ts';
import type { WatchedNode } from './watched-node.ts';
import { lastEntryOf } from './watched-node.ts';

export class OrdinarySteps {
  readonly #view: WorldView;
  readonly #clusterSize: number;

  constructor(view: WorldView, clusterSize: number) {
    this.#view = view;
    this.#clusterSize = clusterSize;
  }

  /**
   * Returns true if the change is ordinary, and updates the tables. Returns false if the checks have to run. The tables
   * may then include the new commit index already.
   */
  follow(
    node: NodeId,
    state: RaftState,
    nodes: readonly WatchedNode[],
    table: LogTable,
    store: ReferenceStore,
  ): boolean {
    const watched = nodes[node]!;
    const { log, baseIndex, currentTerm, commitIndex } = state;
    const { length } = log;
    if (
      baseIndex !== watched.baseIndex ||
      state.configurationIndex !== watched.configurationIndex ||
      currentTerm !== watched.term ||
      state.leader !== watched.leader ||
      watched.acknowledgedIndex > baseIndex + length
    ) {
      return false;
    }
    const grows = length !== watched.length;
    if (commitIndex === watched.commitIndex) {
      if (state.lastApplied !== watched.lastApplied) return false;
      return grows ? this.#followEntries(watched, state, table) : this.#followLastEntry(watched, state, table);
    }
    if (!areAppliedEntriesKnown(watched, state, table)) return false;
    if (commitIndex > store.lastApplied) {
      if (grows || lastEntryOf(state) !== watched.lastEntry) return false;
      if (!this.#isCommittedByLeader(node, state, nodes, table, store)) return false;
      while (store.lastApplied < commitIndex) {
        const entry = log[store.lastApplied - baseIndex]!;
        commitNext(table, entry.term, currentTerm, this.#view.eventCount);
        applyToReference(store, table, entry, this.#clusterSize);
      }
      const before = watched.lastApplied;
      watched.commitIndex = commitIndex;
      // If the store differs from the reference, the checks report it.
      if (!hasApplied(state, before, table, this.#clusterSize)) return false;
      watched.lastApplied = commitIndex;
      return true;
    }
    if (state.role === 'leader' || commitIndex < reportedCommitIndex(this.#view)) return false;
    if (!hasApplied(state, watched.lastApplied, table, this.#clusterSize)) return false;
    const isFollowed = grows
      ? this.#followEntries(watched, state, table)
      : this.#followLastEntry(watched, state, table);
    if (!isFollowed) return false;
    watched.commitIndex = commitIndex;
    watched.lastApplied = commitIndex;
    return true;
  }

  /** Follows appended entries: known ones, or new ones of the leader. */
  #followEntries(watched: WatchedNode, state: RaftState, table: LogTable): boolean {
    const { log, baseIndex, currentTerm } = state;
    const { length } = log;
    const { rows } = table;
    const from = watched.length;
    if (length < from || (from > 0 && log[from - 1] !== watched.lastEntry)) return false;
    const offset = baseIndex + 1 - table.first;
    if (offset + from < 0) return false;
    let termBefore = watched.lastTerm;
    for (let position = from; position < length; position += 1) {
      const entry: LogEntry | undefined = log[position];
      if (entry === undefined || entry.client === CONFIGURATION) return false;
      const { term } = entry;
      if (offset + position < rows.length) {
        const row = rows[offset + position]!;
        if (row.entry !== entry || row.termBefore !== termBefore || term > currentTerm) return false;
      } else if (offset + from > rows.length || term !== currentTerm || termBefore > term || state.role !== 'leader') {
        return false;
      } else if (state.options.sessionLimit !== 0 && entry.stampMicros !== this.#view.wallClockOf(state.self)) {
        return false;
      }
      termBefore = term;
    }
    for (let position = from; position < length; position += 1) {
      const entry = log[position]!;
      if (offset + position === rows.length) addRow(table, baseIndex + 1 + position, entry, watched.lastTerm);
      watched.lastTerm = entry.term;
      watched.terms.push(entry.term);
    }
    watched.length = length;
    watched.lastEntry = log[length - 1];
    return true;
  }

  /** Follows a log of the same length. After a restore, the last entry may be a copy. */
  #followLastEntry(watched: WatchedNode, state: RaftState, table: LogTable): boolean {
    const { log, baseIndex } = state;
    const { length } = log;
    if (length === 0 || log[length - 1] === watched.lastEntry) return true;
    const entry = log[length - 1]!;
    const row = table.rows[baseIndex + length - table.first];
    if (row === undefined || row.entry !== entry || entry.term !== watched.lastTerm) return false;
    watched.lastEntry = entry;
    return true;
  }

  /**
   * Whether a leader may commit these entries. The last one is of its own term, its match indices are acknowledged, and
   * the last entry is durable on a quorum.
   */
  #isCommittedByLeader(
    node: NodeId,
    state: RaftState,
    nodes: readonly WatchedNode[],
    table: LogTable,
    store: ReferenceStore,
  ): boolean {
    const { commitIndex, currentTerm, matchIndex, nextIndex } = state;
    const entry = state.log[commitIndex - state.baseIndex - 1]!;
    if (state.role !== 'leader' || entry.term !== currentTerm || store.lastApplied !== table.lastCommitted)
      return false;
    if (nodes[node]!.commitIndex !== table.lastCommitted) return false;
    const watched = nodes[node]!;
    const known = watched.matchIndex;
    let holders = 0;
    for (let peer = 0; peer < this.#clusterSize; peer += 1) {
      const match = matchIndex[peer]!;
      if (peer === node) {
        if (match === known[peer]) continue;
        const own = durableEntry(this.#view, node, match);
        if (match < known[peer]! || own === undefined || own !== state.log[match - state.baseIndex - 1]) return false;
        continue;
      }
      const { acknowledgedTerm, acknowledgedIndex, term } = nodes[peer]!;
      const acknowledged = acknowledgedTerm === currentTerm ? acknowledgedIndex : 0;
      if (match !== known[peer] && (match < known[peer]! || match > acknowledged || nextIndex[peer]! <= match))
        return false;
      if (acknowledged >= commitIndex && term === currentTerm) holders |= 1 << peer;
    }
    if (!isQuorum(holders, watched)) {
      if (!isQuorum(holders | (1 << node), watched)) return false;
      if (durableEntry(this.#view, node, commitIndex) !== entry) return false;
    }
    for (let peer = 0; peer < this.#clusterSize; peer += 1) known[peer] = matchIndex[peer]!;
    return true;
  }
}

/** Whether the node has applied all newly committed entries, and the table has the same ones. */
function areAppliedEntriesKnown(
  watched: WatchedNode,
  { log, baseIndex, commitIndex, lastApplied }: RaftState,
  table: LogTable,
): boolean {
  const before = watched.commitIndex;
  if (lastApplied !== commitIndex || watched.lastApplied !== before || commitIndex < before) return false;
  if (before < baseIndex || before + 1 < table.first || commitIndex > baseIndex + log.length) return false;
  for (let index = before + 1; index <= commitIndex; index += 1) {
    const row = table.rows[index - table.first];
    const entry = log[index - baseIndex - 1]!;
    if (row === undefined || row.entry !== entry || entry.client === CONFIGURATION) return false;
  }
  return true;
}

/**
 * Whether the keys and sessions that the newly applied entries have changed equal the reference. Also returns
 * false if a later entry has overwritten the value of an earlier one.
 */
function hasApplied(state: RaftState, before: number, table: LogTable, firstClient: number): boolean {
  const { lastApplied } = state;
  const last = table.rows[lastApplied - table.first]!;
  if (last.expiryDigest !== 0 && digestOfExpiry(state.expiry) !== last.expiryDigest) return false;
  const { values }: KeyValueState = state.machine;
  for (let index = lastApplied; index > before; index -= 1) {
    const row = index === lastApplied ? last : table.rows[index - table.first]!;
    const { key, entry } = row;
    if (key < 0) continue;
    if ((key < values.length ? (values[key] ?? ABSENT) : ABSENT) !== row.valueAfter) return false;
    if (!row.tookEffect) {
      // If sessions can expire, only the checks compare them after a duplicate.
      if (row.expiryDigest !== 0) return false;
      continue;
    }
    const known = state.sessions[entry.client - firstClient];
    if (known === undefined || known.sequence !== entry.sequence || known.session !== entry.session) return false;
  }
  return true;
}
