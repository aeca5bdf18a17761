/** Compares each node's data with a reference key-value store at the same log index (Raft paper, figure 3 and §7). */
import type { KeyValueState, RaftState } from '@barksim/barkfs-nodes/raft';
import type { RaftEvent } from '../observed/raft-event.ts';
import { DURABILITY, EXACTLY_ONCE, SNAPSHOT_SOUND, STORES_AGREE } from '../property-names.ts';
import { rowAt, type LogRow } from '../reference/committed-log.ts';
import { ABSENT, applyToReference, digestOfExpiry, digestOfStore } from '../reference/reference-store.ts';

/** Checks the entries that a running node just applied. `memory.table` must already contain them. */
export function checkApplied(event: RaftEvent): void {
  const { state, before: watched, memory } = event;
  const before = watched.lastApplied;
  const { lastApplied } = state;
  watched.lastApplied = lastApplied;
  // The Raft kit already reports both of these cases.
  if (lastApplied < before || lastApplied > memory.table.lastCommitted) return;
  advanceReference(event);
  if (before < state.baseIndex) checkRestoredStore(event);
  else compareChanges(event, before);
}

/** Applies committed entries to the reference key-value store until it has caught up with the node. */
export function advanceReference({ state, clusterSize, memory }: RaftEvent): void {
  const last = Math.min(state.lastApplied, memory.table.lastCommitted);
  while (memory.store.lastApplied < last) applyToReference(memory.store, memory.table, clusterSize);
}

/** Checks all of a node's values and client sessions after it installs a snapshot or boots from one. */
export function checkRestoredStore({ node, state, memory, view, report }: RaftEvent): void {
  const row = rowAt(memory.table, state.lastApplied);
  if (row === undefined) return;
  const isSame = digestOfStore(state.machine, state.sessions) === row.digest;
  if (isSame && (row.expiryDigest === 0 || row.expiryDigest === digestOfExpiry(state.expiry))) return;
  report.violation(
    SNAPSHOT_SOUND,
    `${view.nameOf(node)}'s store matches the result of applying the log up to entry ${state.lastApplied}`,
    describeStore(state),
    [node],
  );
}

/** Checks all of a node's values and client sessions at the end of the run. */
export function checkFinalStore({ node, state, memory, view, report }: RaftEvent): void {
  const row = rowAt(memory.table, state.lastApplied);
  if (row === undefined || row.digest === digestOfStore(state.machine, state.sessions)) return;
  report.violation(
    DURABILITY,
    `${view.nameOf(node)}'s final store matches the result of applying the log up to entry ${state.lastApplied}`,
    describeStore(state),
    [node],
  );
}

/** Checks the keys and sessions changed by the newly applied entries, newest entry first. */
function compareChanges(event: RaftEvent, before: number): void {
  const { state, clusterSize, memory } = event;
  const { values }: KeyValueState = state.machine;
  let comparedKeys = 0;
  let comparedClients = 0;
  for (let index = state.lastApplied; index > before; index -= 1) {
    const row = rowAt(memory.table, index);
    if (row !== undefined && index === state.lastApplied && row.expiryDigest !== 0) compareSessions(event, row);
    if (row === undefined || row.key < 0) continue;
    const { key, entry } = row;
    const { client } = entry;
    if ((comparedKeys & (1 << key)) === 0) {
      comparedKeys |= 1 << key;
      const value = key < values.length ? (values[key] ?? ABSENT) : ABSENT;
      if (value !== row.valueAfter) reportKey(event, row);
    }
    if (row.tookEffect && row.expiryDigest === 0 && (comparedClients & (1 << client)) === 0) {
      comparedClients |= 1 << client;
      const known = state.sessions[client - clusterSize];
      if (known === undefined || known.sequence !== entry.sequence || known.session !== entry.session)
        reportSession(event, row);
    }
  }
}

/** Checks all sessions. When sessions can expire, any entry may close any of them. */
function compareSessions({ node, state, view, report }: RaftEvent, row: LogRow): void {
  const isSame =
    row.expiryDigest === digestOfExpiry(state.expiry) && row.digest === digestOfStore(state.machine, state.sessions);
  if (isSame) return;
  report.violation(
    STORES_AGREE,
    `after entry ${row.index}, all nodes have the same values and client sessions`,
    `${view.nameOf(node)} has ${describeStore(state)}`,
    [node],
  );
}

function reportKey({ node, state, view, report }: RaftEvent, row: LogRow): void {
  const { index, key, tookEffect } = row;
  const { client, session, sequence } = row.entry;
  const value = `key ${key} is ${row.valueAfter === ABSENT ? 'absent' : row.valueAfter}`;
  const operation = `${view.nameOf(client)}'s operation ${sequence} in session ${session}`;
  report.violation(
    tookEffect ? STORES_AGREE : EXACTLY_ONCE,
    tookEffect
      ? `after entry ${index} (${operation}), ${value}`
      : `entry ${index} has no effect, because ${operation} is a duplicate or its session has expired, so ${value}`,
    `on ${view.nameOf(node)}, it is ${(state.machine as KeyValueState).values[key] ?? 'absent'}`,
    [node],
  );
}

function reportSession({ node, state, clusterSize, view, report }: RaftEvent, row: LogRow): void {
  const { client, session, sequence } = row.entry;
  report.violation(
    EXACTLY_ONCE,
    `after entry ${row.index}, ${view.nameOf(node)} has recorded ${view.nameOf(client)}'s operation ` +
      `${sequence} in session ${session}`,
    `it has recorded ${JSON.stringify(state.sessions[client - clusterSize])}`,
    [node],
  );
}

function describeStore({ machine, sessions, expiry }: RaftState): string {
  return `values ${JSON.stringify(machine.values)}, sessions ${JSON.stringify(sessions)}, ${JSON.stringify(expiry)}`;
}
