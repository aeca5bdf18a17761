/**
 * All messages of BarkFS, grouped by sender and receiver. Messages between the master and a chunk server carry a
 * session (docs/internals/barkfs.md, Sessions).
 */
import type { Micros, NodeId } from '@barksim/authoring';
import type { OnceHeader, Payload } from '@barksim/authoring/protocols';
import type { WithCorruptBlocks } from './corrupt-blocks.ts';
import type { ChunkOrigin } from './metadata/master-metadata.ts';
import type { ChunkHandle, Errno, FileId, NamespaceRequest, NamespaceResult } from './metadata/operations.ts';

/** Index of the last chunk of a file, for appends. */
export const LAST_CHUNK = -1;
/** The chunk server is not registered. */
export const NO_SESSION = -1;
/** No chunk server. */
export const NO_SERVER = -1;

export interface ReplicaReport extends WithCorruptBlocks {
  readonly handle: ChunkHandle;
  readonly version: number;
  /** A checksum of the whole replica, as it was written. */
  readonly digest: number;
}

export interface ChunkVersion {
  readonly handle: ChunkHandle;
  readonly version: number;
}

export interface HeldLeaseReport extends ChunkVersion {
  readonly secondaries: readonly NodeId[];
}

export type ReportSubject = 'damaged-files' | 'deleted-files' | 'backup';

/** Client to master. `request` is the number of the call, in all requests and replies. */
export type MasterRequest =
  /** Opens a session. Changes need one (docs/internals/barkfs.md, Retries). */
  | { readonly type: 'open-session'; readonly request: number }
  | (OnceHeader & { readonly type: 'change-namespace'; readonly change: NamespaceRequest })
  | (OnceHeader & { readonly type: 'drain'; readonly server: NodeId; readonly isDraining: boolean })
  | (OnceHeader & { readonly type: 'purge-orphans' })
  | { readonly type: 'replace-master'; readonly request: number; readonly leaving: NodeId; readonly joining: NodeId }
  /** Asks for the next piece of the report `id`, or for a new report if `id` is empty. */
  | {
      readonly type: 'ask-report';
      readonly request: number;
      readonly subject: ReportSubject;
      readonly id: string;
      readonly offset: number;
    }
  | {
      readonly type: 'query-namespace';
      readonly request: number;
      readonly query: 'list' | 'stat';
      readonly path: string;
    }
  /** Asks for replicas to read from. */
  | {
      readonly type: 'find-locations';
      readonly request: number;
      readonly path: string;
      readonly index: number;
      /** Number of following chunks that the client is going to read. */
      readonly following: number;
      /** The version at which strict reads failed, or 0. Requests a fence. */
      readonly failedVersion: number;
    }
  /** Asks for the primary (GFS §3.1, step 1). Creates the chunk if it is the next one, and copies it if it is shared. */
  | {
      readonly type: 'find-primary';
      readonly request: number;
      readonly path: string;
      readonly index: number;
      /**
       * For an append that found a chunk full: the handle of that chunk, which precedes `index`. If the path names
       * another file by now, the append goes to the last chunk of that file. Otherwise 0.
       */
      readonly after: ChunkHandle;
      /** The version at which mutations failed, or 0. Requests a lease with a higher version. */
      readonly failedVersion: number;
    };

export type RequestOf<Type extends MasterRequest['type']> = Extract<MasterRequest, { type: Type }>;

export interface ChunkLocation {
  readonly index: number;
  /** The file that the path names now. */
  readonly fileId: FileId;
  readonly handle: ChunkHandle;
  /** Version of all listed replicas. 0 in a reply to `find-locations` if nothing was written to the chunk. */
  readonly version: number;
  /** `NO_SERVER` in a reply to `find-locations`, unless a strict read has to use the primary. */
  readonly primary: NodeId;
  /** The replicas to use: the good ones, or else the corrupt ones. Empty if none is reachable. */
  readonly replicas: readonly NodeId[];
  /** The blocks that no replica has intact. A read of one fails at once. */
  readonly lostBlocks: readonly number[];
  /** Number of chunks in the file, without trailing chunks that were never written. */
  readonly chunkCount: number;
}

