/** The reports of nodes for the status page. */
import fs from 'node:fs';
import type { Micros, NodeId } from 'barksim';
import type { ChunkServerState, GatewayState, LeadingState, MasterMetadata, MasterState } from 'barksim/barkfs';
import type { NodeOptions, RealNode } from 'barksim/host';
import type { BarkfsCluster, BarkfsNode, Role } from './cluster-folder.ts';

const MAX_LISTED_CHUNKS = 50;
const REPLY_MILLIS = 700;

const FAILED_READS = {
  'barkfs/checksum-failure-caught': 'a replica is corrupt: its checksum does not match. Check this disk',
  'barkfs/corrupt-cell-dropped': 'the record of a replica is corrupt, and the replica was dropped. Check this disk',
  'barkfs/unreadable-data': 'a replica is unreadable. Check this disk',
};

/** The events of the programs that go to the log. */
export const WARNINGS = {
  ...FAILED_READS,
  'barkfs/corrupt-replica-reported': 'a chunk server has a corrupt replica',
  'barkfs/disk-full': 'a write has failed, because the disk is full',
  'raft/retired-without-disk': 'this master has lost its disk. It is retired, and does not count toward a majority',
};

export interface ChunkStatus {
  readonly handle: number;
  readonly path: string;
  readonly version: number;
  readonly replicas: readonly NodeId[];
  readonly missing: number;
  readonly lease: { readonly primary: NodeId; readonly leftMicros: Micros } | null;
  readonly repair: { readonly source: NodeId; readonly target: NodeId } | null;
}

export interface LeaderStatus {
  readonly registered: readonly NodeId[];
  /** `unavailable` chunks have no replica on a registered server. */
  readonly counts: Readonly<
    Record<'files' | 'chunks' | 'underReplicated' | 'unavailable' | 'repairs' | 'leases', number>
  >;
  /** The chunks that need attention, then the newest ones. */
  readonly chunks: readonly ChunkStatus[];
}

export interface NodeStatus {
  readonly term?: number;
  readonly applied?: number;
  readonly leading?: LeaderStatus | undefined;
  /** The master has lost its disk, and ignores all messages. */
  readonly isRetired?: boolean;
  readonly freeBytes?: number;
  /** A write has just failed for lack of space, or the disk has no room for a chunk. */
  readonly isFull?: boolean;
  /** Replicas that are known to be corrupt, and not replaced yet. */
  readonly corrupt?: number;
  /** Reads of corrupt or unreadable data since the boot of the node. */
  readonly failedReads?: number;
  readonly replicas?: number;
  readonly bytes?: number;
  readonly operations?: number;
}

export interface Problem {
  /** `bad`: some operations fail. `warning`: the cluster has less redundancy than it should. */
  readonly severity: 'bad' | 'warning';
  readonly text: string;
}

export interface ClusterStatus {
  /** By node id. */
  readonly nodes: readonly (BarkfsNode & Omit<NodeStatus, 'leading'> & { readonly isUp: boolean })[];
  readonly leader: (LeaderStatus & { readonly name: string }) | null;
  /** Empty if the cluster is healthy. The worst come first. */
  readonly problems: readonly Problem[];
}

/** Returns the function with which a node reports its `NodeStatus`. */
export function statusOfNode(role: Role, directory: string): NonNullable<NodeOptions['status']> {
  return (state, now, warned): NodeStatus => {
    if (role === 'gateway') return { operations: (state as GatewayState).recorded.size };
    const { bavail, bsize } = fs.statfsSync(directory);
    const freeBytes = bavail * bsize;
    if (role === 'master') return { ...masterStatus(state, now), freeBytes };
    const failedReads = Object.keys(FAILED_READS).reduce((sum, name) => sum + (warned.get(name) ?? 0), 0);
    return { ...chunkServerStatus(state, now, freeBytes), failedReads };
  };
}

function masterStatus({ currentTerm, lastApplied, isRetired, leading, machine }: MasterState, now: Micros): NodeStatus {
  return {
    term: currentTerm,
    applied: lastApplied,
    isRetired,
    leading: leading === null ? undefined : leaderStatus(leading, machine, now),
  };
}

function chunkServerStatus(state: ChunkServerState, now: Micros, freeBytes: number): NodeStatus {
  const replicas = [...state.replicas.values()];
  return {
    replicas: replicas.length,
    bytes: replicas.reduce((sum, { length }) => sum + length, 0),
    corrupt: replicas.filter(({ corrupt }) => corrupt).length,
    freeBytes,
    isFull: state.fullUntil > now || freeBytes < state.options.chunkBytes,
  };
}

