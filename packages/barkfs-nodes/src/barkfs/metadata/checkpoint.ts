/** Metadata checkpoints (GFS §2.6.3) are deep copies as plain data, which are stored in Raft snapshots. */
import type { Micros, NodeId } from '@barksim/authoring';
import { loadReplyTable, saveReplyTable } from '@barksim/authoring/protocols';
import { withAttributesOf } from './attributes.ts';
import { setEntry } from './entries.ts';
import type { ChunkMetadata, FileMetadata, MasterMetadata, NamespaceEntry } from './master-metadata.ts';
import type { FileId, NamespaceResult } from './operations.ts';

export interface MetadataCheckpoint {
  readonly logTimeWall: Micros;
  readonly namespace: readonly (readonly [string, NamespaceEntry])[];
  readonly files: readonly FileMetadata[];
  readonly chunks: readonly ChunkMetadata[];
  readonly deletedFiles: readonly FileId[];
  readonly draining: readonly NodeId[];
  readonly keepsOrphans: boolean;
  readonly replies: ReturnType<typeof saveReplyTable<NamespaceResult>>;
  readonly nextFileId: number;
  readonly nextHandle: number;
}

export function takeCheckpoint(metadata: MasterMetadata): MetadataCheckpoint {
  return {
    logTimeWall: metadata.logTimeWall,
    namespace: Array.from(metadata.namespace, ([path, entry]) => [path, copyEntry(entry)] as const),
    files: Array.from(metadata.files.values(), copyFile),
    chunks: Array.from(metadata.chunks.values(), copyChunk),
    deletedFiles: Array.from(metadata.deletedFiles),
    draining: Array.from(metadata.draining),
    keepsOrphans: metadata.keepsOrphans,
    replies: saveReplyTable(metadata.replies),
    nextFileId: metadata.nextFileId,
    nextHandle: metadata.nextHandle,
  };
}

export function restoreCheckpoint(checkpoint: MetadataCheckpoint): MasterMetadata {
  const metadata: MasterMetadata = {
    logTimeWall: checkpoint.logTimeWall,
    namespace: new Map(),
    children: new Map(),
    files: new Map(checkpoint.files.map((file) => [file.fileId, copyFile(file)])),
    deletedFiles: new Set(checkpoint.deletedFiles),
    draining: new Set(checkpoint.draining),
    keepsOrphans: checkpoint.keepsOrphans,
    chunks: new Map(checkpoint.chunks.map((chunk) => [chunk.handle, copyChunk(chunk)])),
    replies: loadReplyTable(checkpoint.replies),
    nextFileId: checkpoint.nextFileId,
    nextHandle: checkpoint.nextHandle,
  };
  for (const [path, entry] of checkpoint.namespace) setEntry(metadata, path, copyEntry(entry));
  return metadata;
}

function copyEntry(entry: NamespaceEntry): NamespaceEntry {
  return withAttributesOf({ ...entry }, entry);
}

/** Copies a file's metadata field by field, because object spread is several times slower. */
function copyFile({ fileId, chunks, changedAtWall, keepUntilWall, deletedFrom }: FileMetadata): FileMetadata {
  return { fileId, chunks: chunks.slice(), changedAtWall, keepUntilWall, deletedFrom };
}

function copyChunk(chunk: ChunkMetadata): ChunkMetadata {
  return { ...chunk, origin: chunk.origin && { ...chunk.origin } };
}
