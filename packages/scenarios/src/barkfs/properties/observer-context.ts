/** State and queries shared by all of the BarkFS observer's checks. */
import {
  emptyMetadata,
  type BarkfsMessage,
  type BarkfsOptions,
  type Bytes,
  type ChunkHandle,
  type ChunkMetadata,
  type ChunkServerState,
  type MasterMetadata,
  type FileId,
} from '@barksim/barkfs-nodes/barkfs';
import type { Micros, NodeId } from '@barksim/authoring';
import type { Reporter, WorldView } from '@barksim/authoring/protocols';
import type { ChunkLedger } from './models/chunk-ledger.ts';
import { copyLedger, newLedger } from './models/chunk-ledger.ts';
import type { FileName } from './models/file-names.ts';
import type { NamespaceHistory } from './namespace-checks.ts';

export interface ObserverContext {
  readonly view: WorldView;
  readonly report: Reporter;
  readonly options: BarkfsOptions;
  /** When the last fault ends, or null if some nodes stay faulty. */
  readonly quietFromMicros: Micros | null;
  /** Whether all clocks stay within the drift bound. Otherwise, leases may overlap. */
  readonly hasBoundedDrift: boolean;
  readonly cancelsOperations: boolean;
  state: ObserverState;
}

export type MessageOf<Type extends BarkfsMessage['type']> = Extract<BarkfsMessage, { type: Type }>;

export interface SentMessage {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: BarkfsMessage;
}

/** A chunk server's state as of the last check. */
export interface WatchedServer {
  master: NodeId;
  session: Micros;
  term: number;
  cloneCount: number;
  /** The number of bytes stored so far by the server's unfinished clones. */
  clonedBytes: number;
  /** Chunks whose new version the server has adopted but not yet acknowledged. */
  owedAcks: Set<ChunkHandle>;
  /** The chunks that the server has written to as primary since its last heartbeat, each mapped to its version. */
  written: Map<ChunkHandle, number>;
  /** When the server last started scrubbing each replica. */
  scrubbedAt: Map<ChunkHandle, Micros>;
  changeCount: number;
  mutationCount: number;
  versions: Map<ChunkHandle, number>;
  /** The `mutationOrder` of each replica's latest mutation. */
  orders: Map<ChunkHandle, number>;
  corrupt: Set<ChunkHandle>;
}

export interface FileAppends {
  /** For each append to this file, the position in the history at which it returned. Sorted in ascending order. */
  returnedOrders: number[];
  /** For each entry in `returnedOrders`, the highest file position that any append had returned by then. */
  furthest: number[];
}

