/** The rule `writes/succeed`: a service with routes that write is not tested until one of them has succeeded. */
import { addCounts, type Counts, type NodeGap, type RunReport } from '@barksim/sim-core';
import type { StepActivity } from '../planned-steps.ts';
import { isWriteRoute } from '../recording/routes.ts';

const SHOWN = 3;

/** `documented` has the routes of the project's OpenAPI document. */
export function findMissingWrites(report: RunReport, documented: () => readonly string[]): NodeGap[] {
  const { steps = {}, unexercised = {}, recordedWrites: { behindLogin, others } = {} } = report.tested;
  const recorded = recordedNamesIn(report);
  const written = Object.entries(steps).flatMap(([name, activity]) => (recorded.has(name) ? [] : [activity]));
  const { responses = {} } = written.reduce<StepActivity>(addCounts, {});
  const writes = Object.entries(responses).filter(([route]) => isWriteRoute(route));
  const usesHttp = recorded.size > 0 || Object.keys(responses).length > 0;
  if (!usesHttp || behindLogin?.['ok'] !== undefined || writes.some(([, statuses]) => hasSuccess(statuses))) return [];
  if (others?.['ok'] !== undefined) return gapOf('No write behind the login succeeds.', Object.keys(behindLogin ?? {}));
  const refusals = [
    ...Object.keys({ ...others, ...behindLogin }),
    ...writes.map(([route, statuses]) => `${route} gets status ${Object.keys(statuses).join(', ')}.`),
  ];
  if (refusals.length > 0) return gapOf('No write succeeds.', refusals);
  const unused = [...new Set([...Object.keys(unexercised), ...documented()])].filter(isWriteRoute);
  return gapOf(
    'No write succeeds, because the workload only reads. Add a step that writes, or record some with `barksim record`.',
    unused.slice(0, 1).map((route) => `The OpenAPI document has routes that write, such as ${route}.`),
  );
}

/** Returns the steps that have played a recording in its order. */
export function recordedNamesIn({ plan }: RunReport): Set<string> {
  return new Set(plan.workload?.steps.flatMap(({ name, request }) => (request === undefined ? [] : [name])));
}

function hasSuccess(statuses: Counts): boolean {
  return Object.keys(statuses).some((status) => Number(status) < 400);
}

function gapOf(verdict: string, reasons: readonly string[]): NodeGap[] {
  const more = reasons.length > SHOWN ? [`And ${reasons.length - SHOWN} more.`] : [];
  return reasons.length === 0
    ? []
    : [{ rule: 'writes/succeed', text: [verdict, ...reasons.slice(0, SHOWN), ...more].join(' ') }];
}