/** Master to client. */
export type MasterReply =
  | { readonly type: 'session-opened'; readonly request: number; readonly session: number }
  /** The master does not know whether it has executed the request before. */
  | { readonly type: 'session-closed'; readonly request: number; readonly session: number }
  | { readonly type: 'namespace-result'; readonly request: number; readonly result: NamespaceResult }
  /** `replicasLeft`: current replicas on the server, or null if it is not registered. */
  | { readonly type: 'drain-result'; readonly request: number; readonly replicasLeft: number | null }
  /** Reply to `replace-master` and `purge-orphans`, and to a `drain` that is refused. */
  | { readonly type: 'operator-result'; readonly request: number; readonly isRefused: boolean }
  /** The texts of all pieces are the report, as JSON. */
  | {
      readonly type: 'report-piece';
      readonly request: number;
      readonly id: string;
      readonly offset: number;
      readonly text: string;
      readonly isLast: boolean;
    }
  /** `following`: locations of the next chunks, which save the client further requests (GFS §2.4). */
  | (ChunkLocation & {
      readonly type: 'chunk-found';
      readonly request: number;
      readonly following: readonly ChunkLocation[];
    })
  | { readonly type: 'chunk-not-found'; readonly request: number; readonly errno: Errno }
  /** The file has no such chunk. */
  | { readonly type: 'chunk-not-found'; readonly request: number; readonly errno: 'EOF'; readonly fileId: FileId }
  | Overloaded
  | OtherMaster;

/** Master or chunk server to client: the request cannot be served at the moment. The client repeats it later. */
export interface Overloaded {
  readonly type: 'overloaded';
  readonly request: number;
}

/**
 * Reply of a master that does not lead, to clients and chunk servers. `request` is 0 for chunk servers. `leader` is the
 * master that it follows, or `NOBODY`.
 */
export interface OtherMaster {
  readonly type: 'other-master';
  readonly request: number;
  readonly leader: NodeId;
}

/** Names data that a client has pushed to the replicas (docs/internals/barkfs.md, Data flow). */
export interface PushId {
  readonly client: NodeId;
  readonly request: number;
}

/** The data of a mutation. `data` is empty if it was pushed. */
export interface MutationData {
  readonly data: Payload;
  readonly pushed?: PushId;
}

/** Client to chunk server. `version` is the version in the client's cached location. */
export type ChunkRequest =
  /** Starts to verify all replicas, or asks for the progress. */
  | { readonly type: 'verify'; readonly request: number; readonly isStart: boolean }
  /** A piece of pushed data. Each server forwards it to the first one in `chain`. The last one replies to the client. */
  | (PushId & {
      readonly type: 'push-data';
      readonly offset: number;
      readonly data: Payload;
      /** Length of all pieces. */
      readonly length: number;
      readonly chain: readonly NodeId[];
    })
  | {
      readonly type: 'read';
      readonly request: number;
      readonly handle: ChunkHandle;
      readonly version: number;
      readonly offset: number;
      readonly length: number;
      /** For a strict read: whether the version has a lease. Only the primary may then serve the read. */
      readonly isLeased: boolean;
    }
  | (OnceHeader &
      MutationData & {
        readonly type: 'write';
        readonly handle: ChunkHandle;
        readonly version: number;
        readonly offset: number;
      })
  | (OnceHeader &
      MutationData & {
        readonly type: 'append';
        readonly handle: ChunkHandle;
        readonly version: number;
      });

/** `no-space`: the disk of the primary or of a secondary is full. `serial` is 0 if it is the primary's. */
export type MutationOutcome = 'ok' | 'chunk-full' | 'failed' | 'no-lease' | 'no-space';

