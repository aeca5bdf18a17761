/**
 * The persistent metadata of the master: the namespace, the chunks of each file, and the version of each chunk. It does
 * not contain the locations of replicas, which chunk servers report (GFS §2.6.2).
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
  /** Log time at which the file was created or got its last chunk. */
  changedAtWall: Micros;
  /** Wall-clock time at which a deleted file expires, or null if the file is not deleted. */
  keepUntilWall: Micros | null;
  /** The path that a deleted file had, or the empty string. */
  deletedFrom: string;
}

export interface ChunkMetadata {
  readonly handle: ChunkHandle;
  /** The file that the chunk was created for. Only this file can write to it. */
  readonly fileId: FileId;
  readonly replicationGoal: number;
  /**
   * The current version. Replicas with a lower one are stale. 0 until the first lease, while the chunk has no replicas.
   */
  version: number;
  /** The highest version that was proposed to replicas (docs/internals/barkfs.md, Versions). */
  proposedVersion: number;
  /**
   * The last version that at least `minReplicas` servers have adopted. Every replica with this or a higher version has all
   * acknowledged writes (docs/internals/barkfs.md, Versions).
   */
  settledVersion: number;
  /** Whether a primary may write at the current version. False after a fence. */
  isLeased: boolean;
  /** Number of files that have the chunk, and of chunks that have it as their origin. */
  references: number;
  /** A chunk that was ever shared never changes again (docs/internals/barkfs.md, Snapshots). */
  isShared: boolean;
  /** The first data of a copy. Null once it has replicas. */
  origin: ChunkOrigin | null;
}

/** A copy has at most `copiedBytes` of its source, followed by zeros up to `minLength`. */
export interface ChunkOrigin {
  /** 0 if the copy only has zeros. */
  readonly source: ChunkHandle;
  readonly copiedBytes: number;
  /** 0 unless the file was truncated in this chunk. */
  readonly minLength: number;
}

export interface MasterMetadata {
  /** The latest wall-clock time of a leader in the log. It never goes back. */
  logTimeWall: Micros;
  /** Entries by full path (GFS §4.1). `entries.ts` changes this and `children`. */
  namespace: Map<string, NamespaceEntry>;
  /** The paths in each directory that has entries, oldest first. */
  children: Map<string, Set<string>>;
  files: Map<FileId, FileMetadata>;
  /** Files in the hidden directory, in order of deletion. They expire at their `keepUntilWall`. */
  deletedFiles: Set<FileId>;
  chunks: Map<ChunkHandle, ChunkMetadata>;
  /** Chunk servers whose replicas move to others. */
  draining: Set<NodeId>;
  /** Whether the replicas of unknown chunks stay. True after a restore (docs/internals/barkfs.md, Backups). */
  keepsOrphans: boolean;
  /** Results of recent namespace changes (docs/internals/barkfs.md, Retries). */
  replies: ReplyTable<NamespaceResult>;
  nextFileId: FileId;
  nextHandle: ChunkHandle;
}

export const ROOT = '/';
/** Contains deleted files, named by their file id, until they expire. */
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
