/** Options for a BarkFS cluster. All nodes use the same options. */
import { MILLISECOND, SECOND, type Micros, type NodeId } from '@barksim/authoring';
import { isInside } from './metadata/path.ts';

export interface BarkfsOptions {
  readonly masters: readonly NodeId[];
  /** The node ids of the chunk servers. */
  readonly chunkServers: readonly NodeId[];
  /** The rack of each chunk server, in the same order. Servers without an entry are in rack 0. */
  readonly racks: readonly number[];
  /** `paper` allows stale reads, as in GFS. `strict` is linearizable (docs/internals/barkfs.md, Strict reads). */
  readonly consistency: 'paper' | 'strict';
  /** Per-directory overrides (GFS §4.4). The first matching policy applies. */
  readonly policies: readonly DirectoryPolicy[];
  /** The chunk size. GFS uses 64 MB, but the default here is small so that files span many chunks. */
  readonly chunkBytes: number;
  /** Maximum size of an appended record. GFS allows a quarter of a chunk (§3.3). */
  readonly appendMaxBytes: number;
  /** Number of bytes that each checksum covers (GFS §5.2). */
  readonly checksumBlockBytes: number;
  /** Target number of replicas per chunk. */
  readonly replicationGoal: number;
  /**
   * Minimum number of replicas required for a lease, capped at the replication goal. Every acknowledged mutation is
   * stored on at least this many disks.
   */
  readonly minReplicas: number;
  /** The lease duration, before the safety margin for clock drift is applied. */
  readonly leaseMicros: Micros;
  /** Maximum clock drift. Leases are unsafe if a clock drifts more (docs/internals/barkfs.md, Clocks). */
  readonly maxDriftPpm: number;
  readonly heartbeatMicros: Micros;
  /** The master removes a chunk server that it has not heard from for this long. */
  readonly serverTimeoutMicros: Micros;
  /** How long a chunk server waits for a reply before it tries the next master. */
  readonly masterTimeoutMicros: Micros;
  /** How often a chunk server verifies part of its data in the background (GFS §5.2). */
  readonly scrubMicros: Micros;
  /** Number of bytes to verify each time. Like `copyBytes`, it must be a multiple of `checksumBlockBytes`. */
  readonly scrubBytes: number;
  /** Number of bytes per message when a chunk server copies a replica. */
  readonly copyBytes: number;
  /** Maximum bandwidth of one clone (GFS §4.3). */
  readonly cloneBytesPerSecond: number;
  /** Maximum payload to send inline. Larger ones are pushed along a chain of replicas, in pieces of this size. */
  readonly pushBytes: number;
  /** Maximum number of bytes that a chunk server buffers ahead of write requests. The oldest are dropped first. */
  readonly pushBufferBytes: number;
  /** A chunk server compacts its log once the log exceeds this many records. */
  readonly checkpointRecords: number;
  /** How often a chunk server compacts its log regardless of length, to free the data of deleted files. */
  readonly checkpointMicros: Micros;
  /** How long a primary waits for its secondaries before it reports an error. */
  readonly mutationTimeoutMicros: Micros;
  /** How long the master waits for replicas to adopt a version before it continues without them. */
  readonly roundTimeoutMicros: Micros;
  /** How long the master waits for a clone, on top of the transfer time at `cloneBytesPerSecond`. */
  readonly cloneTimeoutMicros: Micros;
  /** Maximum number of clones in progress. */
  readonly maxClones: number;
  /** Maximum number of concurrent clones per server, whether as source or target. */
  readonly maxClonesPerServer: number;
  /** How often the master looks for replicas to move (docs/internals/barkfs.md, Moves). */
  readonly rebalanceMicros: Micros;
  /** How much two servers' replica counts must differ before they are rebalanced. Must be at least 2. */
  readonly rebalanceDifference: number;
  /** How long a deleted file can be restored. GFS keeps it for three days. */
  readonly deletedFileRetentionMicros: Micros;
  /** Maximum number of concurrent mutations on a primary. Beyond that, clients are told to retry later. */
  readonly maxMutationsInProgress: number;
  /** Maximum number of client sessions. At the limit, opening a session closes the least recently used one. */
  readonly maxSessions: number;
  /** How long a client may use a cached chunk location before it asks the master again. */
  readonly cacheTimeoutMicros: Micros;
  /** How long clients wait for one reply. */
  readonly requestTimeoutMicros: Micros;
  /** How long clients retry an operation. */
  readonly operationTimeoutMicros: Micros;
}

