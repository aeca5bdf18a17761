/**
 * Compacts a chunk server's log, and replays it at boot (docs/internals/barkfs.md, Replicas on disk). A checkpoint
 * takes three steps, each of which must be durable before the next begins:
 *
 * 1. Sync the log up to some index.
 * 2. Apply those changes to the files, and write each replica's metadata as of that index to its `disk.cell()`.
 * 3. Drop the log records up to that index.
 */
import { DiskError } from '@barksim/authoring/protocols';
import { failsWith } from '../disk-failures.ts';
import type { ChunkHandle } from '../metadata/operations.ts';
import type { ChunkServerHost, Replica, ServerContext } from './chunk-server-state.ts';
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

export function startCheckpoint({ state, host }: ServerContext): void {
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

export function writeCheckpoint(context: ServerContext, index: number, replicas: readonly StoredReplica[]): void {
  const { state, host } = context;
  state.durableIndex = Math.max(state.durableIndex, index);
  const isDone = updateFiles(context) && replicas.every((replica) => writeCell(context, replica, index));
  if (isDone) host.whenDurable({ type: 'checkpoint-durable', index });
  // The disk is full. The next tick tries again.
  else state.isCheckpointing = false;
}

/** Writes a replica's metadata to disk, as of log index `upTo`. Returns false if the disk is full. */
function writeCell({ state, host }: ServerContext, replica: StoredReplica, upTo: number): boolean {
  const { handle } = replica;
  const isDeleted = !state.replicas.has(handle);
  const isDeletionDurable = !state.fileChanges.some((next) => 'deletes' in next && next.deletes === handle);
  // Don't recreate the cell of a deleted replica, because it would outlive the deletion's log record.
  if (isDeleted && isDeletionDurable) return true;
  return !failsWith('ENOSPC', () =>
    host.disk.cell<ReplicaCheckpoint>(replicaCellName(handle)).write({ replica, upTo }),
  );
}

export function finishCheckpoint({ state, host }: ServerContext, index: number): void {
  host.disk.log(REPLICA_LOG).compactTo(index + 1);
  state.checkpointedIndex = index;
  state.nextCheckpointAt = host.clock.monotonic() + state.options.checkpointMicros;
  state.isCheckpointing = false;
}

/**
 * Loads the replicas' metadata at boot and rewrites the log. After a failed sync, the page cache can hold records,
 * cells and file changes that never reached the disk. Rewriting the log is enough, because the rest is derived from it.
 *
 * Returns false if a record is corrupt. We can't tell which replica that record affected, so all replicas are dropped.
 */
export function recoverReplicas(context: ServerContext): boolean {
  const { state, host } = context;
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
  const isReadable = replayLog(context, checkpoints);
  if (!isReadable) {
    state.replicas.clear();
    // The cells have to go first. Without the log, they would bring back replicas that lack acknowledged writes.
    for (const handle of checkpoints.keys()) disk.cell(replicaCellName(handle)).remove();
    disk.barrier();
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

/** Reads a replica's checkpoint. Removes it if corrupt, which loses the replica unless the log can rebuild it. */
function readCheckpoint(name: string, { disk, probe }: ChunkServerHost): ReplicaCheckpoint | undefined {
  let checkpoint: ReplicaCheckpoint | undefined;
  const cell = disk.cell<ReplicaCheckpoint>(name);
  if (!failsWith('ECORRUPT', () => void (checkpoint = cell.read()))) return checkpoint;
  probe.sometimes('barkfs/corrupt-cell-dropped');
  cell.remove();
  return undefined;
}

/** Replays the log on top of the checkpointed replicas. Returns false if a record is corrupt. */
function replayLog({ state, host }: ServerContext, checkpoints: ReadonlyMap<ChunkHandle, ReplicaCheckpoint>): boolean {
  const log = host.disk.log<ReplicaRecord>(REPLICA_LOG);
  for (let index = log.firstIndex; index <= log.lastIndex; index += 1) {
    const record = readRecord(index, host);
    if (record === 'ECORRUPT') return false;
    if (record === 'ETORN') {
      // Neither this record nor any later one was ever synced.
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
