/** The obligations of the steps of a workload, and of the routes that they request. */
import { addCounts, describeOutcomes, type Counts, type Obligation, type RunReport } from '@barksim/sim-core';
import { servedRouteOf } from '@barksim/wire';
import type { ServiceStatus } from '../watch/service-status.ts';
import { TEST_NODE, type StepActivity } from '../workload/planned-steps.ts';
import { recordedNamesIn } from './missing-writes.ts';
import { nodesOf } from './processes.ts';

/** A route counts as broken after this many server errors in a row. */
const BROKEN_AFTER = 3;

/** A recorded request that fails has a warning instead. */
export function findFailedSteps(report: RunReport): Obligation[] {
  const { steps = {} } = report.tested;
  const recorded = recordedNamesIn(report);
  const all = Object.values(steps).reduce<StepActivity>(addCounts, {}).responses ?? {};
  return Object.entries(steps).flatMap(([step, { outcomes = {}, errors = {}, responses = {} }]): Obligation[] => {
    if (recorded.has(step)) return [];
    const gap = { rule: 'steps/succeed', subject: step, nodes: [TEST_NODE] } as const;
    // The test process has then seen that no fault or crash explains the error.
    if (outcomes['unknown'] !== undefined && report.inconclusive.length > 0) {
      const missing = `The step '${step}' fails without any fault (${describeOutcomes(errors)}). If it may, catch the error in the step.`;
      return [{ ...gap, missing }];
    }
    if (outcomes['ok'] === undefined)
      return [{ ...gap, missing: `The step '${step}' never succeeds (${describeOutcomes(outcomes)}).` }];
    const route = findFailingRoute(Object.keys(responses), all);
    if (route === undefined) return [];
    return [
      {
        ...gap,
        missing: `The step '${step}' requests ${route}, which never succeeds (${describeStatuses(all[route]!)}).`,
      },
    ];
  });
}

/** A step may check that a request is refused. It tests nothing if no step ever gets through to any of its routes. */
function findFailingRoute(routes: readonly string[], responses: Readonly<Record<string, Counts>>): string | undefined {
  const staysAbove = (least: number) => (route: string) =>
    Object.keys(responses[route]!).every((status) => Number(status) >= least);
  return routes.every(staysAbove(400)) ? routes[0] : routes.find(staysAbove(500));
}

function describeStatuses(statuses: Counts): string {
  return `status ${Object.keys(statuses).join(', ')}`;
}

/** Runs with faults cannot report such a route: `process/recovers` judges only those that work without faults. */
export function findBrokenRoutes(report: RunReport): Obligation[] {
  // A recorded request may lack its data, or repeat a write that works only once. It has a warning instead.
  const replayed = [...recordedNamesIn(report)].flatMap((step) =>
    Object.keys(report.tested.steps?.[step]?.responses ?? {}).map(servedRouteOf),
  );
  return nodesOf(report).flatMap(({ name, group }) =>
    Object.entries((report.processes[name] as ServiceStatus | undefined)?.brokenRoutes ?? {}).flatMap(
      ([route, { count, status }]): Obligation[] => {
        const missing = `${route} stops working without any fault: ${name} answers its last ${count} requests with a server error (status ${status ?? 'none'}).`;
        return count < BROKEN_AFTER || replayed.includes(route)
          ? []
          : [{ rule: 'process/recovers', subject: group, missing, nodes: [name] }];
      },
    ),
  );
}
