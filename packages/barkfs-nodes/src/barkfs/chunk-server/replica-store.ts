/**
 * Reads and updates replicas. Every change is logged first and applied to the file only once its record is durable, so
 * a crash can't leave a change half applied (docs/internals/barkfs.md, Replicas on disk).
 */
import { digest, joinPayloads, payloadBytes, type Disk, type Payload } from '@barksim/authoring/protocols';
import { overlayBytes, zeroBytes } from '../bytes.ts';
import { blockChecksums, extendedChecksums } from '../checksum.ts';
import { isCorrupt } from '../corrupt-blocks.ts';
import { failsWith } from '../disk-failures.ts';
import type { OrderedMutation, ReplicaReport } from '../messages.ts';
import type { ChunkHandle } from '../metadata/operations.ts';
import type { ChunkServerHost, ChunkServerState, FileChange, Replica, ServerContext } from './chunk-server-state.ts';
import {
  applyRecord,
  handleOf,
  REPLICA_FILE_PREFIX,
  REPLICA_LOG,
  replicaCellName,
  type ReplicaRecord,
  type StoredReplica,
} from './replica-log.ts';

/** Returns a fresh file name. Names are never reused, because the log may still contain changes to the old file. */
export function newFileName(handle: ChunkHandle, { disk }: ChunkServerHost): string {
  return `${REPLICA_FILE_PREFIX}${handle}/${disk.log(REPLICA_LOG).lastIndex + 1}`;
}

/** Logs a change and applies it in memory. If the disk is full, returns false and leaves the replica unchanged. */
function change(context: ServerContext, record: ReplicaRecord): boolean {
  const { state, host } = context;
  const log = host.disk.log<ReplicaRecord>(REPLICA_LOG);
  const isFull =
    (record.type !== 'deleted' && hasOverdueFileChange(state)) || failsWith('ENOSPC', () => log.append(record));
  if (isFull) {
    noteFullDisk(context);
    return false;
  }
  const handle = handleOf(record);
  const before = state.replicas.get(handle);
  const after = applyRecord(before, record);
  if (after === undefined) state.replicas.delete(handle);
  else if (before === undefined || record.type === 'installed') state.replicas.set(handle, newReplica(after));
  else Object.assign(before, after);
  const replica = state.replicas.get(handle);
  if (replica !== undefined) replica.changedIndex = log.lastIndex;
  if (record.type === 'mutated') {
    state.fileChanges.push({ index: log.lastIndex, file: record.file, offset: record.offset, data: record.data });
  } else if (before !== undefined && before.file !== replica?.file) {
    // The old file is about to be removed, so its pending changes are no longer needed.
    state.fileChanges = state.fileChanges.filter(({ file }) => file !== before.file);
    state.fileChanges.push({ index: log.lastIndex, file: before.file, deletes: after === undefined ? handle : 0 });
  }
  host.whenDurable({ type: 'log-durable', index: log.lastIndex });
  return true;
}

/** Adds the in-memory fields to a stored replica. It starts without a lease. */
export function newReplica({ handle, version, serial, file, length, checksums }: StoredReplica): Replica {
  return {
    handle,
    version,
    serial,
    file,
    length,
    checksums,
    versionIsDurable: true,
    changedIndex: 0,
    corruptBlocks: [],
    corruptSince: 0,
    adoptedAt: 0,
    lease: null,
  };
}

export function noteFullDisk({ state, host }: ServerContext): void {
  state.fullUntil = host.clock.monotonic() + state.options.serverTimeoutMicros;
  // A quota can make a write fail even though the disk has plenty of free space.
  state.freeBytesWhenFull = Math.min(host.disk.freeBytes(), state.options.chunkBytes);
  host.probe.sometimes('barkfs/disk-full');
}

/** Whether a change is durable in the log but not yet applied to its file, as happens when the disk is full. */
function hasOverdueFileChange({ fileChanges, durableIndex }: ChunkServerState): boolean {
  return fileChanges.length > 0 && fileChanges[0]!.index <= durableIndex;
}

/** Applies all durable log records to the files. Returns false if the disk fills up first. */
export function updateFiles(context: ServerContext): boolean {
  const { state, host } = context;
  while (hasOverdueFileChange(state)) {
    const next = state.fileChanges[0]!;
    if (!changeFile(next, host.disk)) {
      noteFullDisk(context);
      return false;
    }
    state.fileChanges.shift();
  }
  return true;
}

