/** Collects each node's status for the status page and `barkfs status`. */
import fs from 'node:fs';
import type { Micros, NodeId } from 'barksim';
import {
  describeReplicas,
  type ChunkServerState,
  type GatewayState,
  type LeadingState,
  type MasterMetadata,
  type MasterState,
  type ReplicaSummary,
} from 'barkfs/nodes';
import type { NodeEvent, NodeOptions, RealNode } from 'barksim/host';
import { revisionOf, type BarkfsCluster, type BarkfsNode, type Role } from './cluster-folder.ts';

const MAX_LISTED_CHUNKS = 50;
const MAX_LISTED_EVENTS = 12;
const REPLY_MILLIS = 700;

const FAILED_READS = {
  'barkfs/checksum-failure-caught': 'a replica is corrupt: a block failed its checksum. Check this disk',
  'barkfs/corrupt-cell-dropped': 'a replica was dropped because its metadata is corrupt. Check this disk',
  'barkfs/unreadable-data': 'a replica is unreadable. Check this disk',
};

/** Log messages for the node events that count as warnings, keyed by event name. */
export const WARNINGS = {
  ...FAILED_READS,
  'barkfs/corrupt-replica-reported': 'a chunk server has a corrupt replica',
  'barkfs/server-declared-dead': 'a chunk server stopped responding and was declared dead',
  'barkfs/disk-full': 'a write failed because the disk is full',
  'raft/retired-without-disk': 'this master lost its disk, so it is retired and no longer counts toward a majority',
};

/** Log messages for purely informational node events, keyed by event name. */
export const NOTICES = {
  'raft/service-led': 'this master became the leader',
  'barkfs/master-replaced': 'a master was replaced',
  'barkfs/re-replicated': 'a replica was copied to another server',
};

export interface ChunkStatus extends ReplicaSummary {
  readonly handle: number;
  readonly path: string;
  readonly version: number;
  readonly missing: number;
  readonly lease: { readonly primary: NodeId; readonly leftMicros: Micros } | null;
  readonly repair: { readonly sources: readonly NodeId[]; readonly target: NodeId } | null;
}

export interface LeaderStatus {
  readonly registered: readonly NodeId[];
  readonly voters: readonly NodeId[];
  readonly draining: readonly NodeId[];
  /** The number of orphaned chunks (chunks that no file uses) kept after a restore. Null if orphans aren't kept. */
  readonly orphans: number | null;
  readonly counts: Readonly<
    Record<'files' | 'chunks' | 'underReplicated' | 'unavailable' | 'repairs' | 'leases', number>
  >;
  /** Up to `MAX_LISTED_CHUNKS` chunks: unhealthy ones first, then leased ones, then the newest. */
  readonly chunks: readonly ChunkStatus[];
}

export interface NodeStatus {
  /** The revision of the node's `cluster.json`. */
  readonly revision?: number;
  readonly events?: readonly NodeEvent[];
  readonly term?: number;
  readonly applied?: number;
  readonly leading?: LeaderStatus | undefined;
  /** Whether this is a master that lost its disk and now ignores all messages. */
  readonly isRetired?: boolean;
  readonly freeBytes?: number;
  readonly totalBytes?: number;
  /** Whether a recent write ran out of space, or the disk has no room for another chunk. */
  readonly isFull?: boolean;
  /** The number of replicas that are known to be corrupt and haven't been replaced yet. */
  readonly corrupt?: number;
  /** The number of reads that hit corrupt or unreadable data since the node started. */
  readonly failedReads?: number;
  readonly replicas?: number;
  readonly bytes?: number;
  readonly operations?: number;
}

export interface Problem {
  /** `bad` means that some operations fail, and `warning` that the cluster has less redundancy than it should. */
  readonly severity: 'bad' | 'warning';
  readonly text: string;
}

