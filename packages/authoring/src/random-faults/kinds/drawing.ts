/** The input to fault generators, and the functions that they use to pick nodes. */
import type { DateChange, Micros, NodeFeature, NodeId, NodeKind, RandomStream, Target } from '@barksim/sim-core';

/** Everything that a generator needs to draw one fault. */
export interface FaultDrawing {
  /** The fault kind's random stream. */
  readonly random: RandomStream;
  readonly cluster: SwarmCluster;
  readonly at: Micros;
  /** When the fault ends. This is after `at`, and no later than the cluster's `endMicros`. */
  readonly until: Micros;
}

/** The cluster that faults are drawn for. */
export interface SwarmCluster {
  readonly nodeCount: number;
  /** The server nodes, which disk faults can target. */
  readonly servers: readonly NodeId[];
  /** Whether faults on individual nodes only target servers. Default: false. */
  readonly sparesClients?: boolean;
  /** Whether a `disk-full` fault may restart a Linux program. Default: false. */
  readonly allowsKills?: boolean;
  /** Roles that faults may target. A role that is listed twice is targeted twice as often. */
  readonly roles: readonly string[];
  /** All faults end by this time. */
  readonly endMicros: Micros;
  /** Whether leases rely on monotonic clocks. Only wall clocks then stop or jitter. */
  readonly trustsMonotonicClocks: boolean;
  /** The size of the largest `clock-drift` fault, in parts per million. Default: 450,000, and clocks may stop. */
  readonly maxDriftPpm?: number;
  /** The size of the largest `clock-step` fault. Default: 30 seconds. */
  readonly maxStepMicros?: Micros;
  /** A `lost-member` fault removes `count` nodes from one of these groups. Default: no node is lost. */
  readonly losable?: { readonly groups: readonly (readonly NodeId[])[]; readonly count: number } | undefined;
  /** The kind of each node, by id. Default: state machines. */
  readonly nodeKinds?: readonly NodeKind[];
  /** The program versions that a `kill` fault can restart any server with. Default: none. */
  readonly versions?: readonly string[];
  /** Whether every server has a `capacity`, whose service time a `slow-node` fault can scale. Default: false. */
  readonly hasCapacity?: boolean;
  /**
   * The node groups that a `deploy` fault can redeploy, each with the program versions that it can switch to. Default:
   * all servers, as one group.
   */
  readonly deployed?: readonly { readonly nodes: readonly NodeId[]; readonly versions: readonly string[] }[];
  /** The nodes that keep their address in a `deploy`, because a program is configured with it. Default: none. */
  readonly fixedAddresses?: readonly NodeId[];
  /**
   * The connections that an `idle-drop` fault can drop, from `node` to `peers`. `staysIdle` says whether they all sit
   * idle for minutes in a fault-free run. Default: idle connections from the first server to all servers.
   */
  readonly paths?: readonly { readonly node: NodeId; readonly peers: readonly NodeId[]; readonly staysIdle: boolean }[];
  /** The processes that read the date, which `stalls` faults may target. Default: the servers. */
  readonly dateReaders?: readonly NodeId[];
  /**
   * Calendar boundaries, such as midnight. A `start-date` fault starts the run shortly before one of them. Default:
   * none.
   */
  readonly dateChanges?: readonly DateChange[];
}

const ROLE_PPM = 480_000;
const ANOTHER_NODE_PPM = 250_000;

/** Whether the target has this feature. If it's a role or is omitted, checks whether any node does. */
export function hasFeature(
  { nodeKinds = [] }: Pick<SwarmCluster, 'nodeKinds'>,
  feature: NodeFeature,
  target?: Target,
): boolean {
  return nodeKinds.some(
    ({ features }, id) => features.includes(feature) && (typeof target !== 'number' || target === id),
  );
}

/** Picks a role or a node, which can be a client unless `sparesClients` is set. */
export function drawNode({ random, cluster }: FaultDrawing): Target {
  if (cluster.roles.length > 0 && random.chance(ROLE_PPM)) return random.pick(cluster.roles);
  return cluster.sparesClients === true ? random.pick(cluster.servers) : random.int(0, cluster.nodeCount - 1);
}

/** Picks one node, or occasionally several. */
export function drawNodes(drawing: FaultDrawing): Target[] {
  return drawSeveral(drawing, drawNode);
}

export function drawServer({ random, cluster }: FaultDrawing): Target {
  if (cluster.roles.length > 0 && random.chance(ROLE_PPM)) return random.pick(cluster.roles);
  return random.pick(cluster.servers);
}

/** Picks one server, or occasionally several. */
export function drawServers(drawing: FaultDrawing): Target[] {
  return drawSeveral(drawing, drawServer);
}

/** Picks a server by id rather than by role, for faults whose damage remains after the role has moved on. */
export function drawServerId({ random, cluster }: FaultDrawing): NodeId {
  return random.pick(cluster.servers);
}

function drawSeveral(drawing: FaultDrawing, draw: (drawing: FaultDrawing) => Target): Target[] {
  const nodes = [draw(drawing)];
  while (nodes.length < drawing.cluster.nodeCount && drawing.random.chance(ANOTHER_NODE_PPM)) nodes.push(draw(drawing));
  return nodes;
}

/** Picks either all nodes or all servers. */
export function drawEveryNode({ random, cluster }: FaultDrawing): NodeId[] {
  return random.chance(400_000) ? allNodes(cluster) : [...cluster.servers];
}

export function allNodes({ nodeCount }: Pick<SwarmCluster, 'nodeCount'>): NodeId[] {
  return Array.from({ length: nodeCount }, (_, node) => node);
}

/** Returns up to `most` evenly spaced time windows. The first starts at `at`, and none ends after `until`. */
export function repeatWindow(
  { at, until }: FaultDrawing,
  { lengthMicros, gapMicros, most }: { lengthMicros: Micros; gapMicros: Micros; most: number },
): { at: Micros; until: Micros }[] {
  return Array.from({ length: most }, (_, position) => at + position * (lengthMicros + gapMicros))
    .filter((start) => start < until)
    .map((start) => ({ at: start, until: Math.min(start + lengthMicros, until) }));
}
