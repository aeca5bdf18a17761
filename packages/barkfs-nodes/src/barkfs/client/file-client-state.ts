/** A file client's state. The client caches chunk locations but not data. Nothing survives a restart. */
import type { Micros, TimerId } from '@barksim/authoring';
import type { Caller, CallTimer, Host, Payload } from '@barksim/authoring/protocols';
import type { BarkfsMessage, ChunkLocation } from '../messages.ts';
import type { ChunkHandle, Errno, FileId, NamespaceResult } from '../metadata/operations.ts';
import type { BarkfsOptions } from '../options.ts';
import type { ClientOperation, EndedOperation, MutationPiece, ReadPiece } from './client-operations.ts';
import type { FileClientRules } from './file-client-rules.ts';

export interface FileClientState {
  options: BarkfsOptions;
  caller: Caller<BarkfsMessage>;
  /** The id of the client's session with the masters, or 0 if none is open (docs/internals/barkfs.md, Retries). */
  session: number;
  /** Cached chunk locations, keyed by path and chunk index, oldest first. */
  cache: Map<string, CachedChunk>;
  nextOperation: number;
  /** The operations in progress, keyed by id. */
  operations: Map<number, ActiveOperation>;
  /** Operations that finished during the current event. */
  ended: EndedOperation[];
}

export interface CachedChunk extends ChunkLocation {
  /** The sequence number of the RPC that requested the location. */
  readonly call: number;
  /** When the client requested the location, on its monotonic clock. */
  readonly askedAt: Micros;
}

/** An operation in progress. It either has one pending RPC or is waiting to retry. */
export interface ActiveOperation {
  readonly id: number;
  readonly operation: ClientOperation;
  /** The operation's path, or an empty string if it doesn't take one. */
  readonly path: string;
  /** RPCs with this sequence number or higher were sent after the operation began. */
  readonly firstCall: number;
  /** When the client gives up, on its monotonic clock. */
  readonly deadline: Micros;
  /** The pending RPC's sequence number, or 0 if there is none. */
  call: number;
  retryTimer: TimerId;
  /** The operation, split into one piece per chunk. An append has one piece, whose chunk isn't known at first. */
  pieces: PlannedPiece[];
  position: number;
  /** The location used for the most recent call to a chunk server. */
  location: CachedChunk | null;
  /** Number of failed attempts to read or write the current chunk. */
  failures: number;
  /** The error from the last failed attempt. */
  lastError: Errno;
  /** The index of the replica to read from next, modulo the number of replicas. */
  replicaCursor: number;
  /** The highest version of the current chunk at which requests to the primary failed, or 0. */
  failedVersion: number;
  /** Number of changes that may have been applied, even though the operation hasn't succeeded. */
  changesInDoubt: number;
  /** The file that the operation reads or writes, or 0 until its first chunk is located. */
  fileId: FileId;
  /** For `stat`: the file's status (null until the master replies) and its size. */
  file: FileStatus | null;
  size: number;
  /** The data received so far, if a replica returned only part of the requested range. */
  partialRead: PartialRead | null;
  readData: Payload;
  readPieces: ReadPiece[];
  mutationPieces: MutationPiece[];
  /** For a `report` operation, the report's id and the text received so far. */
  report: { readonly id: string; readonly text: string } | null;
}

export interface PartialRead {
  /** The rest of the requested range must be read from this same chunk and version. */
  readonly handle: ChunkHandle;
  readonly version: number;
  /** The lowest version among the replicas that sent the data. */
  readonly servedVersion: number;
  readonly data: Payload;
}

export type FileStatus = Extract<NamespaceResult, { kind: 'file' }>;

export interface PlannedPiece {
  /** The chunk's index in the file. For an append, this is `LAST_CHUNK` until the master replies. */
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

/** Everything that the client needs to handle one event. */
export interface ClientContext {
  readonly rules: FileClientRules;
  readonly state: FileClientState;
  readonly host: FileClientHost;
}