function changeFile(next: FileChange, disk: Disk): boolean {
  const file = disk.file(next.file);
  if ('data' in next) return !failsWith('ENOSPC', () => file.write(next.offset, payloadBytes(next.data)));
  file.remove();
  if (next.deletes !== 0) disk.cell(replicaCellName(next.deletes)).remove();
  return true;
}

/** Creates or replaces a replica, whose file must be durable or empty. Returns false if the disk is full. */
export function installReplica(context: ServerContext, replica: Omit<StoredReplica, 'serial'>): boolean {
  if (!change(context, { type: 'installed', replica: { serial: 0, ...replica } })) return false;
  finishVersionChange(context, replica.handle);
  return true;
}

/** Adopts a version, which ends the lease and resets the serial number. Returns false if the disk is full. */
export function raiseVersion(context: ServerContext, replica: Replica, version: number): boolean {
  const { handle } = replica;
  if (!change(context, { type: 'version-adopted', handle, version })) return false;
  finishVersionChange(context, handle);
  return true;
}

function finishVersionChange(context: ServerContext, handle: ChunkHandle): void {
  const { state, host } = context;
  const replica = state.replicas.get(handle)!;
  replica.versionIsDurable = false;
  replica.lease = null;
  replica.adoptedAt = host.clock.monotonic();
  state.changeCount += 1;
  endClone(context, handle);
  host.whenDurable({ type: 'version-durable', handle, version: replica.version });
}

/** Waits until the replica's version is durable, then confirms it to the master. */
export function confirmVersion({ state, host }: ServerContext, handle: ChunkHandle): void {
  host.sendWhenDurable(state.master.node, {
    type: 'version-adopted',
    session: state.session,
    sentAt: host.clock.monotonic(),
    ...reportOf(state.replicas.get(handle)!),
  });
}

export function reportOf({ handle, version, length, checksums, corruptBlocks }: Replica): ReplicaReport {
  return { handle, version, digest: digest([length, checksums]), corruptBlocks: corruptBlocks.slice() };
}

export function onVersionDurable({ state, host }: ServerContext, handle: ChunkHandle, version: number): void {
  const replica = state.replicas.get(handle);
  if (replica === undefined || replica.version !== version) return;
  replica.versionIsDurable = true;
  state.unreported.set(handle, host.clock.monotonic());
}

export function deleteReplica(context: ServerContext, replica: Replica): void {
  const { state, host } = context;
  const { handle, file } = replica;
  if (!change(context, { type: 'deleted', handle })) {
    // Free up space for the log record. If we crash before the record is durable, the replica will appear corrupt.
    host.disk.file(file).remove();
    if (!change(context, { type: 'deleted', handle })) return;
  }
  state.dropped.add(handle);
  state.unreported.delete(handle);
  state.changeCount += 1;
  endClone(context, handle);
}

/** Cancels any copy of this chunk that is still in progress, and removes its file. */
export function endClone({ state, host }: ServerContext, handle: ChunkHandle): void {
  for (const clone of state.clones) if (clone.handle === handle) host.disk.file(clone.file).remove();
  state.clones = state.clones.filter((clone) => clone.handle !== handle);
}

/** Marks a block as corrupt, which makes its replica read-only. The next heartbeat reports it. */
export function markCorrupt({ rules, state, host }: ServerContext, replica: Replica, block: number): void {
  const now = host.clock.monotonic();
  if (!isCorrupt(replica)) replica.corruptSince = now;
  replica.corruptBlocks = rules.corruptBlocksWith(replica, block);
  replica.lease = null;
  state.unreported.set(replica.handle, now);
  state.changeCount += 1;
  host.probe.sometimes('barkfs/checksum-failure-caught');
}

/** Returns the bytes `from..to` without verifying them, including changes not yet applied to the file. */
function readData(state: ChunkServerState, replica: Replica, from: number, to: number, disk: Disk): Payload {
  let data = disk.file(replica.file).readPayload(from, to - from);
  for (const next of state.fileChanges) {
    if (next.file !== replica.file || !('data' in next)) continue;
    const start = Math.max(from, next.offset);
    const end = Math.min(to, next.offset + next.data.length);
    if (start < end) data = overlayBytes(data, start - from, next.data.slice(start - next.offset, end - next.offset));
    else if (next.offset >= to) data = overlayBytes(data, to - from, '');
  }
  return data;
}

