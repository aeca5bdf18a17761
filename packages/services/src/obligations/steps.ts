/** The obligations of the steps of a workload, of its recorded routes, and of its writes. `StepWatch` counts their facts. */
import { describeOutcomes, isRuleOn, type Obligation, type RunReport, type Scenario } from '@barksim/sim-core';
import { isWriteRoute } from '@barksim/wire';
import { NO_REPLY, TEST_NODE, type StepActivity } from '../workload/planned-steps.ts';

const SHOWN_ROUTES = 3;

export function listSteps(report: RunReport, _runAgain: unknown, { disabledRules }: Scenario): Obligation[] {
  const recorded = recordedNamesIn(report);
  const written = Object.entries(report.tested.steps ?? {}).filter(([step]) => !recorded.has(step));
  return written.flatMap(([step, activity]) => {
    if (!isRuleOn(disabledRules, 'steps/succeed', step)) return [];
    const missing = describeUntested(step, activity, report);
    const ofStep: Obligation = {
      rule: 'steps/succeed',
      subject: step,
      missing: missing ?? describeStalled(step, activity),
      isIsolated: activity.failing !== undefined,
      // The output of the test has the errors of its steps, but not their replies.
      nodes: activity.failing === undefined ? [TEST_NODE] : [],
    };
    return missing === undefined ? [...listFailingRoutes(step, activity), ofStep] : [ofStep];
  });
}

function listFailingRoutes(step: string, activity: StepActivity): Obligation[] {
  return Object.entries(activity.failing ?? {}).map(([route, gists]) => {
    const [gist] = Object.keys(gists);
    const reply = gist === '' ? '' : ` Its last reply has "${gist}".`;
    const missing = `The step '${step}' requests ${route}, which never succeeds (${statusesOf(activity, route)}).`;
    return { rule: 'steps/succeed', subject: route, missing: missing + reply, isIsolated: true };
  });
}

export function listRecordedRoutes(report: RunReport): Obligation[] {
  return [...recordedNamesIn(report)].map((route) => {
    const activity = report.tested.steps?.[route] ?? {};
    const reasons = Object.keys(activity.unreplayed ?? {}).join(' ');
    const missing = reasons === '' ? undefined : `The recorded route ${route} never succeeds. ${reasons}`;
    return {
      rule: 'steps/succeed',
      subject: route,
      missing: missing ?? describeStalled(route, activity),
      isIsolated: missing !== undefined,
    };
  });
}

/** A workload declares that it writes by a database, by a recording, or by a request that writes. */
export function listWrites(report: RunReport): Obligation[] {
  if (report.tested.databases === undefined) return [];
  return [{ rule: 'writes/succeed', missing: hasWritten(report) ? undefined : describeUnwritten(report) }];
}

/** Whether a step of the seed `no-faults` has changed data. Only without a database, the reply to a write decides. */
export function hasWritten({ tested: { steps = {}, databases = {} } }: RunReport): boolean {
  return Object.values(steps).some(({ effects, succeeded = {} }) =>
    Object.keys(databases).length > 0 ? effects?.changes === 1 : Object.keys(succeeded).some(isWriteRoute),
  );
}

/** Returns the steps that have played a recording in its order. */
function recordedNamesIn({ plan }: RunReport): Set<string> {
  return new Set(plan.workload?.steps.flatMap(({ name, request }) => (request === undefined ? [] : [name])));
}

function describeUntested(step: string, activity: StepActivity, { inconclusive }: RunReport): string | undefined {
  const { outcomes = {}, errors = {}, effects, unreplayed } = activity;
  if (unreplayed !== undefined) return Object.keys(unreplayed).join(' ');
  // The test process has then seen that no fault or crash explains the error.
  if (outcomes['unknown'] !== undefined && inconclusive.length > 0)
    return `The step '${step}' fails without any fault (${describeOutcomes(errors)}). If it may, catch the error in the step.`;
  if (outcomes['ok'] === undefined) return `The step '${step}' never succeeds (${describeOutcomes(outcomes)}).`;
  if (effects?.sends === 0) return `The step '${step}' does nothing: it sends no request, and makes no call.`;
  return undefined;
}

function describeStalled(step: string, activity: StepActivity): string | undefined {
  // A route that has never worked has its own obligation.
  const route = Object.keys(activity.stalled ?? {}).find((each) => activity.failing?.[each] === undefined);
  if (route === undefined) return undefined;
  const counts = describeOutcomes(activity.responses![route]!);
  return `The step '${step}' stops working, although no fault is in effect: ${route} gets no real answer any more, even after a long wait (${counts}). Repair the service, or raise its rate limit in the scenario.`;
}

function describeUnwritten(report: RunReport): string | undefined {
  const { steps = {}, databases = {} } = report.tested;
  const writes = Object.values(steps).flatMap((activity) =>
    Object.keys(activity.responses ?? {})
      .filter(isWriteRoute)
      .map((route) => ` ${route} gets ${statusesOf(activity, route)}.`),
  );
  const shown = [...new Set(writes)].slice(0, SHOWN_ROUTES).join('');
  if (Object.keys(databases).length > 0)
    return `No step changes any data in ${Object.keys(databases).join(' or ')}.${shown || ' Add a step that writes.'}`;
  if (shown !== '') return `No write succeeds.${shown}`;
  return recordedNamesIn(report).size > 0
    ? 'The recording only reads. Record requests that write, or add a step that does.'
    : undefined;
}

function statusesOf({ responses = {} }: StepActivity, route: string): string {
  const statuses = Object.keys(responses[route]!).filter((status) => status !== NO_REPLY);
  return statuses.length === 0 ? NO_REPLY : `status ${statuses.join(', ')}`;
}