/** `unsettled`: the server does not know that all replicas have its data, which a strict read requires. */
export type ReadRefusal = 'missing' | 'stale' | 'corrupt' | 'unsettled';

/** Chunk server to client. */
export type ChunkReply =
  | Overloaded
  | {
      readonly type: 'verify-result';
      readonly request: number;
      readonly replicasLeft: number;
      readonly corruptReplicas: number;
    }
  | { readonly type: 'data-pushed'; readonly request: number }
  | {
      readonly type: 'read-reply';
      readonly request: number;
      readonly handle: ChunkHandle;
      /** Version of the replica, at least the requested one. */
      readonly version: number;
      readonly offset: number;
      /** Length of the whole replica. */
      readonly chunkLength: number;
      /** Shorter than requested if the replica ends earlier, or if the next block is corrupt or unreadable. */
      readonly data: Payload;
    }
  | { readonly type: 'read-refused'; readonly request: number; readonly reason: ReadRefusal }
  | {
      readonly type: 'mutation-reply';
      readonly request: number;
      readonly outcome: MutationOutcome;
      readonly handle: ChunkHandle;
      readonly version: number;
      /** 0 if the primary did not apply the mutation. */
      readonly serial: number;
      /** Offset of the write or record in the chunk. */
      readonly offset: number;
    };

export type MutationKind = 'write' | 'append' | 'pad';

/** A mutation with the order and offset that the primary chose. Secondaries apply it unchanged (GFS §3.1, §3.3). */
export interface OrderedMutation extends MutationData {
  readonly handle: ChunkHandle;
  readonly version: number;
  readonly serial: number;
  readonly kind: MutationKind;
  readonly offset: number;
}

/** Chunk server to chunk server: mutations from the primary, and copies for re-replication. */
export type PeerMessage =
  | { readonly type: 'mutation'; readonly mutation: OrderedMutation }
  | {
      readonly type: 'mutation-ack';
      readonly handle: ChunkHandle;
      readonly version: number;
      readonly serial: number;
      /** If false, the primary reports an error to the client. */
      readonly applied: boolean;
      /** Whether the disk is full, and the mutation was therefore not applied. */
      readonly diskIsFull: boolean;
    }
  /** Asks for the next piece of a copy. The target asks for one piece at a time, so the source cannot overload it. */
  | { readonly type: 'pull-chunk'; readonly handle: ChunkHandle; readonly version: number; readonly offset: number }
  | {
      readonly type: 'chunk-copy';
      readonly handle: ChunkHandle;
      readonly version: number;
      readonly offset: number;
      /** Ends before the first block that is corrupt or unreadable, and may therefore be empty. */
      readonly data: Payload;
      /** Length of the whole replica. */
      readonly length: number;
    };

/**
 * Chunk server to master. `sentAt` is the server's monotonic clock when the report was true. The master keeps the
 * newest report about each replica.
 */
export type ServerReport =
  | {
      readonly type: 'register';
      readonly sentAt: Micros;
      readonly replicas: readonly ReplicaReport[];
      /** The leases that the server holds. An earlier leader has granted them. */
      readonly leases: readonly HeldLeaseReport[];
      /** The options of the master lack the servers that were added after its boot. */
      readonly rack: number;
      readonly freeBytes: number;
    }
  | {
      readonly type: 'heartbeat';
      readonly session: Micros;
      /** From the reply to the registration. */
      readonly acceptedAt: Micros;
      readonly sentAt: Micros;
      /** Replicas that have changed since the last heartbeat with a reply. */
      readonly changed: readonly ReplicaReport[];
      /** Leases that the server wants to extend. */
      readonly extend: readonly ChunkVersion[];
      readonly freeBytes: number;
      /** Whether a write has failed for lack of space. The server then gets no new replicas, and no writes. */
      readonly diskIsFull: boolean;
    }
  | (ReplicaReport & { readonly type: 'version-adopted'; readonly session: Micros; readonly sentAt: Micros })
  | { readonly type: 'lease-held'; readonly session: Micros; readonly handle: ChunkHandle; readonly version: number }
  | (ReplicaReport & { readonly type: 'chunk-cloned'; readonly session: Micros; readonly sentAt: Micros })
  /** The server has no replica of the chunk any more. */
  | {
      readonly type: 'replica-deleted';
      readonly session: Micros;
      readonly sentAt: Micros;
      readonly handle: ChunkHandle;
    };