/** Tells a chunk server or a gateway on a real host that nodes were added or removed. */
export interface TopologyChange {
  readonly type: 'topology-changed';
  readonly topology: Pick<BarkfsOptions, 'masters' | 'chunkServers' | 'racks'>;
}

export interface DirectoryPolicy {
  readonly directory: string;
  /** The replication goal for chunks created under this directory. */
  readonly replicationGoal?: number;
  readonly deletedFileRetentionMicros?: Micros;
}

const DEFAULTS: Omit<BarkfsOptions, 'masters' | 'chunkServers'> = {
  racks: [],
  consistency: 'paper',
  policies: [],
  chunkBytes: 1024,
  appendMaxBytes: 256,
  checksumBlockBytes: 64,
  replicationGoal: 3,
  minReplicas: 2,
  leaseMicros: 2 * SECOND,
  maxDriftPpm: 20_000,
  heartbeatMicros: 100 * MILLISECOND,
  serverTimeoutMicros: 1 * SECOND,
  masterTimeoutMicros: 300 * MILLISECOND,
  scrubMicros: 500 * MILLISECOND,
  scrubBytes: 1024,
  copyBytes: 512,
  cloneBytesPerSecond: 64 * 1024 * 1024,
  pushBytes: 256 * 1024,
  pushBufferBytes: 64 * 1024 * 1024,
  checkpointRecords: 64,
  checkpointMicros: 30 * SECOND,
  mutationTimeoutMicros: 300 * MILLISECOND,
  roundTimeoutMicros: 400 * MILLISECOND,
  cloneTimeoutMicros: 1 * SECOND,
  maxClones: 2,
  maxClonesPerServer: 2,
  rebalanceMicros: 1 * SECOND,
  rebalanceDifference: 4,
  deletedFileRetentionMicros: 2 * SECOND,
  maxMutationsInProgress: 64,
  maxSessions: 1_000,
  cacheTimeoutMicros: 1 * SECOND,
  requestTimeoutMicros: 400 * MILLISECOND,
  operationTimeoutMicros: 6 * SECOND,
};

/**
 * Returns the options shared by all nodes in a cluster. Use `changes` to override the defaults.
 *
 * @example
 * import { makeBarkfsOptions } from 'barkfs/nodes';
 *
 * const options = makeBarkfsOptions({ masters: [0, 1, 2], chunkServers: [3, 4, 5, 6] });
 */
export function makeBarkfsOptions(
  topology: Pick<BarkfsOptions, 'masters' | 'chunkServers'>,
  changes: Partial<BarkfsOptions> = {},
): BarkfsOptions {
  return { ...DEFAULTS, ...topology, ...changes };
}

/**
 * Returns the safety margin that the master adds to a lease and the primary subtracts from it. As long as clocks stay
 * within the drift bound, this guarantees that the lease expires on the primary first.
 */
export function clockMarginMicros(options: BarkfsOptions): Micros {
  return Math.ceil((2 * options.leaseMicros * options.maxDriftPpm) / 1_000_000);
}

/** Returns how long it takes to clone this many bytes at the bandwidth limit. */
export function cloneMicros(options: BarkfsOptions, bytes: number): Micros {
  return Math.ceil((bytes * SECOND) / options.cloneBytesPerSecond);
}

export function policyOf(options: BarkfsOptions, path: string): Required<Omit<DirectoryPolicy, 'directory'>> {
  const policy = options.policies.find(({ directory }) => isInside(path, directory));
  return {
    replicationGoal: policy?.replicationGoal ?? options.replicationGoal,
    deletedFileRetentionMicros: policy?.deletedFileRetentionMicros ?? options.deletedFileRetentionMicros,
  };
}

export function rackOf(options: BarkfsOptions, server: NodeId): number {
  return options.racks[options.chunkServers.indexOf(server)] ?? 0;
}
