/**
 * Faults that separate pairs of nodes by dropping or holding the messages between them.
 *
 * By default, the whole partition heals at the same instant. With `healSpreadMicros`, pairs reconnect one by one in
 * random order. In a large cluster, they reconnect in batches.
 */
import type { LinkEnds } from '../../engine/faults/fault-effect.ts';
import type { World } from '../../engine/world.ts';
import type { RandomStream } from '../../random/stream.ts';
import type { FaultField, FaultWindow, Target } from '../../values/fault-data.ts';
import type { NodeId } from '../../values/ids.ts';
import { isAmong } from '../../values/target-lists.ts';
import type { Micros } from '../../values/time.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { flag, optional } from '../fault-fields.ts';

export interface PartitionWindow extends FaultWindow {
  /** Holds messages until the partition heals, instead of dropping them. Default: false. */
  readonly hold?: boolean;
  /** Reconnects pairs of nodes one by one over this period, starting at `until`. Default: 0 (all at once). */
  readonly healSpreadMicros?: Micros;
}

const PARTITION_FIELDS: readonly FaultField[] = [
  flag('hold', 'messages are held until the partition heals, instead of being dropped'),
  {
    name: 'healSpreadMicros',
    type: 'micros',
    default: 0,
    description: 'how long the partition takes to heal after the fault ends, as links come back gradually',
    details: '0: all at once',
  },
];

/** Whether messages from `from` to `to` are cut off. Targets such as `leader` are already resolved to node ids. */
type Separates<F> = (fault: F, from: NodeId, to: NodeId) => boolean;

type Groups = readonly (readonly Target[])[];

interface AnyPartition extends PartitionWindow {
  readonly kind: string;
}

/** The definition of a partition kind, which only has to say which pairs of nodes are separated. */
interface PartitionKind<F> extends Pick<FaultDefinition<F>, 'kind' | 'summary' | 'source' | 'fields'> {
  readonly separates: Separates<F>;
}

function definePartition<F extends AnyPartition>({ separates, fields, ...rest }: PartitionKind<F>): FaultDefinition<F> {
  const cuts = (fault: F, { from, to }: LinkEnds): boolean => from !== to && separates(fault, from, to);
  // Cached, because every link needs the schedule each time link faults are applied.
  const healingOf = (fault: F, world: World): Healing =>
    world.faults.derive(fault, () => scheduleHealing(fault, world, separates));
  return {
    ...rest,
    family: 'partitions',
    fields: [...fields, ...PARTITION_FIELDS],
    cuts,
    applyToLink(fault, link, world) {
      if (!cuts(fault, link)) return;
      const now = world.faults.linksAppliedAtMicros;
      if (isHealing(fault, now) && healingOf(fault, world).healedAtMicros[pairOf(link.from, link.to)]! <= now) return;
      if (fault.hold === true) link.impair().blockedBy.push(fault.kind);
      else link.cut(fault.kind);
    },
    healingInstants(fault, world) {
      if (fault.until === undefined) return [];
      return (fault.healSpreadMicros ?? 0) === 0 ? [fault.until] : healingOf(fault, world).instants;
    },
    healingLinks(fault, world) {
      if (!isHealing(fault, world.nowMicros)) return [];
      const { healedAtMicros } = healingOf(fault, world);
      return world.network.usedLinks().filter(({ from, to }) => healedAtMicros[pairOf(from, to)] === world.nowMicros);
    },
  };
}

/** Whether the partition heals gradually and has started to do so. */
function isHealing({ until = Infinity, healSpreadMicros = 0 }: PartitionWindow, now: Micros): boolean {
  return healSpreadMicros > 0 && now >= until;
}

/** A partition's healing schedule. */
interface Healing {
  /** When each pair of nodes reconnects, indexed by `pairOf`. Infinity if the pair was never separated. */
  readonly healedAtMicros: readonly Micros[];
  /** Every time at which a pair reconnects, plus the end of the healing period. */
  readonly instants: readonly Micros[];
}

/** Node ids are taken modulo this number when scheduling reconnections, so nodes 0 and 32 reconnect together. */
const MAX_DISTINCT_NODES = 32;
/** The number of healing steps in a large cluster. It is kept low because each step scans every link. */
const STEPS_OF_LARGE_CLUSTER = 16;

/** Picks when each pair of nodes reconnects, spacing them evenly over `healSpreadMicros` in random order. */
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
  shuffle(pairs, world.streams.fromOriginalSeed(`healing/${fault.kind}/${fault.at}`));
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

/** Returns an index for an unordered pair of nodes. */
function pairOf(one: NodeId, other: NodeId): number {
  const a = one % MAX_DISTINCT_NODES;
  const b = other % MAX_DISTINCT_NODES;
  return Math.min(a, b) * MAX_DISTINCT_NODES + Math.max(a, b);
}

/** Whether two nodes are in different groups. Ungrouped nodes join group `others`, or reach everyone if it is -1. */
function areApart(groups: Groups, one: NodeId, other: NodeId, others = -1): boolean {
  const oneGroup = groupOf(groups, one) ?? others;
  const otherGroup = groupOf(groups, other) ?? others;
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
  /** The zero-based index of the group that unlisted nodes join. By default, they can reach every node. */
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
      'zero-based index of the group for unlisted nodes, such as clients',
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
  summary: 'each affected node is cut off from all other nodes',
  source: 'Jepsen: partition-random-node, isolated primaries',
  fields: [
    { name: 'nodes', type: 'targets', description: 'isolated nodes', details: 'they cannot reach each other either' },
    optional('except', 'targets', 'nodes that still reach the isolated nodes, such as clients', 'none'),
  ],
  separates({ nodes, except = [] }, from, to) {
    return (isAmong(nodes, from) || isAmong(nodes, to)) && !isAmong(except, from) && !isAmong(except, to);
  },
});

/** Drops messages in one direction. If `from` or `to` is empty, it means every node that isn't in the other list. */
export interface OneWayPartitionFault extends PartitionWindow {
  readonly kind: 'one-way-partition';
  readonly from: readonly Target[];
  readonly to: readonly Target[];
}

const oneWayPartition = definePartition<OneWayPartitionFault>({
  kind: 'one-way-partition',
  summary: 'messages are blocked in one direction only',
  source: 'Cloudflare, A Byzantine failure in the real world, 2020; FoundationDB simulation: clogged interfaces',
  fields: [
    {
      name: 'from',
      type: 'targets',
      description: 'senders of the blocked messages',
      details: 'empty: all nodes not in `to`',
    },
    {
      name: 'to',
      type: 'targets',
      description: 'receivers of the blocked messages',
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
  summary: 'some pairs of nodes cannot reach each other, but other nodes can still reach both',
  source: 'Alfatafta et al., Toward a Generic Fault Tolerance Technique for Partial Network Partitioning, OSDI 2020',
  fields: [{ name: 'pairs', type: 'pairs', description: 'pairs of nodes that cannot reach each other' }],
  separates: ({ pairs }, from, to) => pairs.some((pair) => pair.includes(from) && pair.includes(to)),
});

export const PARTITION_KINDS = [partition, isolation, oneWayPartition, partialPartition];
