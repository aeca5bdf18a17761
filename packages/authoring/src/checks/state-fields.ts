/**
 * Detects checks that read a field that never exists, such as the typo in `!state.wentback` or `!node.up`. This is only
 * enabled for plans with `watchesFields`. Each check's condition is then called an extra time, with proxies that record
 * its reads. The extra call may have side effects, so the run's other results must be ignored.
 */
import { MISSING_FIELD, type NodeId, type ObserverFactory, type WorldView } from '@barksim/sim-core';
import { PROBED_MEMBERS, type NodeView } from '../node-view.ts';
import type { CheckedCluster, CheckedRun, Checker } from './check.ts';
import type { Property } from './property.ts';

type GroupOf = (node: NodeId) => string;

interface GroupFields {
  /** The fields that were missing when a condition read them. */
  readonly read: Set<string>;
  /** Every field seen so far on any node in the group. */
  readonly known: Set<string>;
}

/** Wraps a run's checks to record which fields the user's condition functions read. */
export function watchFields(checkers: readonly Checker[], groupOf: GroupOf): Checker[] {
  const fields = new StateFields(groupOf);
  const watch = ({ observe, deadline, ...checker }: Checker): Checker => ({
    ...checker,
    ...(observe && { observe: (view, report, run) => observe(view, report, fields.watch(run)) }),
    ...(deadline && { deadline: (run, observerOf) => deadline(fields.watch(run), observerOf) }),
  });
  return [...checkers.map((checker) => (checker.condition === undefined ? checker : watch(checker))), fields];
}

class StateFields {
  readonly #groupOf: GroupOf;
  readonly #groups = new Map<string, GroupFields>();
  /** Nonexistent fields that checks read on the node itself rather than on its state, such as `node.up`. */
  readonly #readOfNodes = new Set<string>();

  constructor(groupOf: GroupOf) {
    this.#groupOf = groupOf;
  }

  /** Returns a copy of `run` that wraps each property's `check` function to record the fields that it reads. */
  watch(run: CheckedRun): CheckedRun {
    return { ...run, watch: (property) => ({ ...property, check: this.#watchCheck(property.check, run.cluster) }) };
  }

  #watchCheck(check: Property['check'], cluster: CheckedCluster): Property['check'] {
    const memory = new Map<unknown, unknown>();
    let watched: ReturnType<CheckedCluster['view']> | undefined;
    let nodes: ReadonlyMap<NodeId | undefined, NodeView> | undefined;
    return (groups, moment, facts) => {
      watched ??= this.#watchNodes(cluster.view(this.#watchView(moment.view)));
      nodes ??= new Map(
        Object.values(watched)
          .flat()
          .map((each) => [each.id, each]),
      );
      const node = nodes.get(moment.node?.id);
      // Ignore this result, because the proxies alone can make a condition fail, for example if it clones a state.
      check(watched, { ...moment, node, memory }, facts);
      return check(groups, moment, facts);
    };
  }

  #watchNodes<Views extends object>(groups: Views): Views {
    const watch = (node: NodeView): NodeView => recording(node, this.#readOfNodes);
    for (const [name, group] of Object.entries(groups))
      Reflect.set(groups, name, Array.isArray(group) ? group.map(watch) : watch(group));
    return groups;
  }

  readonly observe: ObserverFactory = (view, report) => {
    const learn = (node: NodeId): void => {
      if (node >= 0) for (const field of Object.keys(view.stateOf(node) ?? {})) this.#fieldsOf(node).known.add(field);
    };
    return {
      onBoot: learn,
      afterEvent: learn,
      atTheEnd: () => {
        const unknown = [...this.#groups.values()].flatMap(({ read, known }) =>
          [...read].filter((field) => !known.has(field)),
        );
        for (const field of [...unknown, ...this.#readOfNodes]) report.sometimes(MISSING_FIELD + field);
      },
      save() {},
      load() {},
    };
  };

  #watchView(view: WorldView): WorldView {
    const stateOf = (node: NodeId): unknown => {
      const state = view.stateOf(node);
      return state?.constructor === Object ? recording(state, this.#fieldsOf(node).read) : state;
    };
    return new Proxy(view, {
      get(target, key: keyof WorldView) {
        if (key === 'stateOf') return stateOf;
        const member: unknown = target[key];
        return typeof member === 'function' ? member.bind(target) : member;
      },
    });
  }

  #fieldsOf(node: NodeId): GroupFields {
    const group = this.#groupOf(node);
    if (!this.#groups.has(group)) this.#groups.set(group, { read: new Set(), known: new Set() });
    return this.#groups.get(group)!;
  }
}

/** Returns a proxy that records reads of nonexistent members in `missing`. */
function recording<Target extends object>(watched: Target, missing: Set<string>): Target {
  return new Proxy(watched, {
    get(target, key) {
      if (typeof key === 'string' && !(key in target) && !PROBED_MEMBERS.includes(key)) missing.add(key);
      return Reflect.get(target, key);
    },
  });
}
