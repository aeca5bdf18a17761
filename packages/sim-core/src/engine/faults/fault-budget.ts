/**
 * Keeps a run's faults within what a replicated system can survive, by limiting how many nodes may lose or corrupt
 * durable data and how many may be impaired at the same time.
 *
 * The budget is checked when a fault starts, because roles are resolved only then. A fault that exceeds the budget is
 * skipped. A node counts as damaged from its first damaging fault until the end of the run.
 */
import { targetsIn, type AnyFault } from '../../values/fault-data.ts';
import type { NodeId } from '../../values/ids.ts';
import type { WorldView } from '../../properties/observer.ts';
import { allowsImpairment, type ImpairmentLimit, type ResolvedFault, type StartedFault } from './impairment-limit.ts';

export interface DamageLimit {
  readonly nodes: readonly NodeId[];
  /** Maximum number of these nodes that may be damaged. */
  readonly mostDamaged: number;
}

/** Limits a run's faults to what the system is designed to survive. */
export interface FaultBudget<F extends AnyFault = AnyFault> {
  /** The limits, all of which must hold. */
  readonly limits: readonly (DamageLimit | ImpairmentLimit)[];
  /** Whether damaging these nodes now would destroy the last intact copy of some data. Default: never. */
  losesLastCopy?(view: WorldView, damaged: readonly NodeId[]): boolean;
  /**
   * Whether this fault may start now. Targets such as `leader` are already resolved to node ids. For a fault with
   * `fromBoot`, nodes may still be down and have no state. A `call-fault` can also crash, kill or pause its node,
   * so check its `action` if you refuse those. Default: always.
   */
  allows?(view: WorldView, fault: F): boolean;
}

/** Returns the nodes whose durable data the fault may lose or corrupt. */
export function damagedBy({ fault, effect }: ResolvedFault): readonly NodeId[] {
  return effect.damagesDurable === true ? (targetsIn(fault, effect.fields) as readonly NodeId[]) : [];
}

/** Whether `fault` fits in the budget, given the faults that have already started. */
export function isWithinBudget(
  budget: FaultBudget,
  started: readonly StartedFault[],
  fault: ResolvedFault,
  view: WorldView,
): boolean {
  if (budget.allows?.(view, fault.fault) === false) return false;
  const added = damagedBy(fault);
  const damaged = [...new Set([...started.flatMap(damagedBy), ...added])];
  const allowsDamage = ({ nodes, mostDamaged }: DamageLimit): boolean => {
    const isAffected = added.some((node) => nodes.includes(node));
    return !isAffected || damaged.filter((node) => nodes.includes(node)).length <= mostDamaged;
  };
  const isWithinLimits = budget.limits.every((limit) =>
    'mostImpaired' in limit ? allowsImpairment(limit, started, fault, view) : allowsDamage(limit),
  );
  return isWithinLimits && (added.length === 0 || budget.losesLastCopy?.(view, damaged) !== true);
}
