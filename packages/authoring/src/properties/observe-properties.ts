/** Checks the properties of a scenario during a run. */
import {
  ContractError,
  formatMicros,
  type Deadline,
  type NodeId,
  type ObserverFactory,
  type WorldView,
} from '@barksim/sim-core';
import type { Cluster, NodeView } from '../groups.ts';
import type { Finding, Moment, Property, RunFacts } from './property.ts';

/** Returns the properties that are checked at a virtual time. */
export function deadlinesOf(cluster: Cluster, properties: readonly Property[], run: RunFacts): Deadline[] {
  return properties.flatMap((property): Deadline | [] => {
    const { name, expected = name, isChecked } = property;
    if (isChecked === 'always' || isChecked === 'at the end') return [];
    const patience = isChecked === 'eventually' ? run.patience : undefined;
    const latestMicros = patience?.isBound === true ? run.faultsEndMicros + patience.limitMicros : Infinity;
    const atMicros = isChecked === 'eventually' ? Math.min(run.durationMicros, latestMicros) : isChecked(run);
    if (atMicros > run.durationMicros) {
      throw new ContractError(
        `'${name}' is checked at ${formatMicros(atMicros)}, after the end of the run at ${formatMicros(run.durationMicros)}: ` +
          'expected a longer `duration` of the scenario',
      );
    }
    const momentOf = (view: WorldView): Moment => ({ node: undefined, history: view.history, memory: new Map(), view });
    return {
      property: name,
      atMicros,
      expected,
      ...(patience && { patience }),
      applies: (view) => property.applies?.(momentOf(view), run) ?? true,
      check: (view) => property.check(cluster.view(view), momentOf(view), run)?.seen,
    };
  });
}

/** Returns the observer of the properties without a time, if there are any. */
export function observeProperties(cluster: Cluster, properties: readonly Property[], run: RunFacts): ObserverFactory[] {
  const atOnce = properties.filter(({ isChecked }) => isChecked === 'always');
  const inTheEnd = properties.filter(({ isChecked }) => isChecked === 'at the end');
  const create: ObserverFactory = (view, report) => {
    const groups = cluster.view(view);
    const nodes = new Map<NodeId, NodeView>(
      Object.values(groups)
        .flat()
        .map((node) => [node.id, node]),
    );
    let memories = new Map(properties.map(({ name }) => [name, new Map<unknown, unknown>()]));
    const counts = new Map([...atOnce, ...inTheEnd].map(({ name }) => [name, 0]));
    const { history } = view;

    function check(property: Property, node: NodeId): void {
      const { name, expected = name } = property;
      const moment = { node: nodes.get(node), history, memory: memories.get(name)!, view };
      if (property.applies?.(moment, run) === false) return;
      counts.set(name, counts.get(name)! + 1);
      const finding = property.check(groups, moment, run);
      if (finding === undefined) return;
      if (finding.isUndecided === true) report.inconclusive(name, finding.seen);
      else report.violation(name, expected, finding.seen, nodesOf(finding), finding);
    }

    /** A check that returns a text only names the nodes in it. */
    function nodesOf({ seen, nodes: given }: Finding): readonly NodeId[] {
      if (given !== undefined) return given;
      const words = new Set(seen.split(/[^\w-]+/));
      return [...nodes.values()].filter(({ name }) => words.has(name)).map(({ id }) => id);
    }

    return {
      afterEvent(node) {
        for (const property of atOnce) check(property, node);
      },
      atTheEnd() {
        for (const property of inTheEnd) check(property, -1);
      },
      countChecks: () => Object.fromEntries(counts),
      save: () => memories,
      load(saved: typeof memories) {
        memories = saved;
      },
    };
  };
  return atOnce.length + inTheEnd.length === 0 ? [] : [create];
}
