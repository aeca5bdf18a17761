/** Options of a BarkFS cluster. All nodes get the same options. */
import { MILLISECOND, SECOND, type Micros, type NodeId } from '@barksim/authoring';
import { isInside } from './metadata/path.ts';

export interface BarkfsOptions {
  readonly masters: readonly NodeId[];
  /** Notes number chunk servers by their position here, starting at 1. */
  readonly chunkServers: readonly NodeId[];
  /** The rack of each chunk server, in the same order. Servers without an entry are in rack 0. */
  readonly racks: readonly number[];
  /** `paper`: reads can be stale, as in GFS. `strict`: reads are linearizable (docs/internals/barkfs.md, Strict reads). */
  readonly consistency: 'paper' | 'strict';
  /** Exceptions for the files below a directory (GFS §4.4). The first matching policy applies. */
  readonly policies: readonly DirectoryPolicy[];
  /** Chunks are small, so that files have many. GFS uses 64 MB. */
  readonly chunkBytes: number;
  /** Maximum size of an appended record: a quarter of a chunk (GFS §3.3). */
  readonly appendMaxBytes: number;
  /** Size of the blocks that have a checksum (GFS §5.2). */
  readonly checksumBlockBytes: number;
  /** Intended number of replicas per chunk. */
  readonly replicationGoal: number;
  /**
   * Minimum number of replicas for a lease, if the replication goal is not lower. Every acknowledged mutation is on
   * this many disks.
   */
  readonly minReplicas: number;
  /** Duration of a lease, before the clock margin is added or subtracted. */
  readonly leaseMicros: Micros;
  /** Maximum clock drift. Leases are unsafe if a clock drifts more (docs/internals/barkfs.md, Clocks). */
  readonly maxDriftPpm: number;
  readonly heartbeatMicros: Micros;
  /** The master removes a chunk server that it has not heard from for this long. */
  readonly serverTimeoutMicros: Micros;
  /** Without a reply for this long, a chunk server tries the next master. */
  readonly masterTimeoutMicros: Micros;
  /** A chunk server verifies `scrubBytes` of its replicas in the background per `scrubMicros` (GFS §5.2). */
  readonly scrubMicros: Micros;
  /** A multiple of `checksumBlockBytes`, like `copyBytes`. */
  readonly scrubBytes: number;
  /** Size of the pieces in which chunk servers copy replicas. */
  readonly copyBytes: number;
  /** Maximum bandwidth of one clone (GFS §4.3). */
  readonly cloneBytesPerSecond: number;
  /** Clients push larger data along a chain of replicas, in pieces of this size. Smaller data is part of the request. */
  readonly pushBytes: number;
  /** Maximum size of the pushed data that a chunk server keeps. The oldest data is dropped first. */
  readonly pushBufferBytes: number;
  /** A chunk server shortens its log once it has this many records. */
  readonly checkpointRecords: number;
  /** It also does so this long after the last time. Records contain data, even of files that are deleted by now. */
  readonly checkpointMicros: Micros;
  /** How long a primary waits for its secondaries before it reports an error. */
  readonly mutationTimeoutMicros: Micros;
  /** How long the master waits for replicas to adopt a version before it continues without them. */
  readonly roundTimeoutMicros: Micros;
  /** How long the master waits for a clone, in addition to the time that its bandwidth requires. */
  readonly cloneTimeoutMicros: Micros;
  /** Maximum number of clones in progress. */
  readonly maxClones: number;
  /** Maximum number of clones in progress that have the same server as source or target. */
  readonly maxClonesPerServer: number;
  /** How often the master looks for replicas to move (docs/internals/barkfs.md, Moves). */
  readonly rebalanceMicros: Micros;
  /** A replica moves to a server that has at least this many fewer replicas. At least 2. */
  readonly rebalanceDifference: number;
  /** How long a deleted file can be restored. GFS keeps it for three days. */
  readonly deletedFileRetentionMicros: Micros;
  /** Maximum number of mutations that a chunk server has in progress as primary. It refuses others for a moment. */
  readonly maxMutationsInProgress: number;
  /** Maximum number of client sessions. Another one closes the least recently used one. */
  readonly maxSessions: number;
  /** How long clients use a cached location. */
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
  /** Applies to the chunks that are created there. */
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
 * Returns the options that all nodes of a file system share: the defaults, with `changes`.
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
 * Margin that the master adds to a lease and that the primary subtracts from it. The lease then expires at the primary
 * first, if all clocks stay within the drift bound.
 */
export function clockMarginMicros(options: BarkfsOptions): Micros {
  return Math.ceil((2 * options.leaseMicros * options.maxDriftPpm) / 1_000_000);
}

/** Returns the minimum time in which a clone copies this many bytes. */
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