export interface ClusterStatus {
  readonly id: string;
  /** All nodes, including removed ones, indexed by node ID. */
  readonly nodes: readonly (BarkfsNode & Omit<NodeStatus, 'leading' | 'events'> & { readonly isUp: boolean })[];
  readonly leader: (LeaderStatus & { readonly name: string }) | null;
  /** Current problems, worst first. Empty if the cluster is healthy. */
  readonly problems: readonly Problem[];
  /** Each node's latest event of each kind, newest first. Events don't survive a node restart. */
  readonly events: readonly (NodeEvent & { readonly node: string })[];
}

/** Returns the `status` callback that reports a node's `NodeStatus`. */
export function statusOfNode(role: Role, directory: string, revision: number): NonNullable<NodeOptions['status']> {
  return (state, now, events): NodeStatus => {
    const ofAll = { revision, events: [...events.values()] };
    if (role === 'gateway') return { ...ofAll, operations: (state as GatewayState).recorded.size };
    const { bavail, blocks, bsize } = fs.statfsSync(directory);
    const space = { freeBytes: bavail * bsize, totalBytes: blocks * bsize };
    if (role === 'master') return { ...ofAll, ...space, ...masterStatus(state, now) };
    const failedReads = Object.keys(FAILED_READS).reduce((sum, name) => sum + (events.get(name)?.count ?? 0), 0);
    return { ...ofAll, ...space, ...chunkServerStatus(state, now, space.freeBytes), failedReads };
  };
}

function masterStatus(state: MasterState, now: Micros): NodeStatus {
  const { currentTerm, lastApplied, isRetired, leading, machine, configuration } = state;
  const voters = [...new Set([...configuration.voters, ...configuration.outgoing])];
  return {
    term: currentTerm,
    applied: lastApplied,
    isRetired,
    leading: leading === null ? undefined : { ...leaderStatus(leading, machine, now), voters },
  };
}

function chunkServerStatus(state: ChunkServerState, now: Micros, freeBytes: number): NodeStatus {
  const replicas = [...state.replicas.values()];
  return {
    replicas: replicas.length,
    bytes: replicas.reduce((sum, { length }) => sum + length, 0),
    corrupt: replicas.filter(({ corruptBlocks }) => corruptBlocks.length > 0).length,
    isFull: state.fullUntil > now || freeBytes < state.options.chunkBytes,
  };
}

function leaderStatus(leading: LeadingState, metadata: MasterMetadata, now: Micros): Omit<LeaderStatus, 'voters'> {
  const paths = new Map<number, string>();
  for (const [path, entry] of metadata.namespace) {
    if (entry.kind === 'file') for (const handle of metadata.files.get(entry.fileId)!.chunks) paths.set(handle, path);
  }
  const chunks: ChunkStatus[] = [];
  for (const { handle, missing, lease, clone } of leading.coordination.values()) {
    const version = metadata.chunks.get(handle)?.version ?? 0;
    if (version === 0) continue;
    const isLeased = lease !== null && lease.confirmed && lease.version === version && lease.expiresAt > now;
    chunks.push({
      handle,
      path: paths.get(handle) ?? '',
      version,
      ...describeReplicas(leading, metadata, handle),
      missing,
      lease: isLeased ? { primary: lease.primary, leftMicros: lease.expiresAt - now } : null,
      repair: clone && { sources: clone.sources, target: clone.target },
    });
  }
  const urgency = ({ repair, isUnavailable, missing, lease }: ChunkStatus): number =>
    [true, lease !== null, missing > 0, repair !== null, isUnavailable].lastIndexOf(true);
  chunks.sort((left, right) => urgency(right) - urgency(left) || right.handle - left.handle);
  return {
    registered: [...leading.servers.keys()],
    draining: [...metadata.draining],
    orphans: metadata.keepsOrphans
      ? [...leading.surplus].filter((handle) => !metadata.chunks.has(handle)).length
      : null,
    counts: {
      files: metadata.files.size - metadata.deletedFiles.size,
      chunks: chunks.length,
      underReplicated: chunks.filter(({ missing }) => missing > 0).length,
      unavailable: chunks.filter(({ isUnavailable }) => isUnavailable).length,
      repairs: chunks.filter(({ repair }) => repair !== null).length,
      leases: chunks.filter(({ lease }) => lease !== null).length,
    },
    chunks: chunks.slice(0, MAX_LISTED_CHUNKS),
  };
}

