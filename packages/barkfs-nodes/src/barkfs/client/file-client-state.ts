/** State of a file client. It caches locations, but no data. Nothing survives a restart. */
import type { Micros, TimerId } from '@barksim/authoring';
import type { Caller, CallTimer, Host, Payload } from '@barksim/authoring/protocols';
import type { BarkfsMessage, ChunkLocation } from '../messages.ts';
import type { ChunkHandle, Errno, FileId, NamespaceResult } from '../metadata/operations.ts';
import type { BarkfsOptions } from '../options.ts';
import type { ClientOperation, EndedOperation, MutationPiece, ReadPiece } from './client-operations.ts';

export interface FileClientState {
  options: BarkfsOptions;
  caller: Caller<BarkfsMessage>;
  /** The session with the masters, or 0 (docs/internals/barkfs.md, Retries). */
  session: number;
  /** Locations by path and chunk index, oldest first. */
  cache: Map<string, CachedChunk>;
  nextOperation: number;
  /** By id. */
  operations: Map<number, ActiveOperation>;
  /** Operations that have ended during the current event. */
  ended: EndedOperation[];
}

export interface CachedChunk extends ChunkLocation {
  /** Number of the call that requested the location. */
  readonly call: number;
  /** When the client requested the location, on its monotonic clock. */
  readonly askedAt: Micros;
}

/** An operation in progress. It has one open call at a time, or waits for a retry. */
export interface ActiveOperation {
  readonly id: number;
  readonly operation: ClientOperation;
  /** Empty if the operation has none. */
  readonly path: string;
  /** Calls from this number on have started after the operation. */
  readonly firstCall: number;
  /** When the client gives up, on its monotonic clock. */
  readonly deadline: Micros;
  /** Number of the open call, or 0. */
  call: number;
  retryTimer: TimerId;
  /** One piece per chunk. An append has one piece, whose chunk is not known at first. */
  pieces: PlannedPiece[];
  position: number;
  /** Location of the chunk in the open or last call to a chunk server. */
  location: CachedChunk | null;
  /** Number of failed attempts at the current piece. */
  failures: number;
  /** Error of the last one. */
  lastError: Errno;
  /** Position of the replica that the next read uses. */
  replicaCursor: number;
  /** The highest version at which the primary has failed to serve this piece, or 0. */
  failedVersion: number;
  /** Number of changes that may have been applied without a reply. */
  changesInDoubt: number;
  /** The file that the operation reads or writes, or 0 before the first piece. */
  fileId: FileId;
  /** For `stat`: the file as the master knows it, or null, and its size. */
  file: FileStatus | null;
  size: number;
  /** The start of the current piece, if a replica has sent only that. */
  partialRead: PartialRead | null;
  readData: Payload;
  readPieces: ReadPiece[];
  mutationPieces: MutationPiece[];
  /** For `report`: the pieces that have arrived. */
  report: { readonly id: string; readonly text: string } | null;
}

export interface PartialRead {
  /** The chunk and the version of the location. The rest must be read at the same ones. */
  readonly handle: ChunkHandle;
  readonly version: number;
  /** The lowest version of the replicas that have sent the data. */
  readonly servedVersion: number;
  readonly data: Payload;
}

export type FileStatus = Extract<NamespaceResult, { kind: 'file' }>;

export interface PlannedPiece {
  /** `LAST_CHUNK` for an append, until the master has replied. */
  readonly index: number;
  readonly offset: number;
  readonly length: number;
  readonly data: Payload;
  /** For an append that found a chunk full: the handle of that chunk. Otherwise 0. */
  readonly after: ChunkHandle;
}

export type FileClientTimer =
  | CallTimer
  | { readonly type: 'retry-operation'; readonly operation: number }
  /** Reports operations that ended before `start` returned. */
  | { readonly type: 'report-ended' };

export const FILE_CLIENT_TIMER_TYPES: readonly FileClientTimer['type'][] = ['call', 'retry-operation', 'report-ended'];

export type FileClientHost = Pick<
  Host<BarkfsMessage, FileClientTimer>,
  'id' | 'send' | 'after' | 'cancelTimer' | 'clock' | 'random' | 'probe'
>;
