/**
 * Limits how many nodes are impaired at the same time: down, paused, unable to serve, or cut off.
 *
 * Protocols assume that enough nodes are up and can reach each other. Among the nodes that are up, the largest fully
 * connected group counts as healthy, and the rest count as cut off.
 */
import type { AnyFault } from '../../values/fault-data.ts';
import type { NodeId } from '../../values/ids.ts';
import type { WorldView } from '../../properties/observer.ts';
import type { Micros } from '../../values/time.ts';
import type { FaultEffect } from './fault-effect.ts';

export interface ImpairmentLimit {
  readonly nodes: readonly NodeId[];
  /** Maximum number of these nodes that may be impaired at the same time. */
  readonly mostImpaired: number;
  /** How long nodes still count as impaired after a fault ends, so that they can catch up. Default: 0. */
  readonly recoveryMicros?: Micros;
  /** Nodes that these nodes depend on, such as a coordinator. A node that can't reach them all counts as impaired. */
  readonly mustReach?: readonly NodeId[];
}

/** A fault whose targets are resolved to node ids, together with its definition. */
export interface ResolvedFault {
  readonly fault: AnyFault;
  readonly effect: FaultEffect;
}

export interface StartedFault extends ResolvedFault {
  /** When the fault ends, or Infinity if it lasts for the rest of the run. */
  readonly endMicros: Micros;
}

/** Whether the limit holds if the fault starts now. Faults that impair none of the nodes may always start. */
export function allowsImpairment(
  limit: ImpairmentLimit,
  started: readonly StartedFault[],
  fault: ResolvedFault,
  view: WorldView,
): boolean {
  if (countImpaired(limit, [fault], []) === 0) return true;
  const { nodes, mostImpaired, recoveryMicros = 0 } = limit;
  const current = started.filter(({ endMicros }) => endMicros + recoveryMicros >= view.nowMicros);
  // A program may also have stopped because of a disk error.
  const down = nodes.filter((node) => !view.isUp(node));
  return countImpaired(limit, [...current, fault], down) <= mostImpaired;
}

function countImpaired(
  { nodes, mustReach = [] }: ImpairmentLimit,
  faults: readonly ResolvedFault[],
  down: readonly NodeId[],
): number {
  const isSeparated = (one: NodeId, other: NodeId): boolean => faults.some((fault) => separates(fault, one, other));
  const unable = new Set([...down, ...faults.flatMap(impairedBy)]);
  const able = nodes.filter((node) => !unable.has(node) && !mustReach.some((other) => isSeparated(node, other)));
  const pairs = able.flatMap((one, at) =>
    able
      .slice(at + 1)
      .filter((other) => isSeparated(one, other))
      .map((other): Pair => [one, other]),
  );
  return nodes.length - able.length + countCutOff(pairs);
}

function impairedBy({ fault, effect }: ResolvedFault): readonly NodeId[] {
  return (effect.impairs?.(fault) ?? []) as readonly NodeId[];
}

/** Whether a fault cuts the link between two nodes in at least one direction. */
function separates({ fault, effect }: ResolvedFault, one: NodeId, other: NodeId): boolean {
  const { cuts } = effect;
  return cuts !== undefined && (cuts(fault, { from: one, to: other }) || cuts(fault, { from: other, to: one }));
}

type Pair = readonly [NodeId, NodeId];

/**
 * Given the pairs of nodes that can't reach each other, returns the fewest nodes to remove so that the rest are fully
 * connected (a minimum vertex cover).
 */
function countCutOff(pairs: readonly Pair[]): number {
  const [first] = pairs;
  if (first === undefined) return 0;
  const [node] = first;
  const others = pairs.filter((pair) => pair.includes(node)).map(([one, other]) => (one === node ? other : one));
  return Math.min(1 + countCutOff(without(pairs, [node])), others.length + countCutOff(without(pairs, others)));
}

function without(pairs: readonly Pair[], nodes: readonly NodeId[]): readonly Pair[] {
  return pairs.filter((pair) => !pair.some((node) => nodes.includes(node)));
}