/** Master to chunk server. Servers ignore orders of other sessions, and of leaders that have been replaced. */
export type ServerOrder = OrderBody & { readonly session: Micros; readonly term: number };

export type OrderBody =
  /** `session` is the `sentAt` of the registration. `acceptedAt` is the time of its arrival, on the master's clock. */
  | { readonly type: 'registered'; readonly acceptedAt: Micros }
  /** The master does not know the session. The server registers again. `acceptedAt` is that of its heartbeat. */
  | { readonly type: 'unknown-session'; readonly acceptedAt: Micros }
  | {
      readonly type: 'heartbeat-reply';
      /** `sentAt` of the heartbeat. Lease extensions count from here (docs/internals/barkfs.md, Clocks). */
      readonly sentAt: Micros;
      readonly extended: readonly ChunkVersion[];
    }
  /** Asks for an ack once the version is durable. `create`: create a replica if there is none. */
  | {
      readonly type: 'adopt-version';
      readonly handle: ChunkHandle;
      readonly version: number;
      readonly create: boolean;
      /** The first data of a new replica, which is otherwise empty. The source must have at least this version. */
      readonly origin?: ChunkOrigin & { readonly version: number };
    }
  /**
   * Makes the server the primary. The lease counts from when the server adopted the version (docs/internals/barkfs.md,
   * Clocks).
   */
  | {
      readonly type: 'grant-lease';
      readonly handle: ChunkHandle;
      readonly version: number;
      readonly secondaries: readonly NodeId[];
    }
  | {
      readonly type: 'clone-chunk';
      readonly handle: ChunkHandle;
      readonly version: number;
      /** One good replica, or corrupt ones that have every block between them. The target may be one of them. */
      readonly sources: readonly NodeId[];
    }
  /**
   * Deletes a replica of this version or a lower one. The master repeats the order until the server confirms it.
   */
  | {
      readonly type: 'delete-replica';
      readonly handle: ChunkHandle;
      readonly version: number;
      /** For a corrupt replica: `sentAt` of the report. A copy that has replaced the replica since is not deleted. */
      readonly corruptAt?: Micros;
    };

export type BarkfsMessage =
  | MasterRequest
  | MasterReply
  | ChunkRequest
  | ChunkReply
  | PeerMessage
  | ServerReport
  | ServerOrder;

/** Fingerprints contain the positions in this list. Add new types at the end. */
export const BARKFS_MESSAGE_TYPES: readonly BarkfsMessage['type'][] = [
  'change-namespace',
  'query-namespace',
  'find-locations',
  'find-primary',
  'namespace-result',
  'chunk-found',
  'chunk-not-found',
  'read',
  'write',
  'append',
  'read-reply',
  'read-refused',
  'mutation-reply',
  'mutation',
  'mutation-ack',
  'pull-chunk',
  'chunk-copy',
  'register',
  'heartbeat',
  'version-adopted',
  'lease-held',
  'chunk-cloned',
  'registered',
  'unknown-session',
  'heartbeat-reply',
  'adopt-version',
  'grant-lease',
  'clone-chunk',
  'delete-replica',
  'other-master',
  'open-session',
  'session-opened',
  'session-closed',
  'overloaded',
  'replica-deleted',
  'drain',
  'drain-result',
  'push-data',
  'data-pushed',
  'purge-orphans',
  'replace-master',
  'operator-result',
  'ask-report',
  'report-piece',
  'verify',
  'verify-result',
];
