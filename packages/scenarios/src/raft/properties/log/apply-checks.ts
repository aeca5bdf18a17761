/** Compares each node's data with a reference key-value store at the same log index (Raft paper, figure 3 and §7). */
import type { KeyValueState, RaftState } from '@barksim/barkfs-nodes/raft';
import type { NodeId } from '@barksim/authoring';
import type { Reporter, WorldView } from '@barksim/authoring/protocols';
import type { LogRow, CommittedLog } from '../reference/committed-log.ts';
import { rowAt } from '../reference/committed-log.ts';
import { DURABILITY, EXACTLY_ONCE, SNAPSHOT_SOUND, STORES_AGREE } from '../property-names.ts';
import type { ReferenceStore } from '../reference/reference-store.ts';
import { ABSENT, applyToReference, digestOfExpiry, digestOfStore } from '../reference/reference-store.ts';
import type { WatchedNode } from '../observed/watched-node.ts';

export class ApplyChecks {
  readonly #view: WorldView;
  readonly #report: Reporter;
  readonly #clusterSize: number;

  constructor(view: WorldView, report: Reporter, clusterSize: number) {
    this.#view = view;
    this.#report = report;
    this.#clusterSize = clusterSize;
  }

  /**
   * Checks the entries that a running node just applied, and updates `watched` and `store`. `table` must already
   * contain everything the node has committed.
   */
  onChange(node: NodeId, watched: WatchedNode, state: RaftState, table: CommittedLog, store: ReferenceStore): void {
    const before = watched.lastApplied;
    const { lastApplied } = state;
    watched.lastApplied = lastApplied;
    // The Raft kit already reports both of these cases.
    if (lastApplied < before || lastApplied > table.lastCommitted) return;
    this.advanceReference(state, table, store);
    if (before < state.baseIndex) this.checkSnapshot(node, state, table);
    else this.#compareChanges(node, before, state, table);
  }

  /** Applies committed entries to the reference key-value store until it has caught up with the node. */
  advanceReference(state: RaftState, table: CommittedLog, store: ReferenceStore): void {
    const last = Math.min(state.lastApplied, table.lastCommitted);
    while (store.lastApplied < last) applyToReference(store, table, this.#clusterSize);
  }

  /** Checks all of a node's values and client sessions after it installs a snapshot or boots from one. */
  checkSnapshot(node: NodeId, state: RaftState, table: CommittedLog): void {
    const row = rowAt(table, state.lastApplied);
    if (row === undefined) return;
    const isSame = digestOfStore(state.machine, state.sessions) === row.digest;
    if (isSame && (row.expiryDigest === 0 || row.expiryDigest === digestOfExpiry(state.expiry))) return;
    this.#report.violation(
      SNAPSHOT_SOUND,
      `${this.#view.nameOf(node)}'s store matches the result of applying the log up to entry ${state.lastApplied}`,
      describeStore(state),
      [node],
    );
  }

  /** Checks all of a node's values and client sessions at the end of the run. */
  checkFinalStore(node: NodeId, state: RaftState, table: CommittedLog): void {
    const row = rowAt(table, state.lastApplied);
    if (row === undefined || row.digest === digestOfStore(state.machine, state.sessions)) return;
    this.#report.violation(
      DURABILITY,
      `${this.#view.nameOf(node)}'s final store matches the result of applying the log up to entry ` +
        `${state.lastApplied}`,
      describeStore(state),
      [node],
    );
  }

  /** Checks the keys and sessions changed by the newly applied entries, newest entry first. */
  #compareChanges(node: NodeId, before: number, state: RaftState, table: CommittedLog): void {
    const { values }: KeyValueState = state.machine;
    let comparedKeys = 0;
    let comparedClients = 0;
    for (let index = state.lastApplied; index > before; index -= 1) {
      const row = rowAt(table, index);
      if (row !== undefined && index === state.lastApplied && row.expiryDigest !== 0)
        this.#compareSessions(node, row, state);
      if (row === undefined || row.key < 0) continue;
      const { key, entry } = row;
      const { client } = entry;
      if ((comparedKeys & (1 << key)) === 0) {
        comparedKeys |= 1 << key;
        const value = key < values.length ? (values[key] ?? ABSENT) : ABSENT;
        if (value !== row.valueAfter) this.#reportKey(node, row, state);
      }
      if (row.tookEffect && row.expiryDigest === 0 && (comparedClients & (1 << client)) === 0) {
        comparedClients |= 1 << client;
        const known = state.sessions[client - this.#clusterSize];
        if (known === undefined || known.sequence !== entry.sequence || known.session !== entry.session)
          this.#reportSession(node, row, state);
      }
    }
  }

  /** Checks all sessions. When sessions can expire, any entry may close any of them. */
  #compareSessions(node: NodeId, row: LogRow, state: RaftState): void {
    const isSame =
      row.expiryDigest === digestOfExpiry(state.expiry) && row.digest === digestOfStore(state.machine, state.sessions);
    if (isSame) return;
    this.#report.violation(
      STORES_AGREE,
      `after entry ${row.index}, all nodes have the same values and client sessions`,
      `${this.#view.nameOf(node)} has ${describeStore(state)}`,
      [node],
    );
  }

  #reportKey(node: NodeId, row: LogRow, state: RaftState): void {
    const { index, key, tookEffect } = row;
    const { client, session, sequence } = row.entry;
    const value = `key ${key} is ${row.valueAfter === ABSENT ? 'absent' : row.valueAfter}`;
    const operation = `${this.#view.nameOf(client)}'s operation ${sequence} in session ${session}`;
    this.#report.violation(
      tookEffect ? STORES_AGREE : EXACTLY_ONCE,
      tookEffect
        ? `after entry ${index} (${operation}), ${value}`
        : `entry ${index} has no effect, because ${operation} is a duplicate or its session has expired, so ${value}`,
      `on ${this.#view.nameOf(node)}, it is ${(state.machine as KeyValueState).values[key] ?? 'absent'}`,
      [node],
    );
  }

  #reportSession(node: NodeId, row: LogRow, state: RaftState): void {
    const { client, session, sequence } = row.entry;
    this.#report.violation(
      EXACTLY_ONCE,
      `after entry ${row.index}, ${this.#view.nameOf(node)} has recorded ${this.#view.nameOf(client)}'s operation ` +
        `${sequence} in session ${session}`,
      `it has recorded ${JSON.stringify(state.sessions[client - this.#clusterSize])}`,
      [node],
    );
  }
}

function describeStore({ machine, sessions, expiry }: RaftState): string {
  return `values ${JSON.stringify(machine.values)}, sessions ${JSON.stringify(sessions)}, ${JSON.stringify(expiry)}`;
}
