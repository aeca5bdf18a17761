/** Creates, shares and releases chunks. All reference counting happens here (docs/internals/barkfs.md, Snapshots). */
import type { ChunkMetadata, ChunkOrigin, FileMetadata, MasterMetadata } from './master-metadata.ts';
import type { ChunkHandle, FileId } from './operations.ts';

/** Creates a chunk with no replicas yet. A copy's version numbers continue from its source's. */
export function createChunk(
  metadata: MasterMetadata,
  fileId: FileId,
  replicationGoal: number,
  origin: ChunkOrigin | null,
): ChunkHandle {
  const handle = metadata.nextHandle++;
  const source = metadata.chunks.get(origin?.source ?? 0);
  if (source !== undefined) addReference(source);
  metadata.chunks.set(handle, {
    handle,
    fileId,
    replicationGoal,
    version: 0,
    proposedVersion: source?.version ?? 0,
    settledVersion: 0,
    isLeased: false,
    references: 1,
    isShared: false,
    origin,
  });
  return handle;
}

/** Shares a chunk with another file. If it has no replicas yet, returns a new chunk with the same initial data. */
export function shareChunk(metadata: MasterMetadata, handle: ChunkHandle, fileId: FileId): ChunkHandle {
  const chunk = metadata.chunks.get(handle)!;
  if (chunk.version === 0)
    return createChunk(metadata, fileId, chunk.replicationGoal, chunk.origin && { ...chunk.origin });
  addReference(chunk);
  return handle;
}

function addReference(chunk: ChunkMetadata): void {
  chunk.references += 1;
  chunk.isShared = true;
}

/** Returns a `ChunkOrigin` that describes a complete copy of `source`. */
export function exactOrigin(source: ChunkHandle): ChunkOrigin {
  return { source, copiedBytes: Number.MAX_SAFE_INTEGER, minLength: 0 };
}

/** Returns a `ChunkOrigin` that describes a copy truncated or extended to `length`. */
export function resizedOrigin(chunk: ChunkMetadata | undefined, length: number): ChunkOrigin {
  const { source, copiedBytes } =
    chunk?.origin ?? exactOrigin(chunk !== undefined && chunk.version > 0 ? chunk.handle : 0);
  return { source, copiedBytes: Math.min(copiedBytes, length), minLength: length };
}

/** Drops a reference. If it was the last one, removes the chunk and adds it to `removedChunks`. */
export function releaseChunk(metadata: MasterMetadata, handle: ChunkHandle, removedChunks: ChunkHandle[]): void {
  const chunk = metadata.chunks.get(handle)!;
  chunk.references -= 1;
  if (chunk.references > 0) return;
  metadata.chunks.delete(handle);
  removedChunks.push(handle);
  releaseOrigin(metadata, chunk, removedChunks);
}

export function releaseOrigin(metadata: MasterMetadata, chunk: ChunkMetadata, removedChunks: ChunkHandle[]): void {
  if (chunk.origin !== null && chunk.origin.source !== 0) releaseChunk(metadata, chunk.origin.source, removedChunks);
  chunk.origin = null;
}

/** Returns the chunk to read from. An exact copy of a chunk is read from its source until it has its own replicas. */
export function readableChunk(metadata: MasterMetadata, handle: ChunkHandle): ChunkMetadata {
  const chunk = metadata.chunks.get(handle)!;
  return chunk.origin?.minLength === 0 ? metadata.chunks.get(chunk.origin.source)! : chunk;
}

/** Whether nobody can write to the chunk, and no replica has a higher version than the current one. */
export function isFenced(chunk: ChunkMetadata): boolean {
  return !chunk.isLeased && chunk.proposedVersion === chunk.version;
}

/** Whether enough servers have adopted the current version. Until then, the master may fall back on older replicas. */
export function isSettled(chunk: ChunkMetadata): boolean {
  return chunk.settledVersion === chunk.version;
}

/** Whether the chunk reads as zeros because it was never written. */
export function isUnwritten(chunk: ChunkMetadata): boolean {
  return chunk.version === 0 && chunk.origin === null;
}

/** Returns the number of chunks up to the last one that was written. */
export function countWrittenChunks(metadata: MasterMetadata, file: FileMetadata): number {
  return file.chunks.findLastIndex((handle) => !isUnwritten(metadata.chunks.get(handle)!)) + 1;
}