function leaderStatus(leading: LeadingState, metadata: MasterMetadata, now: Micros): LeaderStatus {
  const paths = new Map<number, string>();
  for (const [path, entry] of metadata.namespace) {
    if (entry.kind === 'file') for (const handle of metadata.files.get(entry.fileId)!.chunks) paths.set(handle, path);
  }
  const chunks: ChunkStatus[] = [];
  for (const { handle, replicas, missing, lease, clone } of leading.coordination.values()) {
    const version = metadata.chunks.get(handle)?.version ?? 0;
    if (version === 0) continue;
    const isLeased = lease !== null && lease.confirmed && lease.version === version && lease.expiresAt > now;
    chunks.push({
      handle,
      path: paths.get(handle) ?? '',
      version,
      replicas: replicas
        .filter((replica) => replica.version >= version && !replica.corrupt)
        .map(({ server }) => server),
      missing,
      lease: isLeased ? { primary: lease.primary, leftMicros: lease.expiresAt - now } : null,
      repair: clone && { source: clone.source, target: clone.target },
    });
  }
  const urgency = ({ repair, replicas, missing, lease }: ChunkStatus): number =>
    [true, lease !== null, missing > 0, repair !== null, replicas.length === 0].lastIndexOf(true);
  chunks.sort((left, right) => urgency(right) - urgency(left) || right.handle - left.handle);
  return {
    registered: [...leading.servers.keys()],
    counts: {
      files: metadata.files.size - metadata.deletedFiles.size,
      chunks: chunks.length,
      underReplicated: chunks.filter(({ missing }) => missing > 0).length,
      unavailable: chunks.filter(({ replicas }) => replicas.length === 0).length,
      repairs: chunks.filter(({ repair }) => repair !== null).length,
      leases: chunks.filter(({ lease }) => lease !== null).length,
    },
    chunks: chunks.slice(0, MAX_LISTED_CHUNKS),
  };
}

/** Asks all nodes. */
export async function clusterStatus(asker: RealNode, cluster: BarkfsCluster): Promise<ClusterStatus> {
  const replies = await Promise.all(cluster.nodes.map((_, id) => asker.statusOf(id, REPLY_MILLIS)));
  let leader: ClusterStatus['leader'] = null;
  let leaderTerm = 0;
  const nodes = cluster.nodes.map((node, id) => {
    const { leading, ...status }: NodeStatus = replies[id] ?? {};
    if (leading !== undefined && status.term! > leaderTerm) {
      leader = { name: node.name, ...leading };
      leaderTerm = status.term!;
    }
    return { ...node, ...status, isUp: replies[id] !== undefined };
  });
  return { nodes, leader, problems: problemsOf({ nodes, leader }) };
}

export function problemsOf({ nodes, leader }: Omit<ClusterStatus, 'problems'>): Problem[] {
  const problems: Problem[] = [];
  const add = (applies: boolean | undefined, severity: Problem['severity'], text: string): void => {
    if (applies === true) problems.push({ severity, text });
  };
  const { unavailable = 0, underReplicated = 0 } = leader?.counts ?? {};
  add(leader === null, 'bad', 'No master leads. A majority of the masters must run, and have their disks.');
  add(unavailable > 0, 'bad', 'Some chunks have no good replica on a reachable server.');
  for (const [id, { name, role, isUp, isRetired, isFull, corrupt = 0, failedReads = 0 }] of nodes.entries()) {
    const isUnknown = role === 'chunkserver' && leader?.registered.includes(id) === false;
    add(!isUp, 'warning', `${name} is down.`);
    add(isUp && isUnknown, 'warning', `${name} is not registered with the leader.`);
    add(isRetired, 'warning', `${name} has lost its disk, and is retired.`);
    add(isFull, 'warning', `The disk of ${name} is full.`);
    add(corrupt + failedReads > 0, 'warning', `${name} has found corrupt data since its start.`);
  }
  add(underReplicated > 0, 'warning', 'Some chunks miss replicas.');
  return problems;
}

/** Whether all nodes run, and the leader knows all chunk servers, except for the nodes that are named. */
export function isComplete({ nodes, leader }: ClusterStatus, except: readonly string[] = []): boolean {
  return nodes.every(
    ({ name, isUp, role }, id) =>
      except.includes(name) || (isUp && (role !== 'chunkserver' || leader?.registered.includes(id) === true)),
  );
}
