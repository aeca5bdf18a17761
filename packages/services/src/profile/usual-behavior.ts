/** How services behave without faults. It's stored in the plan, as a baseline for the end-of-run rules. */
import type { Plan, RunReport } from '@barksim/sim-core';
import { maskName } from '@barksim/sim-core/internal';
import { listOf, recordOf, text } from '@barksim/sim-core/schema';
import type { ProfilingProbe } from '../watch/service-status.ts';

declare global {
  namespace Barksim {
    interface PlanFields {
      /** The routes that each group serves without errors in a run without faults. */
      readonly usualRoutes?: Readonly<Record<string, readonly string[]>>;
      /** Space-separated hashes of the log line patterns that Linux programs routinely print. Reports omit them. */
      readonly usualLines?: string;
    }
  }
}

export type UsualFields = Pick<Plan, 'usualRoutes' | 'usualLines'>;
type RunEnd = Pick<RunReport, 'tested' | 'processes'>;

/** Validators for `usualRoutes` and `usualLines`, used when a plan is read from a file. */
export const USUAL_FIELDS = { usualRoutes: recordOf(listOf(text)), usualLines: text };

/** Records which routes work during the initial fault-free run. */
export class UsualBehavior {
  /** For each group, one map per node. A route is set to true when it first succeeds, and false if it later fails. */
  readonly #routes = new Map<string, Map<string, boolean>[]>();
  /** Redacts credentials in route names. It is applied at the end of the run, when all credentials are known. */
  #mask = (text: string): string => text;

  /** Returns a callback that records, for one node, whether each route responds without errors. */
  watchNode(group: string): Pick<ProfilingProbe, 'watchAnswer'> {
    const routes = new Map<string, boolean>();
    this.#routes.getOrInsert(group, []).push(routes);
    return {
      watchAnswer: (route, isError, mask = this.#mask) => {
        this.#mask = mask;
        // Ignore errors before the first success, because the server may still be starting.
        if (isError ? routes.has(route) : !routes.has(route)) routes.set(route, !isError);
      },
    };
  }

  /**
   * Returns the routes that work on every node in a group. Routes that only work on some are left out, because a node
   * such as a follower may reject them on purpose.
   */
  toPlan({ tested, processes }: RunEnd): UsualFields {
    const groups = [...this.#routes].flatMap(([group, nodes]) => {
      // A server may stop when its work is done.
      if (!Object.keys(tested.nodes[group] ?? {}).every((name) => processes[name]?.ports.length)) return [];
      const routes = [...nodes[0]!.keys()].filter((route) => nodes.every((each) => each.get(route) === true));
      return routes.length === 0 ? [] : [[group, routes.map((route) => maskName(route, this.#mask))] as const];
    });
    return groups.length === 0 ? {} : { usualRoutes: Object.fromEntries(groups) };
  }
}
