/**
 * The commands in the log of the masters. A command contains the result of every decision that needs a clock, a
 * random number or the locations of replicas (docs/internals/barkfs.md, Operation log).
 */
import type { Micros, NodeId } from '@barksim/authoring';
import type { OnceHeader } from '@barksim/authoring/protocols';
import type { Attributes, WithAttributes } from './attributes.ts';

/** Handles are never reused. */
export type ChunkHandle = number;
/** Stays the same when the file is renamed. */
export type FileId = number;

/**
 * Errors of file operations. If several apply, the result is the first one in this table.
 *
 * | errno | operation | reason |
 * |---|---|---|
 * | ECANCELED | changes with `onlyIf` | that path does not have that file |
 * | EINVAL | all | the path is malformed, or an offset or length is negative or not an integer |
 * | EINVAL | create, mkdir, set-attributes | the path is the root or hidden |
 * | EINVAL | delete | the path is the root or the hidden directory |
 * | EINVAL | rename, snapshot | either path is the root or hidden, or the new path is inside the old one |
 * | EINVAL | truncate, undelete | the path is hidden, or the root for undelete |
 * | EINVAL | write, truncate | the offset or length is beyond the chunk after the last one |
 * | ENOENT | all but create, mkdir | the path does not exist; for undelete, no file was deleted there recently |
 * | ENOENT | create, mkdir, rename, snapshot, undelete | the parent of the new path does not exist |
 * | ENOTDIR | create, mkdir, rename, snapshot, undelete | the parent of the new path is a file |
 * | ENOTDIR | list | the path is a file |
 * | ENOTDIR | rename without `noReplace` | a directory would replace a file |
 * | EEXIST | create, mkdir, snapshot, undelete, rename with `noReplace` | the new path exists |
 * | EISDIR | read, write, append, truncate | the path is a directory |
 * | EISDIR | rename | a file would replace a directory |
 * | ENOTEMPTY | delete, rename | the directory to remove has entries |
 * | E2BIG | set-attributes, rename | the attributes would exceed `MAX_ATTRIBUTES_LENGTH` |
 * | ENOSPC | write, append | the disks of the chunk servers are full |
 * | EIO | read | every replica that replied is corrupt |
 * | EAGAIN | all | the servers that have to reply did not do so in time |
 * | EBUSY | drain | the masters keep orphans after a restore, and do not copy them |
 * | ESTALE | all changes | the masters have closed the client's session, and do not know whether the change was made |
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

/** Makes a change depend on the file at some path. The master checks this in the same step. */
export interface ChangeCondition {
  readonly onlyIf?: { readonly path: string; readonly fileId: FileId };
}

export type NamespaceRequest = ChangeCondition & NamespaceChange;

type NamespaceChange =
  | { readonly f: 'create'; readonly path: string }
  | { readonly f: 'mkdir'; readonly path: string }
  | { readonly f: 'delete'; readonly path: string }
  /** Replaces a file, or an empty directory, that has the new path. With `noReplace`, fails instead. */
  | {
      readonly f: 'rename';
      readonly path: string;
      readonly to: string;
      readonly noReplace?: boolean;
      /** Changes the attributes in the same step. */
      readonly attributes?: Attributes;
    }
  /** Changes these attributes, and keeps the others. */
  | { readonly f: 'set-attributes'; readonly path: string; readonly attributes: Attributes }
  /** Copies a file or a directory as of one instant. Data is only copied when it is written. */
  | { readonly f: 'snapshot'; readonly path: string; readonly to: string; readonly withCount?: boolean }
  /** Cuts a file, or extends it with zeros. Default length: 0. */
  | { readonly f: 'truncate'; readonly path: string; readonly length?: number }
  /** Restores the last file that was deleted, replaced or truncated at this path, until it expires. */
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

/** Result of a request that the masters have answered. */
export type NamespaceResult =
  | { readonly errno: Errno }
  /** `count`: the files and directories that a snapshot `withCount` has created. */
  | { readonly done: true; readonly count?: number }
  /** Reply to `list`: sorted names, without the hidden directory. */
  | { readonly names: readonly string[] }
  /** Reply to `stat`. The master does not know the size of a file. `chunkCount`: chunks up to the last written one. */
  | (WithAttributes & {
      readonly kind: 'file';
      readonly fileId: FileId;
      readonly chunkCount: number;
      readonly changedAtWall: Micros;
    })
  | (WithAttributes & { readonly kind: 'directory' });

/** The values of a namespace change that come from the leader's clock and options. */
export interface ChangeTerms {
  /** Wall-clock time at which a file deleted by this change expires. */
  readonly keepUntilWall: Micros;
  /** For the last chunk of a truncated file. */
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
  /** Starts or stops to move all replicas away from a chunk server. */
  | {
      readonly kind: 'drain';
      readonly client: NodeId;
      readonly once: OnceHeader;
      readonly server: NodeId;
      readonly isDraining: boolean;
    }
  /** Allows to delete the replicas of unknown chunks again, after a restore. */
  | { readonly kind: 'purge-orphans'; readonly client: NodeId; readonly once: OnceHeader }
  /** Removes a deleted file that has expired by this time. It may have been restored and deleted again meanwhile. */
  | { readonly kind: 'expire'; readonly fileId: FileId; readonly byWall: Micros }
  /** Gives the file its own chunk at `index`: the next one, or the copy of a shared one. Refused if it has one. */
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
  /** False for a fence. */
  readonly isLeased: boolean;
  /** False for a fence with fewer than `minReplicas` servers. */
  readonly isSettled: boolean;
}

export type OperationResult =
  | { readonly kind: 'session-opened'; readonly session: number }
  | { readonly kind: 'session-closed' }
  | { readonly kind: 'namespace'; readonly result: NamespaceResult; readonly removedChunks: readonly ChunkHandle[] }
  /** The change has to wait until these chunks are fenced. */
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
  /** The file has changed or is gone since the operation was proposed. */
  | { readonly kind: 'refused' };
