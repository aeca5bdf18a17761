/**
 * The commands in the masters' log. Anything that depends on a clock, a random number or replica locations is decided
 * up front and recorded in the command (docs/internals/barkfs.md, Operation log).
 */
import type { Micros, NodeId } from '@barksim/authoring';
import type { OnceHeader } from '@barksim/authoring/protocols';
import type { Attributes, WithAttributes } from './attributes.ts';

/** Identifies a chunk. Handles are never reused. */
export type ChunkHandle = number;
/** Identifies a file. The id stays the same when the file is renamed. */
export type FileId = number;

/**
 * Error codes for file operations. If several apply, the first one in this table is returned.
 *
 * | errno | operation | reason |
 * |---|---|---|
 * | ECANCELED | changes with `onlyIf` | `onlyIf.path` doesn't refer to the expected file |
 * | EINVAL | all | the path is malformed, or an offset or length is negative or not an integer |
 * | EINVAL | create, mkdir, set-attributes | the path is the root or hidden |
 * | EINVAL | delete | the path is the root or the hidden directory |
 * | EINVAL | rename, snapshot | either path is the root or hidden, or the new path is inside the old one |
 * | EINVAL | truncate, undelete | the path is hidden, or the root for undelete |
 * | EINVAL | write, truncate | the offset or length would skip a whole chunk past the end of the file |
 * | ENOENT | all but create, mkdir | the path does not exist; for undelete, no file was deleted there recently |
 * | ENOENT | create, mkdir, rename, snapshot, undelete | the parent of the new path does not exist |
 * | ENOTDIR | create, mkdir, rename, snapshot, undelete | the parent of the new path is a file |
 * | ENOTDIR | list | the path is a file |
 * | ENOTDIR | rename without `noReplace` | a directory would replace a file |
 * | EEXIST | create, mkdir, snapshot, undelete, rename with `noReplace` | the new path exists |
 * | EISDIR | read, write, append, truncate | the path is a directory |
 * | EISDIR | rename | a file would replace a directory |
 * | ENOTEMPTY | delete, rename | the directory to remove isn't empty |
 * | E2BIG | set-attributes, rename | the attributes would exceed `MAX_ATTRIBUTES_LENGTH` |
 * | ENOSPC | write, append | the chunk servers' disks are full |
 * | EIO | read | every replica that replied is corrupt |
 * | EAGAIN | all | the required servers didn't reply in time |
 * | EBUSY | drain | orphaned replicas from a restore haven't been purged, and draining would lose them |
 * | ESTALE | all changes | the client's session was closed, so the change may or may not have been made |
 */
export type Errno =
  | 'ECANCELED'
  | 'EINVAL'
  | 'ENOENT'
  | 'ENOTDIR'
  | 'EEXIST'
  | 'ENOTEMPTY'
  | 'EISDIR'
  | 'E2BIG'
  | 'ENOSPC'
  | 'EBUSY'
  | 'EIO'
  | 'EAGAIN'
  | 'ESTALE';

/** Applies a change only if `path` refers to the file `fileId`. The check and the change are atomic. */
export interface ChangeCondition {
  readonly onlyIf?: { readonly path: string; readonly fileId: FileId };
}

export type NamespaceRequest = ChangeCondition & NamespaceChange;

type NamespaceChange =
  | { readonly f: 'create'; readonly path: string }
  | { readonly f: 'mkdir'; readonly path: string }
  | { readonly f: 'delete'; readonly path: string }
  /** Replaces any file or empty directory at `to`. With `noReplace`, it fails instead. */
  | {
      readonly f: 'rename';
      readonly path: string;
      readonly to: string;
      readonly noReplace?: boolean;
      /** Attributes to set atomically with the rename. */
      readonly attributes?: Attributes;
    }
  /** Sets the given attributes and leaves the others unchanged. */
  | { readonly f: 'set-attributes'; readonly path: string; readonly attributes: Attributes }
  /** Makes a point-in-time copy of a file or directory, using copy-on-write. */
  | { readonly f: 'snapshot'; readonly path: string; readonly to: string; readonly withCount?: boolean }
  /** Shortens a file or extends it with zeros. `length` defaults to 0. */
  | { readonly f: 'truncate'; readonly path: string; readonly length?: number }
  /** Restores the file most recently deleted, replaced or truncated at this path, unless it has expired. */
  | { readonly f: 'undelete'; readonly path: string };

export const NAMESPACE_CHANGES: readonly string[] = [
  'create',
  'mkdir',
  'delete',
  'rename',
  'set-attributes',
  'snapshot',
  'truncate',
  'undelete',
] satisfies NamespaceRequest['f'][];

