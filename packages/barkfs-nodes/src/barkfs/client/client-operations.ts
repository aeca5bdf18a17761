/** File operations and their results. Simulated runs also use these types to record what each client did. */
import type { Micros, NodeId, OperationId } from '@barksim/authoring';
import type { Host, Payload } from '@barksim/authoring/protocols';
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
      /** Skips asking a chunk server for the file's size, and reports a size of 0. */
      readonly withoutSize?: boolean;
      /** A timeout for this operation. It applies only if it is shorter than `operationTimeoutMicros`. */
      readonly timeoutMicros?: Micros;
    }
  | DataOperation;

/** Starts or stops moving all replicas off a chunk server. Repeat `drain` to check on its progress. */
export interface DrainOperation {
  readonly f: 'drain' | 'undrain';
  readonly server: NodeId;
}

export type OperatorOperation =
  | DrainOperation
  /** Makes `joining` a voter in place of `leaving`. Fails with `EINVAL` if both or neither are voters. */
  | { readonly f: 'replace-master'; readonly leaving: NodeId; readonly joining: NodeId }
  /** Starts verifying all replicas on a chunk server. Repeat it with `isStart: false` to check on its progress. */
  | { readonly f: 'verify'; readonly server: NodeId; readonly isStart: boolean }
  | { readonly f: 'report'; readonly subject: ReportSubject }
  /** Lets the masters delete replicas of unknown chunks, which they otherwise keep after a restore. */
  | { readonly f: 'purge-orphans' };

export type ClientOperation = FileOperation | OperatorOperation;

export interface VerifyResult {
  /** Number of replicas left. Reaches 0 once all are verified and the master knows which ones are corrupt. */
  readonly replicasLeft: number;
  readonly corruptReplicas: number;
}

export interface ReportResult<Subject extends ReportSubject = ReportSubject> {
  readonly report: Reports[Subject];
}

export interface DrainResult {
  /** Number of replicas left to move, or null if the server isn't registered. At 0, the server can be shut down. */
  readonly replicasLeft: number | null;
}

/** The part of a read that falls within one chunk. */
export interface ReadPiece {
  readonly handle: ChunkHandle;
  readonly index: number;
  readonly offset: number;
  /** Number of bytes received, excluding padding. */
  readonly length: number;
  /** The server that sent the data, or the last one if the data came from several replicas. */
  readonly server: NodeId;
  /** The chunk version in the client's location cache at the time of the read, and the age of that cache entry. */
  readonly cachedVersion: number;
  readonly cacheAgeMicros: Micros;
  /** Version of the replica that served the read. If there were several, this is the lowest version. */
  readonly servedVersion: number;
}

export interface ReadResult {
  /** The file that the path referred to, or 0 for a zero-length read. */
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
      /** When the file was created or last gained a chunk, according to the masters' wall clock. */
      readonly changedAtWall: Micros;
      readonly attributes?: Attributes;
      /** The read that returned the length of the last chunk. */
      readonly pieces: readonly ReadPiece[];
    }
  | { readonly kind: 'directory'; readonly attributes?: Attributes };

/** The result of `list`. The names are sorted and exclude `/.deleted`. */
export interface ListResult {
  readonly names: readonly string[];
}

/** The result of a namespace change. */
export interface DoneResult {
  readonly done: true;
  /** For a snapshot that sets `withCount`, the number of files and directories created. */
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
  /** The operation had no effect. */
  | { readonly outcome: 'failed'; readonly errno: Errno }
  /** The operation may have taken effect in whole or in part, or may still do so. */
  | { readonly outcome: 'unknown'; readonly errno: Errno };

export type EndedOperation = FileOutcome & {
  /** The id that `start` returned. */
  readonly id: number;
};

/**
 * Records an operation's outcome in the history, and removes it from `ids`, which maps `FileClient` operation ids to
 * history ids.
 */
export function recordOutcome(ended: EndedOperation, ids: Map<number, OperationId>, history: Host['history']): void {
  const id = ids.get(ended.id)!;
  ids.delete(ended.id);
  if (ended.outcome === 'ok') history.ok(id, ended.result);
  else if (ended.outcome === 'failed') history.fail(id, ended.errno);
  else history.unknown(id, ended.errno);
}

export function changesNamespace(operation: ClientOperation): operation is NamespaceRequest {
  return NAMESPACE_CHANGES.includes(operation.f);
}
