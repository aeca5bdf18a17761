/**
 * A reference implementation of the key-value store and its client sessions. It applies each committed entry once.
 *
 * Each entry's effect is recorded in the committed log along with a digest of the whole store, so that any node or
 * snapshot can be checked against the row at its applied index.
 */
import type { ClientSession, KeyValueCommand, KeyValueState, SessionExpiry } from '@barksim/barkfs-nodes/raft';
import type { LogRow, CommittedLog } from './committed-log.ts';
import { rowAt } from './committed-log.ts';
import type { ReferenceSessions, SessionBounds } from './reference-sessions.ts';
import { admitEntry, advanceLogTime, newReferenceSessions } from './reference-sessions.ts';
import type { KeyWrites } from './write-history.ts';
import { recordWrite } from './write-history.ts';

/** A client's most recent operation that took effect. */
export interface LastEffect {
  session: number;
  sequence: number;
  /** The operation's index in the Raft log. */
  index: number;
  result: unknown;
  /** This operation's contribution to the store's digest. */
  digest: number;
}

export interface ReferenceStore {
  lastApplied: number;
  values: (number | null)[];
  writes: KeyWrites[];
  /** Each key's contribution to the store's digest. */
  valueDigests: number[];
  /** Each client's last executed operation, indexed by zero-based client number. */
  effects: LastEffect[];
  /** The open client sessions, or null if sessions never expire. */
  sessions: ReferenceSessions | null;
  digest: number;
}

/** Represents "no value" in the committed log. Written values are positive. */
export const ABSENT = -1;

const ENDLESS_SESSIONS: SessionBounds = { sessionLimit: 0, sessionTimeoutMicros: 0 };

export function newReferenceStore(bounds: SessionBounds = ENDLESS_SESSIONS): ReferenceStore {
  const sessions = bounds.sessionLimit === 0 ? null : newReferenceSessions(bounds);
  return { lastApplied: 0, values: [], writes: [], valueDigests: [], effects: [], sessions, digest: 0 };
}

/** Applies the next entry of the committed log. `firstClient` is the node id of the first client. */
export function applyToReference(store: ReferenceStore, table: CommittedLog, firstClient: number): void {
  store.lastApplied += 1;
  const row = rowAt(table, store.lastApplied)!;
  const { entry } = row;
  const { client, session, sequence } = entry;
  if (store.sessions !== null && !isAdmitted(store, store.sessions, row, firstClient)) return;
  if (client >= 0) {
    const command = entry.command as KeyValueCommand;
    const number = client - firstClient;
    const effect = effectOf(store, number);
    if (session > effect.session || (session === effect.session && sequence > effect.sequence)) {
      const before = effect.digest;
      effect.result = execute(store, command);
      effect.session = session;
      effect.sequence = sequence;
      effect.index = store.lastApplied;
      effect.digest = digestSession(number, effect);
      store.digest = (store.digest - before + effect.digest) | 0;
      row.tookEffect = true;
    }
    row.key = command.key;
    row.valueAfter = store.values[row.key] ?? ABSENT;
  }
  row.digest = store.digest;
}

/**
 * Updates the sessions before an entry is executed. Returns false if the entry opens a session, or if its session has
 * expired.
 */
function isAdmitted(store: ReferenceStore, sessions: ReferenceSessions, row: LogRow, firstClient: number): boolean {
  const { entry } = row;
  const number = entry.client - firstClient;
  for (const closed of advanceLogTime(sessions, entry)) forgetEffect(store, closed.client - firstClient);
  let mayExecute = true;
  if (entry.client >= 0) {
    const { admission, closed } = admitEntry(sessions, entry);
    mayExecute = admission === 'executed';
    if (admission === 'opened') {
      const effect = effectOf(store, number);
      effect.session = entry.session;
      effect.sequence = 0;
      effect.result = null;
      forgetEffect(store, number);
    }
    if (closed !== undefined) forgetEffect(store, closed.client - firstClient);
  }
  row.expiryDigest = digestOfExpiry(sessions);
  row.digest = store.digest;
  if (!mayExecute && entry.command !== null) {
    row.key = (entry.command as KeyValueCommand).key;
    row.valueAfter = store.values[row.key] ?? ABSENT;
  }
  return mayExecute;
}

