/** Applies a scenario's simplification to a plan, and adapts the faults to a cluster with fewer nodes. */
import {
  fieldsOf,
  nodeNamesOf,
  TARGET_FIELDS,
  targetsOf,
  type Fault,
  type Micros,
  type NodeId,
  type Plan,
  type Scenario,
  type Simplification,
} from '@barksim/sim-core';

/** Returns the simpler plan, or undefined if the change doesn't apply. */
export function applyChange(
  scenario: Scenario,
  { plan, atMicros }: { readonly plan: Plan; readonly atMicros: Micros },
  change: Simplification,
): Plan | undefined {
  const simpler = change(plan, atMicros);
  if (simpler === undefined || JSON.stringify(simpler) === JSON.stringify(plan)) return undefined;
  return renumberNodes(simpler, nodeNamesOf(scenario, plan), nodeNamesOf(scenario, simpler));
}

/**
 * Updates a plan's node ids after the node list has changed. If a group such as `n1`, `n2`, `n3` has shrunk, it drops
 * the nodes without faults first. Any faults on the dropped nodes are removed.
 */
export function renumberNodes(plan: Plan, before: readonly string[], after: readonly string[]): Plan {
  if (before.join() === after.join()) return plan;
  const ids = matchNodes(plan.faults, before, after);
  const { liveness, triggers, rounds, drawn: _drawn, ...others } = plan;
  return {
    ...others,
    ...(triggers && {
      triggers: triggers.map((each) => ({ ...each, nodes: each.nodes.flatMap((id) => ids.get(id) ?? []) })),
    }),
    ...(rounds && { rounds: { ...rounds, nodes: rounds.nodes.flatMap((id) => ids.get(id) ?? []), repeats: [] } }),
    faults: plan.faults.flatMap((fault) => renumber(fault, ids) ?? []),
    // Let the liveness phase choose its nodes again, because too few of them may remain.
    ...(liveness === undefined ? {} : { liveness: { ...liveness, core: null } }),
  };
}

function matchNodes(
  faults: readonly Fault[],
  before: readonly string[],
  after: readonly string[],
): ReadonlyMap<NodeId, NodeId> {
  const named = new Set(faults.flatMap(targetsOf));
  const ids = new Map<NodeId, NodeId>();
  for (const group of new Set(before.map(groupOf))) {
    const places = idsIn(group, after);
    const nodes = idsIn(group, before);
    const kept = [...nodes.filter((id) => named.has(id)), ...nodes.filter((id) => !named.has(id))]
      .slice(0, places.length)
      .sort((left, right) => left - right);
    for (const [position, id] of kept.entries()) ids.set(id, places[position] as NodeId);
  }
  return ids;
}

/** Returns a node's group, which is its name without the trailing number. */
export function groupOf(name: string): string {
  return name.replace(/\d+$/, '');
}

function idsIn(group: string, names: readonly string[]): NodeId[] {
  return [...names.keys()].filter((id) => groupOf(names[id] as string) === group);
}

/** Updates a fault's node ids. Returns undefined if that would leave one of its target fields empty. */
function renumber(fault: Fault, ids: ReadonlyMap<NodeId, NodeId>): Fault | undefined {
  const changed: Record<string, unknown> = { ...fault };
  for (const { name, type } of fieldsOf(fault)) {
    const value = changed[name];
    // An empty list can mean all nodes, so it doesn't make the fault obsolete.
    if (value === undefined || !TARGET_FIELDS.includes(type) || (Array.isArray(value) && value.length === 0)) continue;
    changed[name] = replaceIds(value, ids, type === 'pairs');
    if (changed[name] === undefined) return undefined;
  }
  return changed as unknown as Fault;
}

/**
 * Renumbers the node ids in nested lists, dropping those that aren't in `ids`. With `isPair`, a pair is dropped if
 * either of its nodes is. Returns undefined if nothing is left.
 */
function replaceIds(value: unknown, ids: ReadonlyMap<NodeId, NodeId>, isPair: boolean): unknown {
  if (typeof value === 'number') return ids.get(value);
  if (!Array.isArray(value)) return value;
  const replaced = value.map((inner: unknown) => replaceIds(inner, ids, isPair));
  const left = replaced.filter((inner) => inner !== undefined);
  const isIncomplete = isPair && typeof value[0] !== 'object' && left.length < value.length;
  return left.length === 0 || isIncomplete ? undefined : left;
}
