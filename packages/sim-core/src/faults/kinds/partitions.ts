/**
 * Faults that separate pairs of nodes. Every partition drops or blocks their messages.
 *
 * By default, a partition heals at once. With `healSpreadMicros`, the separated pairs heal one after the other, in a
 * random order. In a large cluster, many pairs heal in each step.
 */
import type { LinkEnds } from '../../engine/faults/fault-effect.ts';
import type { World } from '../../engine/world.ts';
import type { Link } from '../../network/link.ts';
import type { RandomStream } from '../../random/stream.ts';
import type { FaultField, FaultWindow, Target } from '../../values/fault-data.ts';
import type { NodeId } from '../../values/ids.ts';
import { isAmong, positionIn } from '../../values/target-lists.ts';
import type { Micros } from '../../values/time.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { flag, optional } from '../fault-fields.ts';

export interface PartitionWindow extends FaultWindow {
  /** Blocks messages and delivers them after the partition, instead of dropping them. Default: false. */
  readonly hold?: boolean;
  /** Heals the pairs of nodes one after the other, within this time after `until`. Default: 0, all at once. */
  readonly healSpreadMicros?: Micros;
}

const PARTITION_FIELDS: readonly FaultField[] = [
  flag('hold', 'messages are delivered after the partition instead of dropped'),
  {
    name: 'healSpreadMicros',
    type: 'micros',
    default: 0,
    description: 'time after the end in which the pairs of nodes heal one after the other',
    details: '0: all at once',
  },
];

/** Whether messages from one node to another are cut off. All targets of the fault are resolved. */
type Separates<F> = (fault: F, from: NodeId, to: NodeId) => boolean;

type Groups = readonly (readonly Target[])[];

interface AnyPartition extends PartitionWindow {
  readonly kind: string;
}

/** A kind of partition only decides which pairs of nodes are separated. */
interface PartitionKind<F> extends Pick<FaultDefinition<F>, 'kind' | 'summary' | 'source' | 'fields' | 'roles'> {
  readonly separates: Separates<F>;
}

function definePartition<F extends AnyPartition>({ separates, fields, ...rest }: PartitionKind<F>): FaultDefinition<F> {
  const cuts = (fault: F, { from, to }: LinkEnds): boolean => from !== to && separates(fault, from, to);
  return {
    ...rest,
    family: 'partitions',
    fields: [...fields, ...PARTITION_FIELDS],
    cuts,
    applyToLink(fault, link, world) {
      if (!cuts(fault, link)) return;
      if (hasHealed(fault, link, world, separates)) return;
      if (fault.hold === true) link.block(fault.kind);
      else link.cut(fault.kind);
    },
    healingInstants(fault, world) {
      if (fault.until === undefined) return [];
      return (fault.healSpreadMicros ?? 0) === 0 ? [fault.until] : healingOf(fault, world, separates).instants;
    },
    healingLinks(fault, world) {
      if ((fault.healSpreadMicros ?? 0) === 0 || world.nowMicros < (fault.until ?? Infinity)) return [];
      const { healedAtMicros } = healingOf(fault, world, separates);
      return world.network.usedLinks().filter(({ from, to }) => healedAtMicros[pairOf(from, to)] === world.nowMicros);
    },
  };
}

function hasHealed<F extends AnyPartition>(
  fault: F,
  { from, to }: Link,
  world: World,
  separates: Separates<F>,
): boolean {
  const now = world.faults.linksAppliedAtMicros;
  if (fault.until === undefined || now < fault.until || (fault.healSpreadMicros ?? 0) === 0) return false;
  return healingOf(fault, world, separates).healedAtMicros[pairOf(from, to)]! <= now;
}

/** The schedule by which a partition heals. */
interface Healing {
  /** When each pair of nodes heals, by `pairOf`. Infinity if the pair is not separated. */
  readonly healedAtMicros: readonly Micros[];
  /** All of these times, and the end. */
  readonly instants: readonly Micros[];
}

/** Cached in the fault controller, because every link needs it whenever link faults are applied. */
function healingOf<F extends AnyPartition>(fault: F, world: World, separates: Separates<F>): Healing {
  return world.faults.derive(fault, () => scheduleHealing(fault, world, separates));
}

/** In a larger cluster, nodes heal alike if their ids are equal modulo this number. */
const MAX_DISTINCT_NODES = 32;
/** Each step is an event that looks at all links, so a larger cluster heals in only this many. */
const STEPS_OF_LARGE_CLUSTER = 16;

