/** Reads replicas from a chunk server's disk the way recovery does, by replaying its log on top of its checkpoint. */
import {
  applyRecord,
  blockChecksums,
  blocksAreIntact,
  handleOf,
  overlayBytes,
  REPLICA_LOG,
  replicaCellName,
  type BarkfsOptions,
  type Bytes,
  type ChunkHandle,
  type ChunkServerState,
  type ReplicaRecord,
  type StoredReplica,
} from '@barksim/barkfs-nodes/barkfs';
import type { NodeId } from '@barksim/authoring';
import { payloadText, type Disk, type DurableView, type WorldView } from '@barksim/authoring/protocols';

export interface ReplicaWithData extends StoredReplica {
  readonly data: Bytes;
}

type DiskView = Pick<DurableView, 'readCell' | 'logFirstIndex' | 'logLastIndex' | 'getRecord' | 'readPayload'> &
  Partial<Pick<DurableView, 'recordError'>>;

/** Returns a replica's metadata, including changes that aren't durable yet. */
export function findReplica(view: WorldView, server: NodeId, handle: ChunkHandle): StoredReplica | undefined {
  return recover(cacheOf(view.diskOf(server)), handle).replica;
}

/** Returns a replica with its data, as a running server reads it. Includes changes that are not durable yet. */
export function readReplica(view: WorldView, server: NodeId, handle: ChunkHandle): ReplicaWithData | undefined {
  const { durableIndex, fileChanges }: ChunkServerState = view.stateOf(server);
  const firstMissing = Math.min(durableIndex + 1, fileChanges[0]?.index ?? Infinity);
  return withData(cacheOf(view.diskOf(server)), handle, firstMissing);
}

/** Returns the data from the mutation that a server just logged. */
export function lastLoggedData(view: WorldView, server: NodeId): Bytes {
  const log = view.diskOf(server).log<ReplicaRecord>(REPLICA_LOG);
  const record = log.get(log.lastIndex);
  return record.type === 'mutated' ? payloadText(record.data) : '';
}

/** Like `readReplica`, but returns undefined if a checksum doesn't match. */
export function readIntactReplica(
  view: WorldView,
  server: NodeId,
  handle: ChunkHandle,
  options: BarkfsOptions,
): ReplicaWithData | undefined {
  const stored = readReplica(view, server, handle);
  return stored !== undefined && isIntact(stored, options) ? stored : undefined;
}

export function findDurableReplica(view: WorldView, server: NodeId, handle: ChunkHandle): StoredReplica | undefined {
  return recover(view.durableDiskOf(server), handle).replica;
}

/** Returns a replica with its data, as it would be after a power loss. */
export function readDurableReplica(view: WorldView, server: NodeId, handle: ChunkHandle): ReplicaWithData | undefined {
  return withData(view.durableDiskOf(server), handle, 0);
}

export function isIntact({ data, checksums }: ReplicaWithData, options: BarkfsOptions): boolean {
  return blocksAreIntact(data, checksums, options.checksumBlockBytes);
}

/** Returns a replica's bytes, with undefined in place of each byte in a corrupt block. */
export function intactBytes({ data, checksums }: ReplicaWithData, options: BarkfsOptions): (string | undefined)[] {
  const blockBytes = options.checksumBlockBytes;
  const areIntact = blockChecksums(data, blockBytes).map((checksum, block) => checksum === checksums[block]);
  return Array.from(data, (byte, position) => (areIntact[Math.floor(position / blockBytes)] ? byte : undefined));
}

function cacheOf(disk: Disk): DiskView {
  return {
    readCell: (name) => disk.cell(name).read(),
    logFirstIndex: (name) => disk.log(name).firstIndex,
    logLastIndex: (name) => disk.log(name).lastIndex,
    getRecord: (name, index) => disk.log(name).get(index),
    readPayload: (name, offset, length) => disk.file(name).readPayload(offset, length),
  };
}

type Mutation = Extract<ReplicaRecord, { type: 'mutated' }>;

interface Recovered {
  readonly replica: StoredReplica | undefined;
  /** The logged mutations and their log indexes. They may not have reached the file yet. */
  readonly mutations: readonly (readonly [index: number, mutation: Mutation])[];
}

function recover(disk: DiskView, handle: ChunkHandle): Recovered {
  const checkpoint = disk.readCell(replicaCellName(handle));
  let replica: StoredReplica | undefined = checkpoint?.replica;
  const mutations: [number, Mutation][] = [];
  const lastIndex = disk.logLastIndex(REPLICA_LOG);
  for (let index = disk.logFirstIndex(REPLICA_LOG); index <= lastIndex; index += 1) {
    const record: ReplicaRecord | undefined = disk.getRecord(REPLICA_LOG, index);
    // A server discards an incomplete record and everything after it, and all its replicas if a record is corrupt.
    if (record === undefined && disk.recordError?.(REPLICA_LOG, index) === 'ECORRUPT')
      return { replica: undefined, mutations: [] };
    if (record === undefined) break;
    if (handleOf(record) !== handle) continue;
    if (record.type === 'mutated') mutations.push([index, record]);
    if (index > (checkpoint?.upTo ?? 0)) replica = applyRecord(replica, record);
  }
  return { replica, mutations };
}

/** Recovers a replica and its data, assuming that the file already has every mutation before index `firstMissing`. */
function withData(disk: DiskView, handle: ChunkHandle, firstMissing: number): ReplicaWithData | undefined {
  const { replica, mutations } = recover(disk, handle);
  if (replica === undefined) return undefined;
  const { version, serial, file, length, checksums } = replica;
  let data = payloadText(disk.readPayload(file, 0, length));
  for (const [index, mutation] of mutations) {
    if (mutation.file !== file || index < firstMissing) continue;
    const written = payloadText(mutation.data);
    const isInFile =
      data.length >= mutation.length && data.slice(mutation.offset, mutation.offset + written.length) === written;
    if (!isInFile) data = overlayBytes(data, mutation.offset, written);
  }
  return { handle, version, serial, file, length, checksums, data };
}
