/**
 * All BarkFS messages, grouped by sender and receiver. Messages between the master and a chunk server carry a session
 * id (docs/internals/barkfs.md, Sessions).
 */
import type { Micros, NodeId } from '@barksim/authoring';
import type { OnceHeader, Payload } from '@barksim/authoring/protocols';
import type { WithCorruptBlocks } from './corrupt-blocks.ts';
import type { ChunkOrigin } from './metadata/master-metadata.ts';
import type { ChunkHandle, Errno, FileId, NamespaceRequest, NamespaceResult } from './metadata/operations.ts';

/** A special chunk index that appends use to refer to a file's last chunk. */
export const LAST_CHUNK = -1;
/** The session of a chunk server that isn't registered. */
export const NO_SESSION = -1;
/** A placeholder node id that means "no chunk server". */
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

/** Requests from a client to the master. `request` is a sequence number, which the reply echoes. */
export type MasterRequest =
  /** Opens a session, which a client needs before it can make changes (docs/internals/barkfs.md, Retries). */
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
      /** How many chunks after this one the client plans to read. */
      readonly following: number;
      /** The version at which reads from the primary failed, or 0. If nonzero, the master revokes the lease. */
      readonly failedVersion: number;
    }
  /** Asks for the primary (GFS §3.1, step 1). Creates the file's next chunk or copies a shared one if needed. */
  | {
      readonly type: 'find-primary';
      readonly request: number;
      readonly path: string;
      readonly index: number;
      /**
       * The handle of chunk `index - 1` if an append found it full, or 0. If the file has another chunk there, it has
       * been replaced since, so the master ignores `index` and uses the new file's last chunk.
       */
      readonly after: ChunkHandle;
      /** The version at which mutations failed, or 0. A nonzero value requests a lease at a higher version. */
      readonly failedVersion: number;
    };

export type RequestOf<Type extends MasterRequest['type']> = Extract<MasterRequest, { type: Type }>;

export interface ChunkLocation {
  readonly index: number;
  /** The file that the path currently refers to. */
  readonly fileId: FileId;
  readonly handle: ChunkHandle;
  /** The version of all the listed replicas. `find-locations` returns 0 for a chunk that was never written. */
  readonly version: number;
  /**
   * The chunk's primary. In a reply to `find-locations`, this is `NO_SERVER` unless a strict read needs the primary.
   */
  readonly primary: NodeId;
  /** The good replicas, or the corrupt ones if there are no good ones. Empty if none is reachable. */
  readonly replicas: readonly NodeId[];
  /** The blocks that aren't intact on any replica. Reading one fails immediately. */
  readonly lostBlocks: readonly number[];
  /** Number of chunks in the file, not counting trailing chunks that were never written. */
  readonly chunkCount: number;
}

/** Replies from the master to a client. */
export type MasterReply =
  | { readonly type: 'session-opened'; readonly request: number; readonly session: number }
  /** The session was closed, so the master can't tell whether it already executed the request. */
  | { readonly type: 'session-closed'; readonly request: number; readonly session: number }
  | { readonly type: 'namespace-result'; readonly request: number; readonly result: NamespaceResult }
  /** `replicasLeft`: current replicas on the server, or null if it is not registered. */
  | { readonly type: 'drain-result'; readonly request: number; readonly replicasLeft: number | null }
  /** Reply to `replace-master` and `purge-orphans`, and to a `drain` that is refused. */
  | { readonly type: 'operator-result'; readonly request: number; readonly isRefused: boolean }
  /** Part of a report. Concatenating the `text` of all pieces gives the report as JSON. */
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

/** Master or chunk server to client: the request can't be served right now, so the client should retry later. */
export interface Overloaded {
  readonly type: 'overloaded';
  readonly request: number;
}

/**
 * A redirect that a master sends to clients and chunk servers when it isn't the leader. `request` is 0 for chunk
 * servers. `leader` is `NOBODY` if the leader is unknown.
 */
export interface OtherMaster {
  readonly type: 'other-master';
  readonly request: number;
  readonly leader: NodeId;
}

/** Identifies data that a client has pushed to the replicas (docs/internals/barkfs.md, Data flow). */
export interface PushId {
  readonly client: NodeId;
  readonly request: number;
}

/** A mutation's payload. `data` is empty if the payload was pushed in advance. */
export interface MutationData {
  readonly data: Payload;
  readonly pushed?: PushId;
}