/** The masters' response to a namespace change or query. */
export type NamespaceResult =
  | { readonly errno: Errno }
  /** For a snapshot that sets `withCount`, `count` is the number of files and directories created. */
  | { readonly done: true; readonly count?: number }
  /** Reply to `list`. The names are sorted and exclude `/.deleted`. */
  | { readonly names: readonly string[] }
  /** Reply to `stat`. The master doesn't know file sizes. `chunkCount` excludes trailing unwritten chunks. */
  | (WithAttributes & {
      readonly kind: 'file';
      readonly fileId: FileId;
      readonly chunkCount: number;
      readonly changedAtWall: Micros;
    })
  | (WithAttributes & { readonly kind: 'directory' });

/** The inputs to a namespace change that come from the leader's clock and options. */
export interface ChangeTerms {
  /** Wall-clock time at which a file deleted by this change expires. */
  readonly keepUntilWall: Micros;
  /** The chunk size and replication goal are needed to create a truncated file's last chunk. */
  readonly chunkBytes: number;
  readonly replicationGoal: number;
}

export type MasterOperation =
  /** Opens a session for a client (docs/internals/barkfs.md, Retries). */
  | {
      readonly kind: 'open-session';
      readonly client: NodeId;
      readonly request: number;
      readonly maxSessions: number;
    }
  | {
      readonly kind: 'namespace';
      readonly client: NodeId;
      readonly once: OnceHeader;
      readonly change: NamespaceRequest;
      /** The leader's wall clock. */
      readonly wall: Micros;
      readonly terms: ChangeTerms;
    }
  /** Starts or stops moving all replicas off a chunk server. */
  | {
      readonly kind: 'drain';
      readonly client: NodeId;
      readonly once: OnceHeader;
      readonly server: NodeId;
      readonly isDraining: boolean;
    }
  /** Resumes deleting replicas of unknown chunks after a restore. */
  | { readonly kind: 'purge-orphans'; readonly client: NodeId; readonly once: OnceHeader }
  /**
   * Removes a deleted file if it has expired by `byWall`. The time is rechecked because the file may have been restored
   * and deleted again in the meantime, which gives it a later expiry.
   */
  | { readonly kind: 'expire'; readonly fileId: FileId; readonly byWall: Micros }
  /**
   * Appends a chunk to a file, or replaces its shared chunk at `index` with a private copy. Refused if `index` is
   * neither the end of the file nor a shared chunk.
   */
  | {
      readonly kind: 'add-chunk';
      readonly fileId: FileId;
      readonly index: number;
      readonly replicationGoal: number;
      readonly wall: Micros;
    }
  /** Changes the versions of several chunks. */
  | {
      readonly kind: 'versions';
      readonly granting: readonly ProposedVersion[];
      readonly granted: readonly GrantedVersion[];
    };

export type OperationOf<Kind extends MasterOperation['kind']> = Extract<MasterOperation, { kind: Kind }>;

/** Proposes a version to the replicas on these servers. The old version stays current until the new one is granted. */
export interface ProposedVersion {
  readonly handle: ChunkHandle;
  readonly version: number;
  readonly servers: readonly NodeId[];
}

/** All replicas have persisted the version. Replicas with a lower one are now stale. */
export interface GrantedVersion {
  readonly handle: ChunkHandle;
  readonly version: number;
  /** Whether the version comes with a lease. If not, it was raised only to block writes. */
  readonly isLeased: boolean;
  /** Whether enough servers adopted the version that older replicas are no longer needed as a fallback. */
  readonly isSettled: boolean;
}

export type OperationResult =
  | { readonly kind: 'session-opened'; readonly session: number }
  | { readonly kind: 'session-closed' }
  | { readonly kind: 'namespace'; readonly result: NamespaceResult; readonly removedChunks: readonly ChunkHandle[] }
  /** The change has to wait until the leases on these chunks are revoked. */
  | { readonly kind: 'leases-held'; readonly leased: readonly ChunkHandle[] }
  | { readonly kind: 'drain-set' }
  | { readonly kind: 'orphans-purged' }
  | { readonly kind: 'expired'; readonly removedChunks: readonly ChunkHandle[] }
  | { readonly kind: 'chunk-added'; readonly handle: ChunkHandle }
  /** `refused`: chunks that are gone, or whose version has changed since the operation was proposed. */
  | {
      readonly kind: 'versions-set';
      readonly refused: readonly ChunkHandle[];
      readonly removedChunks: readonly ChunkHandle[];
    }
  /** The file was changed or removed after the operation was proposed. */
  | { readonly kind: 'refused' };
