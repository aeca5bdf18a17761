/** State and queries shared by all of the BarkFS observer's checks. */
import type { Micros, NodeId } from '@barksim/authoring';
import type { Reporter, WorldView } from '@barksim/authoring/protocols';
import {
  emptyMetadata,
  type BarkfsMessage,
  type BarkfsOptions,
  type Bytes,
  type ChunkHandle,
  type ChunkMetadata,
  type ChunkServerState,
  type FileId,
} from '@barksim/barkfs-nodes/barkfs';
import { copyLedger, newLedger, type ChunkLedger } from './models/chunk-ledger.ts';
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
  readonly expectsSuccess: boolean;
  readonly operationBoundMicros: Micros | undefined;
  state: ObserverState;
}

export type MessageOf<Type extends BarkfsMessage['type']> = Extract<BarkfsMessage, { type: Type }>;

export interface SentMessage {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: BarkfsMessage;
}

/** A chunk server's state as of the last check. */
export type WatchedServer = ReturnType<typeof newWatchedServer>;

export type ObserverState = ReturnType<typeof newObserverState>;

export function newObserverState() {
  return {
    ledgers: new Map<ChunkHandle, ChunkLedger>(),
    servers: new Map<NodeId, WatchedServer>(),
    /** The last proposed version, by chunk. */
    proposals: new Map<ChunkHandle, { version: number; servers: NodeId[] }>(),
    /** The primary and secondaries of each lease, by `handle@version`. */
    grants: new Map<string, string>(),
    /** Each chunk server's latest confirmed session, and when the leader last heard from it (on the leader's clock). */
    sessions: new Map<
      NodeId,
      { readonly session: Micros; readonly term: number; readonly acceptedAt: Micros | undefined; heardAt: Micros }
    >(),
    /** When the master first requested each clone, by `server:handle@version`. */
    cloneOrders: new Map<string, Micros>(),
    /** The deleted files that can be restored, oldest first. */
    deletions: [] as { readonly path: string; readonly fileId: FileId; readonly wall: Micros }[],
    /** The highest wall-clock time in the log. */
    logTimeWall: 0,
    /** The times at which each file was created or gained a chunk. */
    changeTimes: new Map<FileId, Micros[]>(),
    /** The serial number that the primary assigned to each request, by `client:request:handle@version`. */
    serials: new Map<string, number>(),
    /** For each client session, the request number below which the client has said that all requests are finished. */
    firstOpen: new Map<number, number>(),
    /** The data from every write and append that a primary applied. */
    appliedData: new Set<Bytes>(),
    /** For every failed write and append, the data that was meant for its first chunk. */
    failedData: new Set<Bytes>(),
    /** The `sentAt` time of the last heartbeat that a master replied to, by `master:server`. */
    heartbeats: new Map<string, Micros>(),
    /** Each chunk's lease, as granted or extended by the leader in `term`. The expiry is on that leader's clock. */
    leases: new Map<ChunkHandle, { term: number; primary: NodeId; version: number; expiresAt: Micros }>(),
    /** The latest heartbeat from each chunk server. */
    lastHeartbeats: new Map<NodeId, MessageOf<'heartbeat'>>(),
    openedSessions: 0,
    /** Each file's completed appends, in order, with the highest position that any append had returned by then. */
    appends: new Map<FileId, { returnedOrder: number; furthest: number }[]>(),
    namespace: { entries: {}, operations: [] } as NamespaceHistory,
    fileNames: [] as FileName[],
    /** The expected metadata, reflecting every operation that any master has applied. */
    metadata: emptyMetadata(),
    /** False once a master's metadata differs from `metadata`, since file ids and handles may then no longer match. */
    knowsMetadata: true,
    /** When each removed chunk was dropped from the metadata. */
    removedChunks: new Map<ChunkHandle, Micros>(),
    /** Term of each applied entry, by index. */
    terms: [0],
    /** Index of the last applied entry, by master. */
    appliedBy: new Map<NodeId, number>(),
    /** When a server last started or stopped draining. */
    drainedAtMicros: 0,
    /** When an operation last ended, an entry was applied, a clone was requested, or a replica changed. */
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
  const { servers } = context.state;
  if (!servers.has(server)) servers.set(server, newWatchedServer());
  return servers.get(server)!;
}

function newWatchedServer() {
  return {
    master: -1,
    session: -1,
    term: 0,
    cloneCount: 0,
    /** The number of bytes stored so far by the server's unfinished clones. */
    clonedBytes: 0,
    /** Chunks whose new version the server has adopted but not yet acknowledged. */
    owedAcks: new Set<ChunkHandle>(),
    /** The chunks that the server has written to as primary since its last heartbeat, each mapped to its version. */
    written: new Map<ChunkHandle, number>(),
    /** When the server last started scrubbing each replica. */
    scrubbedAt: new Map<ChunkHandle, Micros>(),
    changeCount: 0,
    mutationCount: 0,
    versions: new Map<ChunkHandle, number>(),
    /** The `mutationOrder` of each replica's latest mutation. */
    orders: new Map<ChunkHandle, number>(),
    corrupt: new Set<ChunkHandle>(),
  };
}