export interface ObserverState {
  ledgers: Map<ChunkHandle, ChunkLedger>;
  servers: Map<NodeId, WatchedServer>;
  /** The last proposed version, by chunk. */
  proposals: Map<ChunkHandle, { version: number; servers: NodeId[] }>;
  /** The primary and secondaries of each lease, by `handle@version`. */
  grants: Map<string, string>;
  /** Each chunk server's latest confirmed session, and when the leader last heard from it (on the leader's clock). */
  sessions: Map<
    NodeId,
    { readonly session: Micros; readonly term: number; readonly acceptedAt: Micros | undefined; heardAt: Micros }
  >;
  /** When the master first requested each clone, by `server:handle@version`. */
  cloneOrders: Map<string, Micros>;
  /** The deleted files that can be restored, oldest first. */
  deletions: { readonly path: string; readonly fileId: FileId; readonly wall: Micros }[];
  /** The highest wall-clock time in the log. */
  logTimeWall: Micros;
  /** The times at which each file was created or gained a chunk. */
  changeTimes: Map<FileId, Micros[]>;
  /** The serial number that the primary assigned to each request, by `client:request:handle@version`. */
  serials: Map<string, number>;
  /** For each client session, the request number below which the client has said that all requests are finished. */
  firstOpen: Map<number, number>;
  /** The data from every write and append that a primary applied. */
  appliedData: Set<Bytes>;
  /** For every failed write and append, the data that was meant for its first chunk. */
  failedData: Set<Bytes>;
  /** The `sentAt` time of the last heartbeat that a master replied to, by `master:server`. */
  heartbeats: Map<string, Micros>;
  /** Each chunk's lease, as granted or extended by the leader in `term`. The expiry is on that leader's clock. */
  leases: Map<ChunkHandle, { term: number; primary: NodeId; version: number; expiresAt: Micros }>;
  /** The latest heartbeat from each chunk server. */
  lastHeartbeats: Map<NodeId, MessageOf<'heartbeat'>>;
  openedSessions: number;
  appends: Map<number, FileAppends>;
  namespace: NamespaceHistory;
  fileNames: FileName[];
  /** The expected metadata, reflecting every operation that any master has applied. */
  metadata: MasterMetadata;
  /** False once a master's metadata differs from `metadata`, since file ids and handles may then no longer match. */
  knowsMetadata: boolean;
  /** When each removed chunk was dropped from the metadata. */
  removedChunks: Map<ChunkHandle, Micros>;
  /** Term of each applied entry, by index. */
  terms: number[];
  /** Index of the last applied entry, by master. */
  appliedBy: Map<NodeId, number>;
  /** When a server last started or stopped draining. */
  drainedAtMicros: Micros;
  /** When an operation last ended, an entry was applied, a clone was requested, or a replica changed. */
  workedAtMicros: Micros;
  endedSeen: number;
}

export function newObserverState(): ObserverState {
  return {
    ledgers: new Map(),
    servers: new Map(),
    sessions: new Map(),
    cloneOrders: new Map(),
    deletions: [],
    proposals: new Map(),
    grants: new Map(),
    serials: new Map(),
    logTimeWall: 0,
    changeTimes: new Map(),
    firstOpen: new Map(),
    appliedData: new Set(),
    failedData: new Set(),
    heartbeats: new Map(),
    leases: new Map(),
    lastHeartbeats: new Map(),
    openedSessions: 0,
    appends: new Map(),
    namespace: { entries: {}, operations: [] },
    fileNames: [],
    metadata: emptyMetadata(),
    knowsMetadata: true,
    removedChunks: new Map(),
    terms: [0],
    appliedBy: new Map(),
    drainedAtMicros: 0,
    workedAtMicros: 0,
    endedSeen: 0,
  };
}

export function serverStateOf(context: ObserverContext, server: NodeId): ChunkServerState {
  return context.view.stateOf(server);
}

/** Returns a chunk's expected metadata, or undefined if the chunk was removed. */
export function chunkOf(context: ObserverContext, handle: ChunkHandle): ChunkMetadata | undefined {
  return context.state.metadata.chunks.get(handle);
}

/**
 * Returns the record of a chunk's mutations. If a copy-on-write chunk has no replicas yet, each call makes a fresh copy
 * of the source chunk's record, so that mutations acknowledged since the last call are included.
 */
export function ledgerOf(context: ObserverContext, handle: ChunkHandle): ChunkLedger {
  let ledger = context.state.ledgers.get(handle);
  if (ledger === undefined) {
    const origin = chunkOf(context, handle)?.origin;
    if (origin) return copyLedger(handle, ledgerOf(context, origin.source), origin);
    ledger = newLedger(handle);
    context.state.ledgers.set(handle, ledger);
  }
  return ledger;
}

export function watchedServer(context: ObserverContext, server: NodeId): WatchedServer {
  let watched = context.state.servers.get(server);
  if (watched === undefined) {
    watched = {
      master: -1,
      session: -1,
      term: 0,
      cloneCount: 0,
      clonedBytes: 0,
      owedAcks: new Set(),
      written: new Map(),
      scrubbedAt: new Map(),
      changeCount: 0,
      mutationCount: 0,
      versions: new Map(),
      orders: new Map(),
      corrupt: new Set(),
    };
    context.state.servers.set(server, watched);
  }
  return watched;
}
