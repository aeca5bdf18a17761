/** The reports of nodes for the status page. */
import type { Micros, NodeId } from 'barksim';
import type { ChunkServerState, GatewayState, LeadingState, MasterMetadata, MasterState } from 'barksim/barkfs';
import type { RealNode } from 'barksim/host';
import type { BarkfsCluster, BarkfsNode } from './cluster-folder.ts';

const MAX_LISTED_CHUNKS = 50;
const REPLY_MILLIS = 700;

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
  readonly replicas?: number;
  readonly bytes?: number;
  readonly operations?: number;
}

export interface ClusterStatus {
  /** By node id. */
  readonly nodes: readonly (BarkfsNode & Omit<NodeStatus, 'leading'> & { readonly isUp: boolean })[];
  readonly leader: (LeaderStatus & { readonly name: string }) | null;
}

export const STATUS_OF_ROLE = {
  master: ({ currentTerm, lastApplied, leading, machine }: MasterState, now: Micros): NodeStatus => ({
    term: currentTerm,
    applied: lastApplied,
    leading: leading === null ? undefined : leaderStatus(leading, machine, now),
  }),
  chunkserver: ({ replicas }: ChunkServerState): NodeStatus => ({
    replicas: replicas.size,
    bytes: [...replicas.values()].reduce((sum, { length }) => sum + length, 0),
  }),
  gateway: ({ recorded }: GatewayState): NodeStatus => ({ operations: recorded.size }),
};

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
  return { nodes, leader };
}

/** Whether all nodes run, and the leader knows all chunk servers. */
export function isComplete({ nodes, leader }: ClusterStatus): boolean {
  return nodes.every(
    ({ isUp, role }, id) => isUp && (role !== 'chunkserver' || leader?.registered.includes(id) === true),
  );
}
