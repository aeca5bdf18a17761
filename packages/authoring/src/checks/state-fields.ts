/**
 * Detects checks that read a field that never exists, such as the typo in `!state.wentback` or `!node.up`. This is only
 * enabled for plans with `watchesFields`. Each check's condition then gets proxies that record its reads. If it fails,
 * it is called again without them. That call may have side effects, so repeat such a run before you trust its verdict.
 */
import { DISTURBED_CHECK, KNOWN_FIELD, MISSING_FIELD, type NodeId, type ObserverFactory } from '@barksim/sim-core';
import { mapNodes, watchReads, type NodeView, type NodeViews } from '../node-view.ts';
import type { CheckedRun, Checker } from './check.ts';
import { NO_OBSERVER } from './observers.ts';
import type { Property } from './property.ts';

interface GroupFields {
  /** The fields that were missing when a condition read them. */
  readonly read: Set<string>;
  /** Every field seen so far on any node in the group. */
  readonly known: Set<string>;
}

/** Wraps a run's checks to record which fields the user's condition functions read. */
export function watchFields(checkers: readonly Checker[], groupOf: (node: NodeId) => string): Checker[] {
  const groups = new Map<string, GroupFields>();
  /** Nonexistent fields that checks read on the node itself rather than on its state, such as `node.up`. */
  const missingOnNodes = new Set<string>();
  /** One proxy per state, so that conditions can compare states by identity. */
  const watchedStates = new WeakMap<object, object>();
  let isDisturbed = false;

  function fieldsOf(node: NodeId): GroupFields {
    return groups.getOrInsertComputed(groupOf(node), () => ({ read: new Set(), known: new Set() }));
  }

  function watchNode(node: NodeView): NodeView {
    const { read } = fieldsOf(node.id);
    const watchState = (state: object) => watchedStates.getOrInsertComputed(state, () => recordMissing(state, read));
    const withState = new Proxy(node, {
      get: (_, key: keyof NodeView) =>
        key === 'state' && node.state?.constructor === Object ? watchState(node.state) : node[key],
    });
    return recordMissing(withState, missingOnNodes);
  }

  function watch(property: Property): Property {
    const nodes: NodeView[] = [];
    let watched: NodeViews | undefined;
    const check: Property['check'] = (views, moment, facts) => {
      watched ??= mapNodes(views, (node) => (nodes[node.id] = watchNode(node)));
      const node = moment.node && nodes[moment.node.id];
      if (property.check(watched, { ...moment, node }, facts) === undefined) return undefined;
      // The proxies alone can make a condition fail, for example if it clones a state.
      const finding = property.check(views, moment, facts);
      isDisturbed ||= finding === undefined;
      return finding;
    };
    return { ...property, check };
  }

  const reportMissing: ObserverFactory = (view, report) => {
    const learn = (node: NodeId): void => {
      if (node >= 0) for (const field of Object.keys(view.stateOf(node) ?? {})) fieldsOf(node).known.add(field);
    };
    const atTheEnd = (): void => {
      const unknown = [...groups.values()].flatMap(({ read, known }) => [...read].filter((field) => !known.has(field)));
      for (const field of [...unknown, ...missingOnNodes]) report.sometimes(MISSING_FIELD + field);
      for (const { known } of groups.values()) for (const field of known) report.sometimes(KNOWN_FIELD + field);
      if (isDisturbed) report.sometimes(DISTURBED_CHECK);
    };
    return { ...NO_OBSERVER, onBoot: learn, afterEvent: learn, atTheEnd };
  };

  const watching = (run: CheckedRun): CheckedRun => ({ ...run, watch: (property) => run.watch(watch(property)) });
  const wrap = ({ observe, deadline, ...checker }: Checker): Checker => ({
    ...checker,
    ...(observe && { observe: (view, report, run) => observe(view, report, watching(run)) }),
    ...(deadline && { deadline: (run, observerOf) => deadline(watching(run), observerOf) }),
  });
  return [...checkers.map((each) => (each.condition === undefined ? each : wrap(each))), { observe: reportMissing }];
}

function recordMissing<Target extends object>(target: Target, missing: Set<string>): Target {
  return watchReads(target, (key) => key in target || missing.add(key));
}
