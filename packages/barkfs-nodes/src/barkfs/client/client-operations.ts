/** File operations and their results. The history contains them too. */
import type { Micros, NodeId } from '@barksim/authoring';
import type { Payload } from '@barksim/authoring/protocols';
import type { Attributes } from '../metadata/attributes.ts';
import type { Reports } from '../master/reports.ts';
import type { ReportSubject } from '../messages.ts';
import type { ChunkHandle, Errno, NamespaceRequest } from '../metadata/operations.ts';
import { NAMESPACE_CHANGES, type FileId } from '../metadata/operations.ts';

export type DataOperation =
  | { readonly f: 'read'; readonly path: string; readonly offset: number; readonly length: number }
  | { readonly f: 'write'; readonly path: string; readonly offset: number; readonly data: Payload }
  | { readonly f: 'append'; readonly path: string; readonly record: Payload };

export type FileOperation =
  | NamespaceRequest
  | { readonly f: 'list'; readonly path: string }
  | {
      readonly f: 'stat';
      readonly path: string;
      /** Asks no chunk server. The result has the size 0. */
      readonly withoutSize?: boolean;
      /** Shortens `operationTimeoutMicros`. */
      readonly timeoutMicros?: Micros;
    }
  | DataOperation;

/** Starts or stops to move all replicas away from a chunk server. Repeat `drain` to see the progress. */
export interface DrainOperation {
  readonly f: 'drain' | 'undrain';
  readonly server: NodeId;
}

export type OperatorOperation =
  | DrainOperation
  /** Makes `joining` a voter in place of `leaving`. Fails with `EINVAL` if both or neither are voters. */
  | { readonly f: 'replace-master'; readonly leaving: NodeId; readonly joining: NodeId }
  /** Starts to verify all replicas of a chunk server. Repeat it without `isStart` to see the progress. */
  | { readonly f: 'verify'; readonly server: NodeId; readonly isStart: boolean }
  | { readonly f: 'report'; readonly subject: ReportSubject }
  /** Lets the masters delete the replicas of unknown chunks, which they keep after a restore. */
  | { readonly f: 'purge-orphans' };

export type ClientOperation = FileOperation | OperatorOperation;

export interface VerifyResult {
  /** At 0, all replicas are verified, and the master knows the corrupt ones. */
  readonly replicasLeft: number;
  readonly corruptReplicas: number;
}

export interface ReportResult<Subject extends ReportSubject = ReportSubject> {
  readonly report: Reports[Subject];
}

export interface DrainResult {
  /** At 0, the server can be switched off. Null while it is not registered. */
  readonly replicasLeft: number | null;
}

/** The part of a read in one chunk. */
export interface ReadPiece {
  readonly handle: ChunkHandle;
  readonly index: number;
  readonly offset: number;
  /** Number of bytes received, without padding. */
  readonly length: number;
  /** The last one, if several replicas have sent parts. */
  readonly server: NodeId;
  /** Version and age of the cached location. */
  readonly cachedVersion: number;
  readonly cacheAgeMicros: Micros;
  /** Version of the replica that served the read, or the lowest of several. */
  readonly servedVersion: number;
}

export interface ReadResult {
  /** The file that the path named. 0 if the read asked for no bytes. */
  readonly fileId: FileId;
  readonly data: Payload;
  readonly pieces: readonly ReadPiece[];
}

/** An acknowledged mutation. */
export interface MutationPiece {
  readonly handle: ChunkHandle;
  readonly index: number;
  readonly version: number;
  readonly serial: number;
  readonly offset: number;
  readonly length: number;
}

export interface MutationResult {
  readonly pieces: readonly MutationPiece[];
}

export type StatResult =
  | {
      readonly kind: 'file';
      readonly fileId: FileId;
      readonly size: number;
      /** Wall-clock time of the masters when the file was created or got its last chunk. */
      readonly changedAtWall: Micros;
      readonly attributes?: Attributes;
      /** The read that returned the length of the last chunk. */
      readonly pieces: readonly ReadPiece[];
    }
  | { readonly kind: 'directory'; readonly attributes?: Attributes };

/** Result of `list`: sorted names, without the hidden directory. */
export interface ListResult {
  readonly names: readonly string[];
}

/** Result of a change of the namespace. */
export interface DoneResult {
  readonly done: true;
  /** The files and directories that a snapshot `withCount` has created. */
  readonly count?: number;
}

export type FileResult =
  | DoneResult
  | ListResult
  | StatResult
  | ReadResult
  | MutationResult
  | DrainResult
  | VerifyResult
  | ReportResult;

export type FileOutcome =
  | { readonly outcome: 'ok'; readonly result: FileResult }
  /** The operation has changed nothing. */
  | { readonly outcome: 'failed'; readonly errno: Errno }
  /** The operation may have taken effect completely or partly, or may still do so. */
  | { readonly outcome: 'unknown'; readonly errno: Errno };

export type EndedOperation = FileOutcome & {
  /** The number that `start` has returned. */
  readonly id: number;
};

export function changesNamespace(operation: ClientOperation): operation is NamespaceRequest {
  return NAMESPACE_CHANGES.includes(operation.f);
}