/**
 * Returns the bytes `from..to`, stopping early at the end of the replica or at the first corrupt or unreadable block. A
 * corrupt block is marked as such. An unreadable block isn't, because the error may be transient.
 */
export function readIntactPart(context: ServerContext, replica: Replica, from: number, to: number): Payload {
  const { rules, state, host } = context;
  const blockBytes = state.options.checksumBlockBytes;
  const first = Math.floor(from / blockBytes);
  const knownCorrupt = replica.corruptBlocks.find((block) => block >= first) ?? Infinity;
  const end = Math.min(Math.ceil(to / blockBytes), replica.checksums.length, knownCorrupt);
  const parts: Payload[] = [];
  // Try all blocks in one read. If that fails, read them one by one to find the bad block.
  for (let block = first, count = end - first; block < end;) {
    const start = block * blockBytes;
    const stop = Math.min((block + count) * blockBytes, replica.length);
    let data: Payload = '';
    const isReadable = !failsWith('EIO', () => (data = readData(state, replica, start, stop, host.disk)));
    if (isReadable && rules.blocksAreIntact(data, replica.checksums.slice(block, block + count), blockBytes)) {
      parts.push(data);
      block += count;
    } else if (count > 1) {
      count = 1;
    } else {
      if (isReadable) markCorrupt(context, replica, block);
      else host.probe.sometimes('barkfs/unreadable-data');
      break;
    }
  }
  return joinPayloads(parts).slice(from - first * blockBytes, to - first * blockBytes);
}

/** Like `readIntactPart`, but returns undefined if any block in the range is unreadable or corrupt. */
export function readVerified(context: ServerContext, replica: Replica, from: number, to: number): Payload | undefined {
  const data = readIntactPart(context, replica, from, to);
  return from + data.length < Math.min(to, replica.length) ? undefined : data;
}

/** The checksums of the blocks that a write changes, from `firstBlock` on. */
export interface NewChecksums {
  readonly firstBlock: number;
  readonly checksums: readonly number[];
}

/**
 * Computes the checksums that a write will produce. This reads the first and last blocks, since the write may cover
 * only part of them. Returns undefined if either block is unreadable or corrupt.
 */
export function checksumsAfterWrite(
  context: ServerContext,
  replica: Replica,
  offset: number,
  data: Payload,
): NewChecksums | undefined {
  const { rules, state, host } = context;
  const { length } = replica;
  const blockBytes = state.options.checksumBlockBytes;
  if (offset >= length) {
    const firstBlock = Math.floor(length / blockBytes);
    const added = joinPayloads([zeroBytes(offset - length), data]);
    return { firstBlock, checksums: extendedChecksums(replica.checksums[firstBlock] ?? 0, length, added, blockBytes) };
  }
  const end = offset + data.length;
  const firstBlock = Math.floor(offset / blockBytes);
  const lastBlock = Math.floor(Math.max(offset, end - 1) / blockBytes);
  const readBlock = (block: number): Payload | undefined => {
    const from = block * blockBytes;
    const to = Math.min((block + 1) * blockBytes, length);
    if (from >= to) return '';
    return rules.mustVerifyBeforeWrite()
      ? readVerified(context, replica, from, to)
      : readData(state, replica, from, to, host.disk);
  };
  const first = readBlock(firstBlock);
  const last = first === undefined || firstBlock === lastBlock ? first : readBlock(lastBlock);
  if (first === undefined || last === undefined) return undefined;
  const changed = joinPayloads([
    first.slice(0, offset - firstBlock * blockBytes),
    data,
    last.slice(end - lastBlock * blockBytes),
  ]);
  return { firstBlock, checksums: blockChecksums(changed, blockBytes) };
}

type Mutation = Pick<OrderedMutation, 'serial' | 'offset' | 'data'>;

/** Writes a mutation's data. Returns false if the disk is full. */
export function writeData(
  context: ServerContext,
  replica: Replica,
  mutation: Mutation,
  checksums: NewChecksums,
): boolean {
  const { serial, offset, data } = mutation;
  const { handle, file } = replica;
  const length = Math.max(replica.length, offset + data.length);
  // The master needs the digest if the replica becomes stale (docs/internals/barkfs.md, Corrupt blocks).
  context.state.unreported.set(handle, context.host.clock.monotonic());
  return change(context, { type: 'mutated', handle, serial, file, offset, data, length, ...checksums });
}