/** Spaces the pairs evenly over the healing time, in random order. */
function scheduleHealing<F extends AnyPartition>(fault: F, world: World, separates: Separates<F>): Healing {
  const isLarge = world.nodes.length > MAX_DISTINCT_NODES;
  const distinctCount = Math.min(world.nodes.length, MAX_DISTINCT_NODES);
  const pairs: number[] = [];
  for (let b = 0; b < distinctCount; b += 1) {
    for (let a = 0; a <= b; a += 1) {
      const maySeparate = isLarge || (a < b && (separates(fault, a, b) || separates(fault, b, a)));
      if (maySeparate) pairs.push(pairOf(a, b));
    }
  }
  shuffle(pairs, world.streams.fromItsStart(`healing/${fault.kind}/${fault.at}`));
  const { until = Infinity, healSpreadMicros = 0 } = fault;
  const steps = isLarge ? STEPS_OF_LARGE_CLUSTER : pairs.length;
  const healedAtMicros = new Array<Micros>(distinctCount * MAX_DISTINCT_NODES).fill(Infinity);
  const instants = new Set<Micros>();
  for (const [position, pair] of pairs.entries()) {
    const atMicros = until + Math.floor((healSpreadMicros * (position % steps)) / Math.max(1, steps - 1));
    healedAtMicros[pair] = atMicros;
    instants.add(atMicros);
  }
  instants.add(until + healSpreadMicros);
  return { healedAtMicros, instants: [...instants] };
}

function shuffle(items: number[], random: RandomStream): void {
  for (let last = items.length - 1; last > 0; last -= 1) {
    const other = random.int(0, last);
    [items[last], items[other]] = [items[other]!, items[last]!];
  }
}

/** A number for two nodes in either order. */
function pairOf(one: NodeId, other: NodeId): number {
  const a = one % MAX_DISTINCT_NODES;
  const b = other % MAX_DISTINCT_NODES;
  return Math.min(a, b) * MAX_DISTINCT_NODES + Math.max(a, b);
}

/** Whether two nodes are in different groups. A node without a group joins `others`, or reaches all if that is -1. */
function areApart(groups: Groups, one: NodeId, other: NodeId, others = -1): boolean {
  const [oneGroup, otherGroup] = [groupOf(groups, one) ?? others, groupOf(groups, other) ?? others];
  return oneGroup >= 0 && otherGroup >= 0 && oneGroup !== otherGroup;
}

function groupOf(groups: Groups, node: NodeId): number | undefined {
  // A plain loop, because this runs for every link whenever a fault starts or ends.
  for (let group = 0; group < groups.length; group += 1) if (isAmong(groups[group]!, node)) return group;
  return undefined;
}

export interface PartitionFault extends PartitionWindow {
  readonly kind: 'partition';
  readonly groups: readonly (readonly Target[])[];
  /** The group (0: the first) that all other nodes join. Default: other nodes reach every node. */
  readonly othersJoin?: number;
}

const partition = definePartition<PartitionFault>({
  kind: 'partition',
  summary: 'groups of nodes cannot reach each other',
  source: 'Bailis and Kingsbury, The Network is Reliable, ACM Queue 2014',
  fields: [
    { name: 'groups', type: 'groups', description: 'lists of nodes' },
    optional(
      'othersJoin',
      'count',
      'number of the group (from 0) that other nodes, such as clients, join',
      'they reach every node',
    ),
  ],
  separates: ({ groups, othersJoin }, from, to) => areApart(groups, from, to, othersJoin),
});

export interface IsolationFault extends PartitionWindow {
  readonly kind: 'isolation';
  readonly nodes: readonly Target[];
  /** Nodes that stay connected to all others, such as clients. Default: none. */
  readonly except?: readonly Target[];
}

const isolation = definePartition<IsolationFault>({
  kind: 'isolation',
  summary: 'each of the nodes is cut off from all other nodes',
  source: 'Jepsen: partition-random-node, isolated primaries',
  fields: [
    { name: 'nodes', type: 'targets', description: 'isolated nodes', details: 'they do not reach each other either' },
    optional('except', 'targets', 'nodes that still reach the isolated nodes, such as clients', 'none'),
  ],
  separates({ nodes, except = [] }, from, to) {
    return (isAmong(nodes, from) || isAmong(nodes, to)) && !isAmong(except, from) && !isAmong(except, to);
  },
});