/** Requests from a client to a chunk server. `version` is the chunk version that the client has cached. */
export type ChunkRequest =
  /** Starts verifying all replicas, or checks on the progress. */
  | { readonly type: 'verify'; readonly request: number; readonly isStart: boolean }
  /** A piece of pushed data. Each server forwards it along `chain`, and the last one replies to the client. */
  | (PushId & {
      readonly type: 'push-data';
      readonly offset: number;
      readonly data: Payload;
      /** The total length of all pieces. */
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
      /** Whether this is a strict read of a leased version, which only the primary may serve. */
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

/** `no-space` means that a replica's disk is full. If it is the primary's disk, the reply's `serial` is 0. */
export type MutationOutcome = 'ok' | 'chunk-full' | 'failed' | 'no-lease' | 'no-space';

/** `unsettled` means that the server can't be sure that all replicas have the same data, as strict reads require. */
export type ReadRefusal = 'missing' | 'stale' | 'corrupt' | 'unsettled';

/** Replies from a chunk server to a client. */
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
      /** The replica's version, which is at least the requested one. */
      readonly version: number;
      readonly offset: number;
      /** Length of the whole replica. */
      readonly chunkLength: number;
      /**
       * The data read. It is shorter than requested if the replica ends, or the next block is corrupt or unreadable.
       */
      readonly data: Payload;
    }
  | { readonly type: 'read-refused'; readonly request: number; readonly reason: ReadRefusal }
  | {
      readonly type: 'mutation-reply';
      readonly request: number;
      readonly outcome: MutationOutcome;
      readonly handle: ChunkHandle;
      readonly version: number;
      /** The mutation's serial number, or 0 if the primary didn't apply it. */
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
      /** Whether the secondary applied the mutation. If not, the primary reports an error to the client. */
      readonly applied: boolean;
      /** Whether the mutation was rejected because the disk is full. */
      readonly diskIsFull: boolean;
    }
  /** Asks for the next piece of a copy. The target asks for one piece at a time, so the source cannot overload it. */
  | { readonly type: 'pull-chunk'; readonly handle: ChunkHandle; readonly version: number; readonly offset: number }
  | {
      readonly type: 'chunk-copy';
      readonly handle: ChunkHandle;
      readonly version: number;
      readonly offset: number;
      /** The piece's data. It stops at the first corrupt or unreadable block, so it may be empty. */
      readonly data: Payload;
      /** Length of the whole replica. */
      readonly length: number;
    };

/**
 * Chunk server to master. `sentAt` is when the report was made, on the server's monotonic clock. The master keeps the
 * newest report for each replica.
 */
export type ServerReport =
  | {
      readonly type: 'register';
      readonly sentAt: Micros;
      readonly replicas: readonly ReplicaReport[];
      /** The leases that the server still holds from an earlier leader. */
      readonly leases: readonly HeldLeaseReport[];
      /** The server reports its own rack, because the master's options don't list servers added since it booted. */
      readonly rack: number;
      readonly freeBytes: number;
    }
  | {
      readonly type: 'heartbeat';
      readonly session: Micros;
      /** Echoed from the master's `registered` reply. */
      readonly acceptedAt: Micros;
      readonly sentAt: Micros;
      /** The `sentAt` of the last registration or heartbeat that a master has acknowledged. */
      readonly reportedAt: Micros;
      /** Replicas that have changed since the last acknowledged heartbeat. */
      readonly changed: readonly ReplicaReport[];
      /** Chunks that the server can't report yet, because it is still copying them or saving their version. */
      readonly pending: readonly ChunkHandle[];
      /** Leases that the server wants to extend. */
      readonly extend: readonly ChunkVersion[];
      readonly freeBytes: number;
      /** Whether a write failed for lack of space. If so, the master stops using the server for new data. */
      readonly diskIsFull: boolean;
    }
  | (ReplicaReport & { readonly type: 'version-adopted'; readonly session: Micros; readonly sentAt: Micros })
  | { readonly type: 'lease-held'; readonly session: Micros; readonly handle: ChunkHandle; readonly version: number }
  | (ReplicaReport & { readonly type: 'chunk-cloned'; readonly session: Micros; readonly sentAt: Micros })
  /** The server no longer has a replica of the chunk. */
  | {
      readonly type: 'replica-deleted';
      readonly session: Micros;
      readonly sentAt: Micros;
      readonly handle: ChunkHandle;
    };

/** Master to chunk server. Servers ignore commands from other sessions and from deposed leaders. */
export type ServerOrder = OrderBody & { readonly session: Micros; readonly term: number };

export type OrderBody =
  /**
   * Confirms a registration, whose `sentAt` becomes the session id. `acceptedAt` is when the registration arrived, on
   * the master's clock.
   */
  | { readonly type: 'registered'; readonly acceptedAt: Micros }
  /** The master doesn't know the session, so the server must register again. `acceptedAt` echoes the heartbeat. */
  | { readonly type: 'unknown-session'; readonly acceptedAt: Micros }
  | {
      readonly type: 'heartbeat-reply';
      /** The heartbeat's `sentAt`. Lease extensions start from this time (docs/internals/barkfs.md, Clocks). */
      readonly sentAt: Micros;
      readonly extended: readonly ChunkVersion[];
    }
  /** Tells the server to persist a version and acknowledge it. With `create`, it also creates a missing replica. */
  | {
      readonly type: 'adopt-version';
      readonly handle: ChunkHandle;
      readonly version: number;
      readonly create: boolean;
      /** Where a new replica's initial data comes from, if it has any. The source must be at least at this version. */
      readonly origin?: ChunkOrigin & { readonly version: number };
    }
  /**
   * Makes the server the primary. The lease is measured from when the server adopted the version
   * (docs/internals/barkfs.md, Clocks).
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
      /** One good replica, or several corrupt ones that together have every block. The target may be one of them. */
      readonly sources: readonly NodeId[];
    }
  /** Deletes a replica at this version or lower. The master resends the command until the server confirms it. */
  | {
      readonly type: 'delete-replica';
      readonly handle: ChunkHandle;
      readonly version: number;
      /**
       * When the server reported the replica as corrupt (`sentAt`). Prevents deleting a newer copy that replaced it.
       */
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

/** Run fingerprints hash each type's position in this list, so add new types at the end. */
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
