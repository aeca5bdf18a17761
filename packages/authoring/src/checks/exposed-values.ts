/**
 * Detects checks that read a value that no process exposes, such as `exposed.ordres`. The read itself can't throw,
 * because checks also run before a process has started.
 */
import { didYouMean, ScenarioError, UNEXPOSED, type ObserverFactory, type WorldView } from '@barksim/sim-core';
import { mapNodes, watchReads, type NodeView } from '../node-view.ts';
import type { CheckedCluster } from './check.ts';
import { NO_OBSERVER } from './observers.ts';
import type { Property } from './property.ts';

export class ExposedValues {
  readonly #cluster: CheckedCluster;
  /**
   * Whether reading a field that never appears in `state.exposed` is an error. False if a fault could have kept the
   * process from exposing it.
   */
  readonly #isStrict: boolean;
  readonly #locate: () => string | undefined;
  /** The `state.exposed` fields that checks have read, by run and node group. True if any read found a value. */
  readonly #reads = new WeakMap<WorldView, Map<string, Map<string, boolean>>>();

  constructor(cluster: CheckedCluster, isStrict: boolean, locate: () => string | undefined) {
    this.#cluster = cluster;
    this.#isStrict = isStrict;
    this.#locate = locate;
  }

  /** Wraps a property to record which fields of `state.exposed` it reads. */
  watch(property: Property): Property {
    return {
      ...property,
      check: (groups, moment, run) => {
        const nodes = mapNodes(groups, (node, group) => this.#watchNode(node, group, moment.view));
        let holds = false;
        try {
          const finding = property.check(nodes, moment, run);
          holds = finding === undefined;
          return finding;
        } finally {
          // If the check failed or returned undefined, a misspelled name is the likely cause.
          if (!holds && this.#isStrict) this.#refuseUnknown(moment.view);
        }
      },
    };
  }

  readonly observe: ObserverFactory = (view, report) => ({
    ...NO_OBSERVER,
    atTheEnd: () => {
      if (this.#isStrict) this.#refuseUnknown(view);
      for (const { name } of this.#findUnknown(view)) report.sometimes(UNEXPOSED + name);
    },
  });

  #watchNode(node: NodeView, group: string, view: WorldView): NodeView {
    if (this.#cluster.nodeKinds[node.id]!.canCheckpoint) return node;
    const { id, name, state, isUp, disk, clockMicros } = node;
    if (state?.exposed === undefined) return node;
    const reads = this.#reads.get(view) ?? new Map<string, Map<string, boolean>>();
    const names = reads.get(group) ?? new Map<string, boolean>();
    this.#reads.set(view, reads.set(group, names));
    const exposed = watchReads(state.exposed, (key) => names.set(key, names.get(key) === true || key in state.exposed));
    return { id, name, state: { ...state, exposed }, isUp, disk, clockMicros };
  }

  #findUnknown(view: WorldView): { group: string; name: string; known: string[] }[] {
    return [...(this.#reads.get(view) ?? [])].flatMap(([group, names]) => {
      const ids = this.#cluster.roster.groups[group]!;
      const known = [...new Set(ids.flatMap((id) => Object.keys(view.stateOf(id)?.exposed ?? {})))];
      return [...names].flatMap(([name, wasThere]) => (wasThere || known.includes(name) ? [] : { group, name, known }));
    });
  }

  #refuseUnknown(view: WorldView): void {
    const [unknown] = this.#findUnknown(view);
    if (unknown === undefined) return;
    const { group, name, known } = unknown;
    const hint = didYouMean(name, known) || `: call expose('${name}', …) when the program starts`;
    throw new ScenarioError(
      `a check reads exposed.${name}, which ${group} never exposed in a run without faults${hint}`,
      this.#locate(),
    );
  }
}