/** An empty list stands for all nodes that are not in the other list. */
export interface OneWayPartitionFault extends PartitionWindow {
  readonly kind: 'one-way-partition';
  readonly from: readonly Target[];
  readonly to: readonly Target[];
}

const oneWayPartition = definePartition<OneWayPartitionFault>({
  kind: 'one-way-partition',
  summary: 'messages in one direction are lost, and the other direction works',
  source: 'Cloudflare, A Byzantine failure in the real world, 2020',
  fields: [
    {
      name: 'from',
      type: 'targets',
      description: 'senders of the lost messages',
      details: 'empty: all nodes not in `to`',
    },
    {
      name: 'to',
      type: 'targets',
      description: 'receivers of the lost messages',
      details: 'empty: all nodes not in `from`',
    },
  ],
  separates: (fault, from, to) => isOnSide(fault.from, fault.to, from) && isOnSide(fault.to, fault.from, to),
});

function isOnSide(side: readonly Target[], otherSide: readonly Target[], node: NodeId): boolean {
  return side.length === 0 ? !isAmong(otherSide, node) : isAmong(side, node);
}

export interface PartialPartitionFault extends PartitionWindow {
  readonly kind: 'partial-partition';
  readonly pairs: readonly (readonly [Target, Target])[];
}

const partialPartition = definePartition<PartialPartitionFault>({
  kind: 'partial-partition',
  summary: 'some pairs of nodes cannot reach each other, but other nodes reach both',
  source: 'Alfatafta et al., Toward a Generic Fault Tolerance Technique for Partial Network Partitioning, OSDI 2020',
  fields: [{ name: 'pairs', type: 'pairs', description: 'pairs of nodes that cannot reach each other' }],
  separates: ({ pairs }, from, to) => pairs.some((pair) => pair.includes(from) && pair.includes(to)),
});

export interface BridgePartitionFault extends PartitionWindow {
  readonly kind: 'bridge-partition';
  readonly bridge: Target;
  readonly groups: readonly (readonly Target[])[];
}

/**
 * The role of the bridge node while the partition lasts, so that other faults can target it. A scenario may define its
 * own role of this name.
 */
export const BRIDGE_ROLE = 'bridge';

const bridgePartition = definePartition<BridgePartitionFault>({
  kind: 'bridge-partition',
  summary: 'groups of nodes are separated, except for one node that reaches all of them',
  source: 'Jepsen: the bridge nemesis',
  fields: [
    { name: 'bridge', type: 'target', description: 'the node that reaches all groups' },
    { name: 'groups', type: 'groups', description: 'lists of nodes', details: 'they may include the bridge' },
  ],
  roles: { [BRIDGE_ROLE]: ({ bridge }) => bridge },
  separates: ({ bridge, groups }, from, to) => from !== bridge && to !== bridge && areApart(groups, from, to),
});

export interface ChainPartitionFault extends PartitionWindow {
  readonly kind: 'chain-partition';
  readonly nodes: readonly Target[];
}

const chainPartition = definePartition<ChainPartitionFault>({
  kind: 'chain-partition',
  summary: 'the nodes form a chain, and each reaches only its neighbors',
  source: 'Ng, Haridi and Carbone, Omni-Paxos, EuroSys 2023: the chained scenario',
  fields: [
    { name: 'nodes', type: 'targets', description: 'the chain, in order', details: 'other nodes reach every node' },
  ],
  separates({ nodes }, from, to) {
    return (
      isAmong(nodes, from) && isAmong(nodes, to) && Math.abs(positionIn(nodes, from) - positionIn(nodes, to)) !== 1
    );
  },
});

export interface RingPartitionFault extends PartitionWindow {
  readonly kind: 'ring-partition';
  readonly nodes: readonly Target[];
}

const ringPartition = definePartition<RingPartitionFault>({
  kind: 'ring-partition',
  summary: 'the nodes form a ring, and each reaches only its two neighbors',
  source: 'Jepsen: partition-majorities-ring',
  fields: [
    { name: 'nodes', type: 'targets', description: 'the ring, in order', details: 'other nodes reach every node' },
  ],
  separates({ nodes }, from, to) {
    const distance = Math.abs(positionIn(nodes, from) - positionIn(nodes, to));
    return isAmong(nodes, from) && isAmong(nodes, to) && distance !== 1 && distance !== nodes.length - 1;
  },
});

export const PARTITION_KINDS = [
  partition,
  isolation,
  oneWayPartition,
  partialPartition,
  bridgePartition,
  chainPartition,
  ringPartition,
];
