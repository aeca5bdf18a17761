/** Turns the `explore` option into the scope of an exhaustive search. */
import { ContractError, findFaultDefinition, type ExploreBounds, type ExploreScope } from '@barksim/sim-core';
import type { CheckList } from './checks/check.ts';
import type { Cluster, ClusterFor, NodeCounts } from './cluster.ts';
import type { FaultOptions } from './faults.ts';
import type { FaultPlan } from './random-faults/fault-plan.ts';
import type { ScenarioOptions } from './scenario-options.ts';

const DISK_ERRORS = ['disk-errors', 'disk-full', 'sync-fails'] as const;
/** The search already tries every order of events, so it covers these. */
const SLOW_DISKS = ['slow-disk', 'stalled-disk'];

/** The cluster size and limits for `barksim explore`. Keep them small: most bugs need only a few nodes and events. */
export interface ExploreOptions<Name extends string, Views> extends Partial<ExploreBounds> {
  /** The number of nodes in each group. Default: at most three per server group and two per client group. */
  readonly nodes?: { readonly [Group in Name]?: number };
  /** Bounds the search with a condition such as `terms <= 2`. States that don't satisfy it aren't explored further. */
  readonly within?: (nodes: Views) => boolean;
  /** For each group, returns the part of the state that matters. States that differ only elsewhere count as one. */
  readonly relevant?: { readonly [Group in Name]?: (state: any) => unknown };
  /** Groups of interchangeable nodes. States that differ only in the order of these nodes count as one. */
  readonly symmetric?: readonly NoInfer<Name>[];
  /** Allows programs that depend on clocks, by exploring only runs in which no time passes. Default: false. */
  readonly stopClocks?: boolean;
}

/**
 * Throws ContractError if the scenario can't be explored. Returns the parts that the search ignores, which the scenario
 * has to accept by setting `explore`.
 */
export function checkExplorable(
  { explore }: ScenarioOptions<any, any>,
  { draw, atMost, kinds }: FaultOptions,
  { checkers }: CheckList,
  { nodeKinds }: Cluster,
): string[] {
  const refuse = (reason: string): never => {
    throw new ContractError(reason);
  };
  if (!nodeKinds.every(({ canCheckpoint }) => canCheckpoint)) refuse('all nodes must be state machines');
  if (checkers.some(({ needsEvents }) => needsEvents))
    refuse('observer() needs events, but the search only visits states; use always() instead');
  const ignored = [
    ...(checkers.some(({ needsClock }) => needsClock === true) ? ['progress()'] : []),
    ...(checkers.some(({ phase }) => phase !== undefined) ? ['liveness()'] : []),
    ...(draw === undefined ? [] : ['`faults.draw`']),
    ...((atMost?.lost ?? 0) > 0 ? ['`faults.atMost.lost`'] : []),
    ...(Array.isArray(kinds) && kinds.includes('lost-member') ? ['`lost-member`'] : []),
  ];
  if (ignored.length > 0 && explore === undefined)
    refuse(`the search ignores ${ignored.join(', ')}; add \`explore: {}\` to accept that`);
  return ignored;
}

/**
 * Returns the limits for an exhaustive search. By default, it uses at most 3 nodes per server group and 2 per client
 * group.
 */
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
  // Most programs stop on a disk error, so a `call-fault` only causes one if the scenario survives a kill.
  const hasCallFaults = faults.allows('call-fault') && faults.allowsKills;
  const crashes = faults.allows('crash') && faults.allowsOutages ? 1 : 0;
  const diskErrors = faults.allowsOutages ? DISK_ERRORS.filter((kind) => hasCallFaults || faults.allows(kind)) : [];
  const tried: readonly string[] = [...diskErrors, ...SLOW_DISKS];
  const isIgnored = (kind: string): boolean => findFaultDefinition(kind)?.family === 'disks' && !tried.includes(kind);
  return {
    ignored: [...new Set([...faults.namedKinds, ...faults.fixed.map(({ kind }) => kind)])].filter(isIgnored),
    plan: { settings, nodeCounts, faults: [], isExplored: true },
    bounds: { crashes, errors: Math.min(diskErrors.length, 1), ...bounds },
    ...(diskErrors.length > 0 && { diskErrors }),
    hasAtomicFirstBoot: faults.hasAtomicFirstBoot,
    servers,
    symmetric: [...new Set(symmetric)].map((group) => cluster.roster.groups[group] ?? []),
    stopsClocks: stopClocks,
    ...(within !== undefined && { isWithin: (view) => within(cluster.view(view)) }),
    ...(relevant !== undefined && {
      relevantState: (node, state) => relevant[cluster.groupOf(node)]?.(state) ?? state,
    }),
  };
}