/** Asks every node for its status and combines the replies. */
export async function clusterStatus(asker: RealNode): Promise<ClusterStatus> {
  const cluster = asker.cluster as BarkfsCluster;
  const replies = await Promise.all(
    cluster.nodes.map(async ({ isRemoved }, id) => (isRemoved === true ? undefined : asker.statusOf(id, REPLY_MILLIS))),
  );
  const allEvents: ClusterStatus['events'][number][] = [];
  let leader: ClusterStatus['leader'] = null;
  let leaderTerm = 0;
  const nodes = cluster.nodes.map((node, id) => {
    const { leading, events = [], ...status }: NodeStatus = replies[id] ?? {};
    allEvents.push(...events.map((event) => ({ node: node.name, ...event })));
    if (leading !== undefined && status.term! > leaderTerm) {
      leader = { name: node.name, ...leading };
      leaderTerm = status.term!;
    }
    return { ...node, ...status, isUp: replies[id] !== undefined };
  });
  const events = allEvents.sort((left, right) => right.atMillis - left.atMillis).slice(0, MAX_LISTED_EVENTS);
  return { id: cluster.id, nodes, leader, problems: problemsOf({ nodes, leader }), events };
}

export function problemsOf({ nodes, leader }: Pick<ClusterStatus, 'nodes' | 'leader'>): Problem[] {
  const problems: Problem[] = [];
  const add = (applies: boolean | undefined, severity: Problem['severity'], text: string): void => {
    if (applies === true) problems.push({ severity, text });
  };
  const { unavailable = 0, underReplicated = 0 } = leader?.counts ?? {};
  const outdated = outdatedNodes({ nodes });
  add(leader === null, 'bad', 'There is no leader. A majority of the masters must be running with intact disks.');
  add(unavailable > 0, 'bad', 'Some chunks have blocks with no intact copy on any reachable server.');
  for (const [id, node] of nodes.entries()) {
    const { name, role, isRemoved, isUp, isRetired, isFull, corrupt = 0, failedReads = 0 } = node;
    if (isRemoved === true) continue;
    const isUnknown = role === 'chunkserver' && leader?.registered.includes(id) === false;
    add(!isUp, 'warning', `${name} is down.`);
    add(isUp && isUnknown, 'warning', `${name} is not registered with the leader.`);
    add(
      role === 'master' && leader?.voters.includes(id) === false,
      'warning',
      `${name} cannot vote until it replaces an existing master.`,
    );
    add(outdated.includes(name), 'warning', `${name} has an outdated cluster.json.`);
    add(isRetired, 'warning', `${name} lost its disk and is retired.`);
    add(isFull, 'warning', `${name}'s disk is full or nearly full.`);
    add(corrupt + failedReads > 0, 'warning', `${name} has found corrupt data since it started.`);
  }
  add(underReplicated > 0, 'warning', 'Some chunks are under-replicated.');
  add(
    typeof leader?.orphans === 'number',
    'warning',
    'After a restore, chunks that no file uses are kept until you run `barkfs purge --orphans`.',
  );
  return problems;
}

/** Returns the running nodes whose `cluster.json` is older than another node's, or older than revision `latest`. */
export function outdatedNodes({ nodes }: Pick<ClusterStatus, 'nodes'>, latest = revisionOf({ nodes })): string[] {
  const newest = Math.max(latest, ...nodes.map(({ revision = 0 }) => revision));
  return nodes.filter(({ revision = newest }) => revision < newest).map(({ name }) => name);
}

/** Whether all nodes are up and all chunk servers are registered with the leader, ignoring the nodes in `except`. */
export function isComplete({ nodes, leader }: ClusterStatus, except: readonly string[] = []): boolean {
  return nodes.every(
    ({ name, isUp, role, isRemoved }, id) =>
      isRemoved === true ||
      except.includes(name) ||
      (isUp && (role !== 'chunkserver' || leader?.registered.includes(id) === true)),
  );
}
