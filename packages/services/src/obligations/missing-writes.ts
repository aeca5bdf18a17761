/** The rule `writes/succeed`: a service that can write is not tested until a write has succeeded. */
import { addCounts, type Counts, type Obligation, type RunReport } from '@barksim/sim-core';
import { isWriteRoute, servedRouteOf } from '@barksim/wire';
import type { ServiceStatus } from '../watch/service-status.ts';
import { TEST_NODE, type RecordedWrites, type StepActivity } from '../workload/planned-steps.ts';

const SHOWN = 3;
const ONLY_READS = 'The recording only reads. Record requests that write, or add a step that does.';

export function findMissingWrites(report: RunReport): Obligation[] {
  const { steps = {}, recordedWrites: { behindLogin = {}, others = {} } = {} } = report.tested;
  const recorded = recordedNamesIn(report);
  const handWritten = Object.entries(steps).flatMap(([name, activity]) => (recorded.has(name) ? [] : [activity]));
  const { responses = {} } = handWritten.reduce<StepActivity>(addCounts, {});
  const writes = Object.entries(responses).filter(([route]) => isWriteRoute(route));
  const succeeded = writes.flatMap(([route, statuses]) => (hasSuccess(statuses) ? [servedRouteOf(route)] : []));
  const failed = writes.filter(([, statuses]) => !hasSuccess(statuses));
  // A route that also works without a login, such as the login itself, is not behind it.
  const openRoutes = Object.keys(report.processes).flatMap((name) => statusOf(report, name).openWrites ?? []);
  if (workingSteps(behindLogin).length > 0 || succeeded.some((route) => !openRoutes.includes(route))) return [];
  const open = workingSteps(others);
  if (open.length > 0 || succeeded.length > 0)
    return gapOf('No write behind the login succeeds.', [
      ...reasonsIn(behindLogin, open),
      ...failed.filter(([, statuses]) => 401 in statuses || 403 in statuses).map(describeWrite),
    ]);
  return gapOf('No write succeeds.', [
    ...reasonsIn(others),
    ...reasonsIn(behindLogin),
    ...failed.map(describeWrite),
    ...(recorded.size > 0 && report.tested.recordedWrites === undefined ? [ONLY_READS] : []),
    ...(recorded.size === 0 && writes.length === 0 && Object.keys(responses).length > 0
      ? describeUnwritten(report)
      : []),
  ]);
}

function statusOf({ processes }: RunReport, node: string): Partial<ServiceStatus> {
  return processes[node] ?? {};
}

function describeWrite([route, statuses]: [string, Counts]): string {
  return `${route} gets status ${Object.keys(statuses).join(', ')}.`;
}

/** Names the groups that the test calls, and that have routes that write. */
function describeUnwritten(report: RunReport): string[] {
  const { nodes } = report.tested;
  return Object.keys(nodes[TEST_NODE]?.[TEST_NODE]?.requests ?? {})
    .filter((group) => Object.keys(nodes[group] ?? {}).some((name) => statusOf(report, name).hasWriteRoutes))
    .map((group) => `${group} has routes that write, but the workload only reads. Add a step that writes.`);
}

/** Returns the steps that have played a recording in its order. */
export function recordedNamesIn({ plan }: RunReport): Set<string> {
  return new Set(plan.workload?.steps.flatMap(({ name, request }) => (request === undefined ? [] : [name])));
}

function workingSteps(writes: RecordedWrites): string[] {
  return Object.keys(writes).filter((step) => 'ok' in writes[step]!);
}

function reasonsIn(writes: RecordedWrites, exceptSteps: readonly string[] = []): string[] {
  const steps = Object.keys(writes).filter((step) => !exceptSteps.includes(step));
  return steps.flatMap((step) => Object.keys(writes[step]!).map((reason) => `${step}: ${reason}`));
}

function hasSuccess(statuses: Counts): boolean {
  return Object.keys(statuses).some((status) => Number(status) < 400);
}

/** Returns no gap without a reason. */
function gapOf(verdict: string, reasons: readonly string[]): Obligation[] {
  const more = reasons.length > SHOWN ? [`And ${reasons.length - SHOWN} more.`] : [];
  return reasons.length === 0
    ? []
    : [{ rule: 'writes/succeed', missing: [verdict, ...reasons.slice(0, SHOWN), ...more].join(' ') }];
}
