/** The behavior of services without faults. The plan keeps it, and the rules compare the end of a run with it. */
import type { Plan, RunReport } from '@barksim/sim-core';
import { listOf, recordOf, text } from '@barksim/sim-core/schema';
import type { ProfilingProbe } from '../watch/service-status.ts';

declare global {
  namespace Barksim {
    interface PlanFields {
      /** By group of processes: the routes that it serves without errors in a run without faults. */
      readonly usualRoutes?: Readonly<Record<string, readonly string[]>>;
      /** The hashes of the kinds of lines that black boxes print all the time, with spaces between them. */
      readonly usualLines?: string;
    }
  }
}

export type UsualFields = Pick<Plan, 'usualRoutes' | 'usualLines'>;
type RunEnd = Pick<RunReport, 'tested' | 'processes'>;

/** Checks these fields of a plan that comes from a file. */
export const USUAL_FIELDS = { usualRoutes: recordOf(listOf(text)), usualLines: text };

/** Watches the profiling run. */
export class UsualBehavior {
  /** By group, for each of its nodes: the routes that have worked, and whether they have not failed since. */
  readonly #routes = new Map<string, Map<string, boolean>[]>();

  /** Returns the further methods of the probe of one node. */
  watchNode(group: string): Pick<ProfilingProbe, 'watchAnswer'> {
    const routes = new Map<string, boolean>();
    this.#routes.set(group, [...(this.#routes.get(group) ?? []), routes]);
    return {
      watchAnswer(route, isError) {
        // A server may fail while it starts.
        if (isError ? routes.has(route) : !routes.has(route)) routes.set(route, !isError);
      },
    };
  }

  /** If only some nodes of a group serve a route, the others may refuse it, as followers do. */
  toPlan({ tested, processes }: RunEnd): UsualFields {
    const groups = [...this.#routes].flatMap(([group, nodes]) => {
      // A server may stop when its work is done.
      if (!Object.keys(tested.nodes[group] ?? {}).every((name) => processes[name]?.ports.length)) return [];
      const routes = [...nodes[0]!.keys()].filter((route) => nodes.every((each) => each.get(route) === true));
      return routes.length === 0 ? [] : [[group, routes] as const];
    });
    return groups.length === 0 ? {} : { usualRoutes: Object.fromEntries(groups) };
  }
}