/** Removes a client's last result from the store's hash, since nodes drop it when a session opens or closes. */
function forgetEffect(store: ReferenceStore, client: number): void {
  const effect = effectOf(store, client);
  const digest = digestSession(client, { session: effect.session, sequence: 0, result: null });
  store.digest = (store.digest - effect.digest + digest) | 0;
  effect.digest = digest;
}

/** Hashes the session expiry state. Never returns 0, which is reserved to mean that sessions can't expire. */
export function digestOfExpiry(expiry: SessionExpiry): number {
  let digest = mixNumber(1, expiry.logTimeMicros);
  for (const { client, session, usedAtMicros } of expiry.open)
    digest = mixNumber(mix(mix(digest, client), session), usedAtMicros);
  return digest === 0 ? 1 : digest;
}

/** Returns a client's last executed operation. `client` is a zero-based client number, not a node id. */
export function effectOf(store: ReferenceStore, client: number): LastEffect {
  while (store.effects.length <= client) {
    store.effects.push({ session: 0, sequence: 0, index: 0, result: null, digest: 0 });
  }
  return store.effects[client]!;
}

/** Copies field by field, because V8 is slow at spreading objects with different hidden classes. */
export function copyEffect({ session, sequence, index, result, digest }: LastEffect): LastEffect {
  return { session, sequence, index, result, digest };
}

function execute(store: ReferenceStore, command: KeyValueCommand): unknown {
  const { f, key } = command;
  const values = store.values;
  while (values.length <= key) {
    values.push(null);
    store.valueDigests.push(0);
  }
  const before = values[key]!;
  if (f === 'get') return before;
  const writes = f === 'put' || before === command.expected;
  if (writes) {
    values[key] = command.value;
    recordWrite(store.writes, key, store.lastApplied, command.value);
    const digest = digestValue(key, command.value);
    store.digest = (store.digest - store.valueDigests[key]! + digest) | 0;
    store.valueDigests[key] = digest;
  }
  return f === 'put' ? null : writes;
}

/**
 * Returns the digest of a node's store and sessions. It equals `ReferenceStore.digest` if both have the same content.
 */
export function digestOfStore(machine: KeyValueState, sessions: readonly ClientSession[]): number {
  let digest = 0;
  for (let key = 0; key < machine.values.length; key += 1)
    digest = (digest + digestValue(key, machine.values[key]!)) | 0;
  for (let client = 0; client < sessions.length; client += 1)
    digest = (digest + digestSession(client, sessions[client]!)) | 0;
  return digest;
}

/** Hashes a key and its value. An absent value hashes to 0, so a null slot is equivalent to no slot. */
function digestValue(key: number, value: number | null): number {
  return value === null ? 0 : mixNumber(key + 1, value);
}

/** Hashes a client's session, or returns 0 if it doesn't have one. */
function digestSession(
  client: number,
  row: { readonly session: number; readonly sequence: number; readonly result: unknown },
): number {
  if (row.session === 0) return 0;
  return mixResult(mix(mix(~client, row.session), row.sequence), row.result);
}

function mixResult(seed: number, result: unknown): number {
  if (typeof result === 'number') return mixNumber(seed, result);
  if (typeof result === 'boolean') return mix(seed, result ? -1 : -2);
  return mix(seed, -3);
}

/** Mixes a safe integer into the hash, skipping the slow division if the value fits in 32 bits. */
function mixNumber(seed: number, value: number): number {
  const low = value | 0;
  return low === value ? mix(seed, low) : mix(mix(seed, low), Math.floor(value / 0x1_0000_0000));
}

/** One round of MurmurHash3 mixing, using only integer arithmetic. */
function mix(seed: number, value: number): number {
  let hash = Math.imul(seed ^ Math.imul(value, 0xcc9e2d51), 0x85ebca6b);
  hash ^= hash >>> 15;
  return Math.imul(hash, 0xc2b2ae35) ^ (hash >>> 13);
}
