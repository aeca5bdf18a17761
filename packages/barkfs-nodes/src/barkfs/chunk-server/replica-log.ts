/**
 * How a chunk server stores its replicas (docs/internals/barkfs.md, Replicas on disk):
 *
 * - a log of all changes, with their data
 * - a file with the data of each replica, changed only after the log is durable
 * - a cell that describes each replica, as of a checkpoint of the log
 */
import type { Payload } from '@barksim/authoring/protocols';
import type { ChunkHandle } from '../metadata/operations.ts';

export const REPLICA_LOG = 'replicas';

/** Bit-rot faults select the data of replicas by this prefix. */
export const REPLICA_FILE_PREFIX = 'chunk/';

const REPLICA_CELL_PREFIX = 'replica/';

/** Describes a replica without its data. */
export interface StoredReplica {
  readonly handle: ChunkHandle;
  readonly version: number;
  /** Serial number of the last mutation at this version. */
  readonly serial: number;
  /** Name of the file with the data. A copy gets a new one. */
  readonly file: string;
  readonly length: number;
  readonly checksums: readonly number[];
}

export type ReplicaRecord =
  /** A new replica, which replaces an old one. Its file is already durable. */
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
      /** The new checksums, from this block on. */
      readonly firstBlock: number;
      readonly checksums: readonly number[];
    }
  | { readonly type: 'deleted'; readonly handle: ChunkHandle };

export function handleOf(record: ReplicaRecord): ChunkHandle {
  return record.type === 'installed' ? record.replica.handle : record.handle;
}

/** The cell of a replica. */
export interface ReplicaCheckpoint {
  readonly replica: StoredReplica;
  /** Index of the last log record that it includes. */
  readonly upTo: number;
}

export function replicaCellName(handle: ChunkHandle): string {
  return `${REPLICA_CELL_PREFIX}${handle}`;
}

export function isReplicaCell(name: string): boolean {
  return name.startsWith(REPLICA_CELL_PREFIX);
}

/** Returns the replica after a change, or undefined if there is none. */
export function applyRecord(replica: StoredReplica | undefined, record: ReplicaRecord): StoredReplica | undefined {
  if (record.type === 'installed') return record.replica;
  if (record.type === 'deleted' || replica === undefined) return undefined;
  // Names each field, because spreading a replica is several times slower.
  const { handle, version, file, length, checksums } = replica;
  if (record.type === 'version-adopted') return { handle, version: record.version, serial: 0, file, length, checksums };
  const changed = checksums.slice();
  for (let i = 0; i < record.checksums.length; i += 1) changed[record.firstBlock + i] = record.checksums[i]!;
  return { handle, version, serial: record.serial, file, length: record.length, checksums: changed };
}
