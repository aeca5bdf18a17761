/** The rule `writes/succeed`: a workload with a write or a recording tests nothing until a write has succeeded. */
import { addCounts, type Counts, type NodeGap, type RunReport } from '@barksim/sim-core';
import type { RecordedWrites, StepActivity } from '../planned-steps.ts';
import { isWriteRoute } from '../recording/routes.ts';

const SHOWN = 3;
const ONLY_READS = 'The recording only reads. Record requests that write, or add a step that does.';

export function findMissingWrites(report: RunReport): NodeGap[] {
  const { steps = {}, recordedWrites: { behindLogin = {}, others = {} } = {} } = report.tested;
  const recorded = recordedNamesIn(report);
  const handWritten = Object.entries(steps).flatMap(([name, activity]) => (recorded.has(name) ? [] : [activity]));
  const { responses = {} } = handWritten.reduce<StepActivity>(addCounts, {});
  const writes = Object.entries(responses).filter(([route]) => isWriteRoute(route));
  if (workingSteps(behindLogin).length > 0 || writes.some(([, statuses]) => hasSuccess(statuses))) return [];
  // A route that also works without a login, such as the login itself, is not behind it.
  const open = workingSteps(others);
  if (open.length > 0) return gapOf('No write behind the login succeeds.', reasonsIn(behindLogin, open));
  return gapOf('No write succeeds.', [
    ...reasonsIn(others),
    ...reasonsIn(behindLogin),
    ...writes.map(([route, statuses]) => `${route} gets status ${Object.keys(statuses).join(', ')}.`),
    ...(recorded.size > 0 && report.tested.recordedWrites === undefined ? [ONLY_READS] : []),
  ]);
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
function gapOf(verdict: string, reasons: readonly string[]): NodeGap[] {
  const more = reasons.length > SHOWN ? [`And ${reasons.length - SHOWN} more.`] : [];
  return reasons.length === 0
    ? []
    : [{ rule: 'writes/succeed', text: [verdict, ...reasons.slice(0, SHOWN), ...more].join(' ') }];
}
