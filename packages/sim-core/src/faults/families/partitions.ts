/**
 * Common parts of all partitions: whether they drop or block messages, and how they heal. A partition kind only decides
 * which pairs of nodes are separated.
 *
 * By default, a partition heals at once. With `healSpreadMicros`, the separated pairs heal one after the other, in a
 * random order.
 */
import type { LinkEnds } from '../../engine/faults/fault-effect.ts';
import type { World } from '../../engine/world.ts';
import type { FaultField, FaultWindow } from '../../values/fault-data.ts';
import type { NodeId } from '../../values/ids.ts';
import type { Link } from '../../network/link.ts';
import type { RandomStream } from '../../random/stream.ts';
import type { Micros } from '../../values/time.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import type { FaultDrawing } from '../fault-drawing.ts';

export interface PartitionWindow extends FaultWindow {
  /** Blocks messages and delivers them after the partition, instead of dropping them. Default: false. */
  readonly hold?: boolean;
  /** Heals the pairs of nodes one after the other, within this time after `until`. Default: 0, all at once. */
  readonly healSpreadMicros?: Micros;
}

const PARTITION_FIELDS: readonly FaultField[] = [
  {
    name: 'hold',
    type: 'flag',
    default: false,
    description: 'messages are delivered after the partition instead of dropped',
  },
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

interface PartitionFault extends PartitionWindow {
  readonly kind: string;
}

export function definePartition<F extends PartitionFault>({
  separates,
  fields,
  ...rest
}: Omit<
  FaultDefinition<F>,
  'family' | 'cuts' | 'applyToLink' | 'healingInstants' | 'healingLinks' | 'begin' | 'end'
> & {
  readonly separates: Separates<F>;
}): FaultDefinition<F> {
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
      return world.network
        .usedLinks()
        .filter(({ from, to }) => healedAtMicros[pairOf(from, to, world)] === world.nowMicros);
    },
  };
}

function hasHealed<F extends PartitionFault>(
  fault: F,
  { from, to }: Link,
  world: World,
  separates: Separates<F>,
): boolean {
  const now = world.faults.linksAppliedAtMicros;
  if (fault.until === undefined || now < fault.until || (fault.healSpreadMicros ?? 0) === 0) return false;
  return healingOf(fault, world, separates).healedAtMicros[pairOf(from, to, world)]! <= now;
}

/** The schedule by which a partition heals. */
interface Healing {
  /** When each pair of nodes heals, by `pairOf`. Infinity if the pair is not separated. */
  readonly healedAtMicros: readonly Micros[];
  /** All of these times, and the end. */
  readonly instants: readonly Micros[];
}

/** Cached in the fault controller, because every link needs it whenever link faults are applied. */
function healingOf<F extends PartitionFault>(fault: F, world: World, separates: Separates<F>): Healing {
  return world.faults.derive(fault, () => scheduleHealing(fault, world, separates));
}

/** Spaces the pairs evenly over the healing time, in random order. */
function scheduleHealing<F extends PartitionFault>(fault: F, world: World, separates: Separates<F>): Healing {
  const pairs: number[] = [];
  for (let b = 1; b < world.nodes.length; b += 1) {
    for (let a = 0; a < b; a += 1) {
      if (separates(fault, a, b) || separates(fault, b, a)) pairs.push(pairOf(a, b, world));
    }
  }
  shuffle(pairs, world.streams.fromItsStart(`healing/${fault.kind}/${fault.at}`));
  const { until = Infinity, healSpreadMicros = 0 } = fault;
  const steps = Math.max(1, pairs.length - 1);
  const healedAtMicros = new Array<Micros>(world.nodes.length ** 2).fill(Infinity);
  const instants = new Set<Micros>();
  for (const [position, pair] of pairs.entries()) {
    const atMicros = until + Math.floor((healSpreadMicros * position) / steps);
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
function pairOf(one: NodeId, other: NodeId, { nodes }: World): number {
  return one < other ? one * nodes.length + other : other * nodes.length + one;
}

/** The group of a node, or -1 if it is in none. */
export function groupOf(groups: readonly (readonly unknown[])[], node: NodeId): number {
  // A plain loop, because this runs for every link whenever a fault starts or ends.
  for (let group = 0; group < groups.length; group += 1) if (groups[group]!.includes(node)) return group;
  return -1;
}

/** Draws the options that all partitions have. Healing in steps takes the second half of the window. */
export function drawPartitionWindow({ random, at, until }: FaultDrawing): PartitionWindow {
  const hold = random.chance(150_000) ? { hold: true } : {};
  if (!random.chance(200_000)) return { at, until, ...hold };
  const healSpreadMicros = Math.floor((until - at) / 2);
  return { at, until: until - healSpreadMicros, healSpreadMicros, ...hold };
}
