/**
 * The master's persistent metadata: the namespace, each file's chunks, and each chunk's version. Replica locations
 * aren't included, because the chunk servers report them (GFS §2.6.2).
 */
import type { Micros, NodeId } from '@barksim/authoring';
import type { ReplyTable } from '@barksim/authoring/protocols';
import type { WithAttributes } from './attributes.ts';
import type { ChunkHandle, FileId, NamespaceResult } from './operations.ts';

export type NamespaceEntry = WithAttributes &
  ({ readonly kind: 'directory' } | { readonly kind: 'file'; readonly fileId: FileId });

export interface FileMetadata {
  readonly fileId: FileId;
  chunks: ChunkHandle[];
  /** The value of `logTimeWall` when the file was created or last gained a chunk. */
  changedAtWall: Micros;
  /** Wall-clock time at which a deleted file expires, or null if the file is not deleted. */
  keepUntilWall: Micros | null;
  /** The file's path before it was deleted. Empty if it hasn't been deleted. */
  deletedFrom: string;
}

export interface ChunkMetadata {
  readonly handle: ChunkHandle;
  /** The file that the chunk was created for. Only this file can write to it. */
  readonly fileId: FileId;
  readonly replicationGoal: number;
  /** The current version, or 0 until the chunk's replicas are created. Replicas at a lower version are stale. */
  version: number;
  /** The highest version that was proposed to replicas (docs/internals/barkfs.md, Versions). */
  proposedVersion: number;
  /**
   * The last version that was adopted by at least `minReplicas` servers. Every replica at this version or higher has
   * all acknowledged writes (docs/internals/barkfs.md, Versions).
   */
  settledVersion: number;
  /** Whether a primary may write at the current version. False if the version was raised to revoke a lease. */
  isLeased: boolean;
  /** Number of files that contain this chunk, plus the number of copies that use it as their origin. */
  references: number;
  /** Whether the chunk has ever been shared, which makes it immutable (docs/internals/barkfs.md, Snapshots). */
  isShared: boolean;
  /** Where a copy's initial data comes from. Null once the chunk has its own replicas. */
  origin: ChunkOrigin | null;
}

/** A copied chunk's initial data: up to `copiedBytes` bytes from `source`, padded with zeros to `minLength`. */
export interface ChunkOrigin {
  /** The chunk to copy from, or 0 if the copy is all zeros. */
  readonly source: ChunkHandle;
  readonly copiedBytes: number;
  /** The length to pad the copy to. It is 0 unless the file was truncated within this chunk. */
  readonly minLength: number;
}

export interface MasterMetadata {
  /** The latest wall-clock time that any leader has recorded in the log. It never decreases. */
  logTimeWall: Micros;
  /** Entries by full path (GFS §4.1). `entries.ts` maintains this and `children`. */
  namespace: Map<string, NamespaceEntry>;
  /** The paths in each non-empty directory, oldest first. */
  children: Map<string, Set<string>>;
  files: Map<FileId, FileMetadata>;
  /** The files in `/.deleted`, in order of deletion. They expire at their `keepUntilWall`. */
  deletedFiles: Set<FileId>;
  chunks: Map<ChunkHandle, ChunkMetadata>;
  /** Chunk servers whose replicas are being moved elsewhere. */
  draining: Set<NodeId>;
  /** Whether to keep replicas of unknown chunks. True after a restore (docs/internals/barkfs.md, Backups). */
  keepsOrphans: boolean;
  /** Results of recent namespace changes (docs/internals/barkfs.md, Retries). */
  replies: ReplyTable<NamespaceResult>;
  nextFileId: FileId;
  nextHandle: ChunkHandle;
}

export const ROOT = '/';
/** The directory that holds deleted files until they expire. Each is named after its file id. */
export const HIDDEN_DIRECTORY = '/.deleted';

export function emptyMetadata(): MasterMetadata {
  return {
    logTimeWall: 0,
    namespace: new Map<string, NamespaceEntry>([
      [ROOT, { kind: 'directory' }],
      [HIDDEN_DIRECTORY, { kind: 'directory' }],
    ]),
    children: new Map(),
    files: new Map(),
    deletedFiles: new Set(),
    chunks: new Map(),
    draining: new Set(),
    keepsOrphans: false,
    replies: { nextSession: 1, sessions: new Map() },
    nextFileId: 1,
    nextHandle: 1,
  };
}
