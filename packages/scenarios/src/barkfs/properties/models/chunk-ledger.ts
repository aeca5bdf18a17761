/**
 * Records a chunk's mutations as observed at the primary, ordered by version and serial number. The ledger determines
 * which values each byte may have: the value from the last acknowledged mutation, or from any unacknowledged mutation
 * after it.
 *
 * All mutations are kept, because a stale replica may return any of them.
 */
import {
  overlayBytes,
  zeroBytes,
  type AppliedMutation,
  type BarkfsOptions,
  type Bytes,
  type ChunkHandle,
  type ChunkOrigin,
  type FileId,
  type MutationKind,
} from '@barksim/barkfs-nodes/barkfs';
import type { Micros, NodeId } from '@barksim/authoring';

export interface LedgerMutation {
  readonly order: number;
  readonly kind: MutationKind;
  readonly offset: number;
  readonly data: Bytes;
  /** Index of the event in which the primary applied the mutation. */
  readonly appliedIn: number;
  /** Whether the primary has acknowledged the mutation, or a read with `strict` consistency has returned its data. */
  acknowledged: boolean;
  /** When `acknowledged` became true, or 0 if it is still false. */
  acknowledgedAtMicros: Micros;
}

export interface ChunkLedger {
  readonly handle: ChunkHandle;
  /** For each file that has used this chunk, the time when it switched to its own copy, or Infinity if it hasn't. */
  files: Map<FileId, Micros>;
  /** The chunk's index within a file. It is the same in all files that share the chunk. */
  index: number;
  /** The chunk's mutations, sorted by `order`. */
  mutations: LedgerMutation[];
  /** The chunk's contents after all acknowledged mutations. Most data matches this, which allows a fast path. */
  acknowledgedData: Bytes;
  /** When the current version was granted. */
  grantedAtMicros: Micros;
  /** The servers that should have all acknowledged data, because they got the chunk at `settledVersion` or later. */
  members: NodeId[];
  /** The servers in `members` that later lost their replica to a disk fault. */
  damaged: NodeId[];
  /** Whether a server restarted after it found its replica corrupt. Replaying its log may have repaired the replica. */
  hasReplayedCorrupt: boolean;
  /** Whether a primary has appended over an acknowledged record. `acknowledgedData` may then lack that record. */
  hasOverwrittenRecord: boolean;
}

export function newLedger(handle: ChunkHandle): ChunkLedger {
  return {
    handle,
    files: new Map(),
    index: 0,
    mutations: [],
    acknowledgedData: '',
    grantedAtMicros: 0,
    members: [],
    damaged: [],
    hasReplayedCorrupt: false,
    hasOverwrittenRecord: false,
  };
}

/** Derives a copied chunk's mutations from its source's, cut off at `copiedBytes` and zero-padded to `minLength`. */
export function copyLedger(
  handle: ChunkHandle,
  source: ChunkLedger,
  { copiedBytes, minLength }: ChunkOrigin,
): ChunkLedger {
  const data = zeroBytes(minLength);
  const ledger = newLedger(handle);
  // Only `truncate` sets a minimum length. It creates a new file, so no cached location can predate the padding.
  if (minLength > 0) {
    ledger.mutations.push({
      order: 0,
      kind: 'pad',
      offset: 0,
      data,
      appliedIn: 0,
      acknowledged: true,
      acknowledgedAtMicros: 0,
    });
  }
  for (const mutation of source.mutations) {
    const kept = copiedBytes - mutation.offset;
    if (kept > 0) ledger.mutations.push({ ...mutation, data: mutation.data.slice(0, kept) });
  }
  ledger.acknowledgedData = overlayBytes(data, 0, source.acknowledgedData.slice(0, copiedBytes));
  return ledger;
}

/** The multiplier that combines a version and a serial number into one sort key. Must exceed every serial number. */
const SERIALS_PER_VERSION = 1_000_000;

/** Orders mutations by version, then by serial number. */
export function mutationOrder(version: number, serial: number): number {
  return version * SERIALS_PER_VERSION + serial;
}

export function findMutation(ledger: ChunkLedger, order: number): LedgerMutation | undefined {
  const mutation = ledger.mutations.findLast((other) => other.order <= order);
  return mutation?.order === order ? mutation : undefined;
}

/** Returns the byte that a mutation wrote at `position` in the chunk, if any. */
export function byteOf({ data, offset }: LedgerMutation, position: number): string | undefined {
  return position >= offset && position < offset + data.length ? data[position - offset] : undefined;
}

/** Finds the event that applied the last acknowledged write to a byte, to cite as evidence in a violation. */
export function evidenceOf(ledger: ChunkLedger, position: number): { readonly evidence?: number } {
  const mutation = ledger.mutations.findLast((other) => other.acknowledged && byteOf(other, position) !== undefined);
  return mutation === undefined || mutation.appliedIn === 0 ? {} : { evidence: mutation.appliedIn };
}

