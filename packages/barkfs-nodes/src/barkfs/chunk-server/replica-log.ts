/**
 * How a chunk server stores its replicas (docs/internals/barkfs.md, Replicas on disk):
 *
 * - a log of all changes, with their data
 * - one data file per replica, which is updated only after the log record is durable
 * - one metadata cell per replica, as of the last checkpoint
 */
import type { Payload } from '@barksim/authoring/protocols';
import type { ChunkHandle } from '../metadata/operations.ts';

export const REPLICA_LOG = 'replicas';

/** The prefix of replica data files. Bit-rot faults use it to target them. */
export const REPLICA_FILE_PREFIX = 'chunk/';

const REPLICA_CELL_PREFIX = 'replica/';

/** Describes a replica without its data. */
export interface StoredReplica {
  readonly handle: ChunkHandle;
  readonly version: number;
  /** Serial number of the last mutation at this version. */
  readonly serial: number;
  /** Name of the data file. A replica that replaces this one gets a different file name. */
  readonly file: string;
  readonly length: number;
  readonly checksums: readonly number[];
}

export type ReplicaRecord =
  /** A new replica, which replaces any existing one. Its file is already durable. */
  | { readonly type: 'installed'; readonly replica: StoredReplica }
  | { readonly type: 'version-adopted'; readonly handle: ChunkHandle; readonly version: number }
  | {
      readonly type: 'mutated';
      readonly handle: ChunkHandle;
      readonly serial: number;
      readonly file: string;
      readonly offset: number;
      readonly data: Payload;
      /** Length of the replica after the mutation. */
      readonly length: number;
      /** The block at which the new `checksums` start. */
      readonly firstBlock: number;
      readonly checksums: readonly number[];
    }
  | { readonly type: 'deleted'; readonly handle: ChunkHandle };

export function handleOf(record: ReplicaRecord): ChunkHandle {
  return record.type === 'installed' ? record.replica.handle : record.handle;
}

/** A replica's metadata, as a checkpoint stores it on disk. */
export interface ReplicaCheckpoint {
  readonly replica: StoredReplica;
  /** Index of the last log record that this checkpoint includes. */
  readonly upTo: number;
}

export function replicaCellName(handle: ChunkHandle): string {
  return `${REPLICA_CELL_PREFIX}${handle}`;
}

export function isReplicaCell(name: string): boolean {
  return name.startsWith(REPLICA_CELL_PREFIX);
}

/** Applies a log record to a replica. Returns the updated replica, or undefined if it no longer exists. */
export function applyRecord(replica: StoredReplica | undefined, record: ReplicaRecord): StoredReplica | undefined {
  if (record.type === 'installed') return record.replica;
  if (record.type === 'deleted' || replica === undefined) return undefined;
  // List the fields explicitly, because object spread is several times slower.
  const { handle, version, file, length, checksums } = replica;
  if (record.type === 'version-adopted') return { handle, version: record.version, serial: 0, file, length, checksums };
  const changed = checksums.slice();
  for (let i = 0; i < record.checksums.length; i += 1) changed[record.firstBlock + i] = record.checksums[i]!;
  return { handle, version, serial: record.serial, file, length: record.length, checksums: changed };
}
