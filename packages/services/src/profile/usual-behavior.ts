/** The behavior of services without faults. The plan keeps it, and the rules compare the end of a run with it. */
import type { ProfiledCall } from '@barksim/authoring/internal';
import type { Micros, Plan, RunReport } from '@barksim/sim-core';
import { count, listOf, recordOf, text } from '@barksim/sim-core/schema';
import { CALL_RATE_WINDOW } from '../watch/call-history.ts';
import type { ProfilingProbe } from '../watch/service-status.ts';

declare global {
  namespace Barksim {
    interface PlanFields {
      /** By group of processes: its most calls within two seconds of a run without faults. */
      readonly usualCalls?: Readonly<Record<string, number>>;
      /** By group of processes: the routes that it serves without errors in a run without faults. */
      readonly usualRoutes?: Readonly<Record<string, readonly string[]>>;
      /** The hashes of the kinds of lines that black boxes print all the time, with spaces between them. */
      readonly usualLines?: string;
    }
  }
}

export type UsualFields = Pick<Plan, 'usualCalls' | 'usualRoutes' | 'usualLines'>;
type RunEnd = Pick<RunReport, 'tested' | 'processes'>;

/** Checks these fields of a plan that comes from a file. */
export const USUAL_FIELDS = { usualCalls: recordOf(count), usualRoutes: recordOf(listOf(text)), usualLines: text };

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

  toPlan(calls: readonly ProfiledCall[], end: RunEnd): UsualFields {
    const [usualCalls, usualRoutes] = [countUsualCalls(calls), this.#usualRoutes(end)];
    return {
      ...(Object.keys(usualCalls).length > 0 && { usualCalls }),
      ...(Object.keys(usualRoutes).length > 0 && { usualRoutes }),
    };
  }

  /** If only some nodes of a group serve a route, the others may refuse it, as followers do. */
  #usualRoutes({ tested, processes }: RunEnd): Record<string, string[]> {
    const groups = [...this.#routes].flatMap(([group, nodes]) => {
      // A server may stop when its work is done.
      if (!Object.keys(tested.nodes[group] ?? {}).every((name) => processes[name]?.ports.length)) return [];
      const routes = [...nodes[0]!.keys()].filter((route) => nodes.every((each) => each.get(route) === true));
      return routes.length === 0 ? [] : [[group, routes] as const];
    });
    return Object.fromEntries(groups);
  }
}

function countUsualCalls(calls: readonly ProfiledCall[]): Record<string, number> {
  const sent = calls.filter(({ medium }) => medium === 'proxied' || medium === 'stream');
  const timesOf = (group: string): Micros[] => sent.flatMap((call) => (call.group === group ? call.times : []));
  const groups = new Set(sent.map(({ group }) => group));
  return Object.fromEntries([...groups].map((group) => [group, countBusiest(timesOf(group))]));
}

/** Returns the highest number of times within one window. */
function countBusiest(times: readonly Micros[]): number {
  const sorted = times.toSorted((left, right) => left - right);
  let [first, most] = [0, 0];
  for (const [last, time] of sorted.entries()) {
    while (sorted[first]! <= time - CALL_RATE_WINDOW) first += 1;
    most = Math.max(most, last - first + 1);
  }
  return most;
}
