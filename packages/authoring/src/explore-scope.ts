/** The option `explore`. */
import { ContractError, type ExploreBounds, type ExploreScope } from '@barksim/sim-core';
import type { CheckList } from './checks/check.ts';
import type { FaultOptions, FaultPlan } from './faults.ts';
import type { Cluster, ClusterFor, NodeCounts } from './groups.ts';
import type { ScenarioOptions } from './scenario-options.ts';

/** The cluster and the limits of `barksim explore`. Small numbers go a long way: most bugs need few nodes and events. */
export interface ExploreOptions<Name extends string, Views> extends Partial<ExploreBounds> {
  /** Number of nodes by group. Default: at most three servers and two clients in a group. */
  readonly nodes?: { readonly [Group in Name]?: number };
  /** The search does not continue from a state for which this returns false, such as `terms <= 2`. */
  readonly within?: (nodes: Views) => boolean;
  /** Returns the part of a state that matters, by group. States that differ only in other parts are searched once. */
  readonly relevant?: { readonly [Group in Name]?: (state: any) => unknown };
  /** Groups of interchangeable nodes. States that differ only in the order of these nodes are searched once. */
  readonly symmetric?: readonly NoInfer<Name>[];
  /** Accepts programs that depend on clocks, and searches only runs in which no time passes. Default: false. */
  readonly stopClocks?: boolean;
}

/** Throws ContractError if a search would leave out a part of the scenario. */
export function checkExplorable(
  { name, explore }: ScenarioOptions<any, any>,
  { draw }: FaultOptions,
  { checkers }: CheckList,
  { nodeKinds }: Cluster,
): void {
  const refuse = (reason: string): never => {
    throw new ContractError(`cannot explore ${name}: ${reason}`);
  };
  if (!nodeKinds.every(({ canCheckpoint }) => canCheckpoint)) refuse('expected only state machines as nodes');
  if (checkers.some(({ needsEvents }) => needsEvents))
    refuse('a search has states, and no events for observer(); expected always()');
  if (draw !== undefined && explore === undefined)
    refuse('a search does not use the faults of `faults.draw`; expected the option `explore`, such as `explore: {}`');
}

/** `settings` are those of the seed that is explored. */
export function exploreScope(
  { nodes, within, relevant, symmetric = [], stopClocks = false, ...bounds }: ExploreOptions<string, any>,
  settings: unknown,
  clusterFor: ClusterFor,
  faults: FaultPlan,
): Omit<ExploreScope, 'losesMessages'> {
  const whole = clusterFor({ settings });
  const nodeCounts = {
    ...whole.countsOfAtMost(2, 'clients'),
    ...whole.countsOfAtMost(3, 'servers'),
    ...(nodes as NodeCounts | undefined),
  };
  const cluster = clusterFor({ settings, nodeCounts });
  const { servers } = cluster.faultTargets(faults.on);
  return {
    plan: { settings, nodeCounts, faults: [], isExplored: true },
    bounds: { crashes: faults.allows('crash') ? 1 : 0, ...bounds },
    servers,
    symmetric: [...new Set(symmetric)].map((group) => cluster.roster.groups[group] ?? []),
    stopsClocks: stopClocks,
    ...(within !== undefined && { isWithin: (view) => within(cluster.view(view)) }),
    ...(relevant !== undefined && {
      relevantState: (node, state) => relevant[cluster.groupOf(node)]?.(state) ?? state,
    }),
  };
}
