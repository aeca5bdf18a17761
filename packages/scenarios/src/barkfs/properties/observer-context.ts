/** State and queries that all checks of the BarkFS observer share. */
import {
  emptyMetadata,
  type BarkfsOptions,
  type ChunkHandle,
  type ChunkMetadata,
  type ChunkServerState,
  type MasterMetadata,
  type FileId,
} from '@barksim/barkfs-nodes/barkfs';
import type { Micros, NodeId } from '@barksim/authoring';
import type { Reporter, WorldView } from '@barksim/authoring/observers';
import type { ChunkLedger } from './chunk-ledger.ts';
import { copyLedger, newLedger } from './chunk-ledger.ts';
import type { FileName } from './file-names.ts';
import type { NamespaceHistory } from './namespace-checks.ts';

export interface ObserverContext {
  readonly view: WorldView;
  readonly report: Reporter;
  readonly options: BarkfsOptions;
  /** When the last fault ends, or null if some nodes stay faulty. */
  readonly quietFromMicros: Micros | null;
  /** Whether all clocks stay within the drift bound. Otherwise, leases may overlap. */
  readonly hasBoundedDrift: boolean;
  /** Whether a fault of the run may have damaged the data of a server. */
  hasDiskFaults(server: NodeId): boolean;
  state: ObserverState;
}

/** A chunk server at the last check. */
export interface WatchedServer {
  changeCount: number;
  mutationCount: number;
  versions: Map<ChunkHandle, number>;
  /** The last mutation of each replica, see `mutationOrder`. */
  orders: Map<ChunkHandle, number>;
  corrupt: Set<ChunkHandle>;
}

export interface FileAppends {
  /** When the appends to this file returned, in order, and the highest position up to each of them. */
  returnedOrders: number[];
  furthest: number[];
}

export interface ObserverState {
  ledgers: Map<ChunkHandle, ChunkLedger>;
  servers: Map<NodeId, WatchedServer>;
  /** The last proposed version, by chunk. */
  proposals: Map<ChunkHandle, { version: number; servers: NodeId[] }>;
  /** The primary and secondaries of each lease, by `handle@version`. */
  grants: Map<string, string>;
  /** The last session that a leader has confirmed to each chunk server, and when, on the leader's clock. */
  sessions: Map<NodeId, { readonly session: Micros; readonly term: number; readonly heardAt: Micros }>;
  /** When each clone was first ordered, by `server:handle@version`. */
  cloneOrders: Map<string, Micros>;
  /** The deleted files that can be restored, oldest first. */
  deletions: { readonly path: string; readonly fileId: FileId }[];
  /** The serial number that a primary has given to each request, by `client:request:handle@version`. */
  serials: Map<string, number>;
  appends: Map<number, FileAppends>;
  namespace: NamespaceHistory;
  fileNames: FileName[];
  /** After all operations that any master has applied. */
  metadata: MasterMetadata;
  /** When the chunks of removed files were removed. */
  removedChunks: Map<ChunkHandle, Micros>;
  /** Term of each applied entry, by index. */
  terms: number[];
  /** Index of the last applied entry, by master. */
  appliedBy: Map<NodeId, number>;
  /** When a server last started or stopped draining. */
  drainedAtMicros: Micros;
  /** When an operation last ended, an entry was applied, a clone was ordered, or a replica changed. */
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
    appends: new Map(),
    namespace: { entries: {}, operations: [] },
    fileNames: [],
    metadata: emptyMetadata(),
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

/** Returns undefined if the chunk was deleted. */
export function chunkOf(context: ObserverContext, handle: ChunkHandle): ChunkMetadata | undefined {
  return context.state.metadata.chunks.get(handle);
}

/** A copy follows its source until it has replicas, because the source may still get late acknowledgements. */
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
    watched = { changeCount: 0, mutationCount: 0, versions: new Map(), orders: new Map(), corrupt: new Set() };
    context.state.servers.set(server, watched);
  }
  return watched;
}
