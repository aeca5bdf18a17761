/** The input of a generator, and the ways in which generators pick nodes. */
import type { DateChange, Micros, NodeFeature, NodeId, NodeKind, RandomStream, Target } from '@barksim/sim-core';

/** The request to draw one fault of a kind. */
export interface FaultDrawing {
  /** The random stream of the fault kind. */
  readonly random: RandomStream;
  readonly cluster: SwarmCluster;
  readonly at: Micros;
  /** Later than `at`, and at most the cluster's `endMicros`. */
  readonly until: Micros;
}

/** The cluster that faults are drawn for. */
export interface SwarmCluster {
  readonly nodeCount: number;
  /** Nodes whose disks matter. */
  readonly servers: readonly NodeId[];
  /** Whether single nodes are drawn from the servers only. Default: no. */
  readonly sparesClients?: boolean;
  /** Roles that faults may target. A role that is listed twice is targeted twice as often. */
  readonly roles: readonly string[];
  /** All faults end by this time. */
  readonly endMicros: Micros;
  /** Whether leases rely on monotonic clocks. `clock-freeze` and `clock-jitter` then affect wall clocks only. */
  readonly trustsMonotonicClocks: boolean;
  /** The kind of each node, by id. Default: state machines. */
  readonly nodeKinds?: readonly NodeKind[];
  /** Program versions for `restart-as`. Required if that kind is drawn. */
  readonly versions?: readonly string[];
  /** The groups that `deploy` replaces, with their other versions. Default: the servers, as one group. */
  readonly deployed?: readonly { readonly nodes: readonly NodeId[]; readonly versions: readonly string[] }[];
  /**
   * The nodes that open connections, for `idle-drop`. `staysIdle`: whether all those to these peers stay idle for
   * minutes without faults. Default: those of the first server do.
   */
  readonly paths?: readonly { readonly node: NodeId; readonly peers: readonly NodeId[]; readonly staysIdle: boolean }[];
  /** The nodes that get a `clock-correction`. Default: the servers. */
  readonly dateReaders?: readonly NodeId[];
  /** The moments shortly before which `start-date` lets a run start. Default: none. */
  readonly dateChanges?: readonly DateChange[];
}

const ROLE_PPM = 480_000;
const ANOTHER_NODE_PPM = 250_000;

/** Whether a target can be a node with this feature. A role can be any node, which is also the default. */
export function hasFeature(
  { nodeKinds = [] }: Pick<SwarmCluster, 'nodeKinds'>,
  feature: NodeFeature,
  target?: Target,
): boolean {
  return nodeKinds.some(
    ({ features }, id) => features.includes(feature) && (typeof target !== 'number' || target === id),
  );
}

/** Any node, including clients, or a role. */
export function drawNode({ random, cluster }: FaultDrawing): Target {
  if (cluster.roles.length > 0 && random.chance(ROLE_PPM)) return random.pick(cluster.roles);
  return cluster.sparesClients === true ? random.pick(cluster.servers) : random.int(0, cluster.nodeCount - 1);
}

/** Usually one node, sometimes several. */
export function drawNodes(drawing: FaultDrawing): Target[] {
  return drawSeveral(drawing, drawNode);
}

export function drawServer({ random, cluster }: FaultDrawing): Target {
  if (cluster.roles.length > 0 && random.chance(ROLE_PPM)) return random.pick(cluster.roles);
  return random.pick(cluster.servers);
}

/** Usually one server, sometimes several. */
export function drawServers(drawing: FaultDrawing): Target[] {
  return drawSeveral(drawing, drawServer);
}

/** A server by id, never by role. For faults whose damage outlasts the role. */
export function drawServerId({ random, cluster }: FaultDrawing): NodeId {
  return random.pick(cluster.servers);
}

function drawSeveral(drawing: FaultDrawing, draw: (drawing: FaultDrawing) => Target): Target[] {
  const nodes = [draw(drawing)];
  while (nodes.length < drawing.cluster.nodeCount && drawing.random.chance(ANOTHER_NODE_PPM)) nodes.push(draw(drawing));
  return nodes;
}

/** All nodes, or all servers. */
export function drawEveryNode({ random, cluster }: FaultDrawing): NodeId[] {
  if (!random.chance(400_000)) return [...cluster.servers];
  return Array.from({ length: cluster.nodeCount }, (_, node) => node);
}
