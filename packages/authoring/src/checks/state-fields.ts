/**
 * Notices a condition that reads a field which nothing ever has, such as `!state.wentback` or `!node.up`. Only a plan with
 * `watchesFields` pays for this. Its conditions get proxies, so nothing else of that run counts.
 */
import { MISSING_FIELD, type NodeId, type ObserverFactory, type WorldView } from '@barksim/sim-core';
import { PROBED_MEMBERS, type NodeView } from '../node-view.ts';
import type { CheckedRun, Checker } from './check.ts';

/** Returns the checks for one world, with conditions whose reads are recorded. */
export function watchFields(checkers: readonly Checker[]): Checker[] {
  const fields = new StateFields();
  const watch = ({ observe, deadline, ...checker }: Checker): Checker => ({
    ...checker,
    ...(observe && { observe: (view, report, run) => observe(view, report, fields.watch(run)) }),
    ...(deadline && { deadline: (run, observerOf) => deadline(fields.watch(run), observerOf) }),
  });
  return [...checkers.map((checker) => (checker.condition === undefined ? checker : watch(checker))), fields];
}

class StateFields {
  readonly #read = new Set<string>();
  /** The members that conditions have read from a node itself, and that no node has. */
  readonly #readOfNodes = new Set<string>();
  /** The fields that any node has had after any event. */
  readonly #known = new Set<string>();

  /** Returns the run with nodes whose states record reads. */
  watch(run: CheckedRun): CheckedRun {
    const { roster, nodeKinds } = run.cluster;
    return {
      ...run,
      cluster: { roster, nodeKinds, view: (view) => this.#watchNodes(run.cluster.view(this.#watchView(view))) },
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
      if (node >= 0) for (const field of Object.keys(view.stateOf(node) ?? {})) this.#known.add(field);
    };
    return {
      onBoot: learn,
      afterEvent: learn,
      atTheEnd: () => {
        for (const field of this.#read) if (!this.#known.has(field)) report.sometimes(MISSING_FIELD + field);
        for (const member of this.#readOfNodes) report.sometimes(MISSING_FIELD + member);
      },
      save() {},
      load() {},
    };
  };

  #watchView(view: WorldView): WorldView {
    const stateOf = (node: NodeId): unknown => this.#watchState(view.stateOf(node));
    return new Proxy(view, {
      get(target, key: keyof WorldView) {
        const member: unknown = target[key];
        return key === 'stateOf' ? stateOf : typeof member === 'function' ? member.bind(target) : member;
      },
    });
  }

  #watchState(state: any): unknown {
    return state?.constructor === Object ? recording(state, this.#read) : state;
  }
}

/** Returns a proxy that adds the names of the missing members that are read to `missing`. */
function recording<Target extends object>(watched: Target, missing: Set<string>): Target {
  return new Proxy(watched, {
    get(target, key) {
      if (typeof key === 'string' && !(key in target) && !PROBED_MEMBERS.includes(key)) missing.add(key);
      return Reflect.get(target, key);
    },
  });
}
