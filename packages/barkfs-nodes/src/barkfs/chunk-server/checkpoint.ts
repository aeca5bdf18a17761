/**
 * Shortens the log of a chunk server, and reads it at boot (docs/internals/barkfs.md, Replicas on disk). A checkpoint has
 * three steps. Each one waits until the previous one is durable:
 *
 * 1. The log is durable up to some index.
 * 2. The files have these changes, and the cells describe the replicas as of that index.
 * 3. The log drops its records up to that index.
 */
import { DiskError } from '@barksim/authoring/protocols';
import { failsWith } from '../disk-failures.ts';
import type { ChunkHandle } from '../metadata/operations.ts';
import type { ChunkServerHost, ChunkServerState, Replica } from './chunk-server-state.ts';
import {
  applyRecord,
  handleOf,
  isReplicaCell,
  REPLICA_FILE_PREFIX,
  REPLICA_LOG,
  replicaCellName,
  type ReplicaCheckpoint,
  type ReplicaRecord,
  type StoredReplica,
} from './replica-log.ts';
import { newReplica, updateFiles } from './replica-store.ts';

export function startCheckpoint(state: ChunkServerState, host: ChunkServerHost): void {
  const log = host.disk.log(REPLICA_LOG);
  const enough = host.clock.monotonic() < state.nextCheckpointAt ? state.options.checkpointRecords : 0;
  if (state.isCheckpointing || log.lastIndex - log.firstIndex < enough) return;
  state.isCheckpointing = true;
  const replicas: StoredReplica[] = [];
  for (const replica of state.replicas.values()) {
    if (replica.changedIndex > state.checkpointedIndex) replicas.push(storedPart(replica));
  }
  host.whenDurable({ type: 'checkpoint', index: log.lastIndex, replicas });
}

function storedPart({ handle, version, serial, file, length, checksums }: Replica): StoredReplica {
  return { handle, version, serial, file, length, checksums };
}

export function writeCheckpoint(
  state: ChunkServerState,
  index: number,
  replicas: readonly StoredReplica[],
  host: ChunkServerHost,
): void {
  state.durableIndex = Math.max(state.durableIndex, index);
  const isDone = updateFiles(state, host) && replicas.every((replica) => writeCell(state, replica, index, host));
  if (isDone) host.whenDurable({ type: 'checkpoint-durable', index });
  // The disk is full. The next tick tries again.
  else state.isCheckpointing = false;
}

/** Returns false if the disk is full. */
function writeCell(state: ChunkServerState, replica: StoredReplica, upTo: number, host: ChunkServerHost): boolean {
  const { handle } = replica;
  const isDeleted = !state.replicas.has(handle);
  const isDeletionDurable = !state.fileChanges.some((next) => 'deletes' in next && next.deletes === handle);
  // The cell would outlive the record of the deletion.
  if (isDeleted && isDeletionDurable) return true;
  return !failsWith('ENOSPC', () =>
    host.disk.cell<ReplicaCheckpoint>(replicaCellName(handle)).write({ replica, upTo }),
  );
}

export function finishCheckpoint(state: ChunkServerState, index: number, host: ChunkServerHost): void {
  host.disk.log(REPLICA_LOG).compactTo(index + 1);
  state.checkpointedIndex = index;
  state.nextCheckpointAt = host.clock.monotonic() + state.options.checkpointMicros;
  state.isCheckpointing = false;
}

/**
 * Loads the replicas at boot, and writes the log again. After a failed sync, the page cache may show records, cells and
 * file changes that are not on the disk. All of them follow from the log. Does not read the data of the replicas.
 *
 * Returns false if a record is corrupt. The replicas that it was about are unknown, so all of them are lost.
 */
export function recoverReplicas(state: ChunkServerState, host: ChunkServerHost): boolean {
  const { disk } = host;
  const checkpoints = new Map<ChunkHandle, ReplicaCheckpoint>();
  for (const name of disk.cellNames().filter(isReplicaCell)) {
    const checkpoint = readCheckpoint(name, host);
    if (checkpoint === undefined) continue;
    checkpoints.set(checkpoint.replica.handle, checkpoint);
    state.replicas.set(checkpoint.replica.handle, newReplica(checkpoint.replica));
  }
  const log = disk.log<ReplicaRecord>(REPLICA_LOG);
  state.checkpointedIndex = log.firstIndex - 1;
  const isReadable = replayLog(state, checkpoints, host);
  if (!isReadable) {
    state.replicas.clear();
    log.compactTo(log.lastIndex + 1);
  }
  const files = new Set(Array.from(state.replicas.values(), ({ file }) => file));
  state.fileChanges = state.fileChanges.filter(({ file }) => files.has(file));
  const index = log.lastIndex;
  for (const { replica } of checkpoints.values()) {
    if (!state.replicas.has(replica.handle))
      state.fileChanges.push({ index, file: replica.file, deletes: replica.handle });
  }
  for (const file of disk.fileNames()) {
    if (file.startsWith(REPLICA_FILE_PREFIX) && !files.has(file)) state.fileChanges.push({ index, file, deletes: 0 });
  }
  host.whenDurable({ type: 'log-durable', index });
  return isReadable;
}

/** Removes a corrupt cell, and returns undefined. Its replica is lost, unless the log still has its whole history. */
function readCheckpoint(name: string, { disk, probe }: ChunkServerHost): ReplicaCheckpoint | undefined {
  let checkpoint: ReplicaCheckpoint | undefined;
  const cell = disk.cell<ReplicaCheckpoint>(name);
  if (!failsWith('ECORRUPT', () => void (checkpoint = cell.read()))) return checkpoint;
  probe.sometimes('barkfs/corrupt-cell-dropped');
  cell.remove();
  return undefined;
}

/** Returns false if a record is corrupt. */
function replayLog(
  state: ChunkServerState,
  checkpoints: ReadonlyMap<ChunkHandle, ReplicaCheckpoint>,
  host: ChunkServerHost,
): boolean {
  const log = host.disk.log<ReplicaRecord>(REPLICA_LOG);
  for (let index = log.firstIndex; index <= log.lastIndex; index += 1) {
    const record = readRecord(index, host);
    if (record === 'ECORRUPT') return false;
    if (record === 'ETORN') {
      // No sync has covered this record, nor any later one.
      log.truncateFrom(index);
      break;
    }
    log.rewrite(index);
    const handle = handleOf(record);
    if (index > (checkpoints.get(handle)?.upTo ?? 0)) {
      const replica = applyRecord(state.replicas.get(handle), record);
      if (replica === undefined) state.replicas.delete(handle);
      else state.replicas.set(handle, newReplica(replica));
    }
    const replica = state.replicas.get(handle);
    if (replica !== undefined) replica.changedIndex = index;
    if (record.type === 'mutated')
      state.fileChanges.push({ index, file: record.file, offset: record.offset, data: record.data });
  }
  return true;
}

function readRecord(index: number, { disk }: ChunkServerHost): ReplicaRecord | 'ECORRUPT' | 'ETORN' {
  try {
    return disk.log<ReplicaRecord>(REPLICA_LOG).get(index);
  } catch (error) {
    if (error instanceof DiskError && (error.code === 'ECORRUPT' || error.code === 'ETORN')) return error.code;
    throw error;
  }
}