/** Inserts a mutation in sorted order. It isn't always the newest, because it may come from an old primary. */
export function addMutation(
  ledger: ChunkLedger,
  { version, serial, kind, offset }: AppliedMutation,
  data: Bytes,
  appliedIn: number,
): void {
  const order = mutationOrder(version, serial);
  const position = ledger.mutations.findLastIndex((other) => other.order <= order) + 1;
  ledger.mutations.splice(position, 0, {
    order,
    kind,
    offset,
    data,
    appliedIn,
    acknowledged: false,
    acknowledgedAtMicros: 0,
  });
}

/**
 * Copies the part of a mutation that lies in the checksum block at `position` into a new ledger entry, and returns it.
 * That part can then be acknowledged without the rest.
 */
export function addBlockOf(
  ledger: ChunkLedger,
  mutation: LedgerMutation,
  position: number,
  { checksumBlockBytes }: BarkfsOptions,
): LedgerMutation {
  const blockStart = position - (position % checksumBlockBytes);
  const offset = Math.max(mutation.offset, blockStart);
  const data = mutation.data.slice(offset - mutation.offset, blockStart + checksumBlockBytes - mutation.offset);
  // A fractional order can't collide with a serial number, so `findMutation` still finds the original mutation.
  const part = { ...mutation, order: mutation.order + 0.5, offset, data };
  ledger.mutations.splice(ledger.mutations.indexOf(mutation) + 1, 0, part);
  return part;
}

export function acknowledge(ledger: ChunkLedger, mutation: LedgerMutation, nowMicros: Micros): void {
  mutation.acknowledged = true;
  mutation.acknowledgedAtMicros = nowMicros;
  for (const { acknowledged, offset, data } of ledger.mutations.slice(ledger.mutations.lastIndexOf(mutation))) {
    if (acknowledged) ledger.acknowledgedData = overlayBytes(ledger.acknowledgedData, offset, data);
  }
}

/** Whether a current replica may hold this byte, meaning it comes from the last acknowledged mutation or later. */
export function mayShow(ledger: ChunkLedger, position: number, byte: string | undefined): boolean {
  return isFreshEnough(ledger, position, byte, isAcknowledged);
}

/** Finds an acknowledged byte that is missing from every copy and wasn't overwritten by a later write. */
export function findLostMutation(
  { mutations }: ChunkLedger,
  copies: readonly ArrayLike<string | undefined>[],
): { readonly mutation: LedgerMutation; readonly position: number } | undefined {
  const replaced = new Set<number>();
  for (const mutation of mutations.toReversed()) {
    const { kind, offset, data, acknowledged } = mutation;
    if (kind === 'pad') continue;
    for (let position = offset; position < offset + data.length; position += 1) {
      const isKept = replaced.has(position) || copies.some((copy) => copy[position] === data[position - offset]);
      if (!isKept && acknowledged) return { mutation, position };
      if (isKept && kind === 'write') replaced.add(position);
    }
  }
  return undefined;
}

function isAcknowledged({ acknowledged }: LedgerMutation): boolean {
  return acknowledged;
}

/**
 * Returns the position of the first stale byte in `offset..offset + length`, or -1. A byte is stale if it is older than
 * a mutation that must be visible, or if it was never written. `data` may be shorter where nothing was written.
 */
export function findStaleByte(
  ledger: ChunkLedger,
  data: Bytes,
  offset: number,
  length: number,
  mustBeSeen: (mutation: LedgerMutation) => boolean,
): number {
  const newest = ledger.acknowledgedData.slice(offset, offset + length);
  if (data === newest) return -1;
  for (let i = 0; i < Math.max(data.length, newest.length); i += 1) {
    if (data[i] !== newest[i] && !isFreshEnough(ledger, offset + i, data[i], mustBeSeen)) return offset + i;
  }
  return -1;
}

function isFreshEnough(
  ledger: ChunkLedger,
  position: number,
  byte: string | undefined,
  mustBeSeen: (mutation: LedgerMutation) => boolean,
): boolean {
  for (let i = ledger.mutations.length - 1; i >= 0; i -= 1) {
    const mutation = ledger.mutations[i]!;
    const written = byteOf(mutation, position);
    if (written === undefined) continue;
    if (written === byte) return true;
    if (mustBeSeen(mutation)) return false;
  }
  return byte === undefined || byte === '\0';
}

/** Returns the first position in the range where `data` is missing an acknowledged write or holds garbage, or -1. */
export function findMissingByte(
  ledger: ChunkLedger,
  data: Bytes,
  offset = 0,
  length = ledger.acknowledgedData.length,
): number {
  return findStaleByte(ledger, data.slice(offset, offset + length), offset, length, isAcknowledged);
}
