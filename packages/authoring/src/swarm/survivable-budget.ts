/** Damage limits for fault budgets, so that replicated systems can survive a run. */
import type { DamageLimit, NodeId } from '@barksim/sim-core';

/**
 * Allows damage to fewer than half of the voters. Every majority then includes an undamaged node.
 *
 * @example
 * import { minorityOf } from 'barksim/faults';
 *
 * const budget = { limits: [minorityOf([0, 1, 2])] };
 */
export function minorityOf(voters: readonly NodeId[]): DamageLimit {
  return { nodes: voters, mostDamaged: (voters.length - 1) >> 1 };
}

/**
 * Allows damage to fewer nodes than the number of replicas. At least one replica then survives.
 *
 * @example
 * import { fewerThanReplicas } from 'barksim/faults';
 *
 * const budget = { limits: [fewerThanReplicas(3, [0, 1, 2, 3, 4])] };
 */
export function fewerThanReplicas(replicas: number, nodes: readonly NodeId[]): DamageLimit {
  return { nodes, mostDamaged: Math.max(0, replicas - 1) };
}

/**
 * Allows no damage, for nodes whose data is not replicated.
 *
 * @example
 * import { noneOf } from 'barksim/faults';
 *
 * const budget = { limits: [noneOf([0])] };
 */
export function noneOf(nodes: readonly NodeId[]): DamageLimit {
  return { nodes, mostDamaged: 0 };
}
