/** Requires a workload's steps, recorded routes and writes to succeed. `StepWatch` collects the counts used here. */
import { describeOutcomes, isRuleOn, type Obligation, type RunReport, type Scenario } from '@barksim/sim-core';
import { isWriteRoute } from '@barksim/wire';
import { NO_REPLY, TEST_NODE, type StepActivity } from '../workload/planned-steps.ts';

const SHOWN_ROUTES = 3;

export function listSteps(report: RunReport, _runAgain: unknown, { disabledRules }: Scenario): Obligation[] {
  const recorded = recordedNamesIn(report);
  const written = Object.entries(report.tested.steps ?? {}).filter(([step]) => !recorded.has(step));
  return written.flatMap(([step, activity]) => {
    if (!isRuleOn(disabledRules, 'steps/succeed', step)) return [];
    const missing = describeUntested(step, activity);
    const ofStep: Obligation = {
      rule: 'steps/succeed',
      subject: step,
      missing: missing ?? describeStalled(step, activity),
      isIsolated: activity.failing !== undefined,
      // The test's output shows step errors but not responses, so it adds nothing to a failing route or quoted error.
      nodes: (activity.failing ?? activity.unexplained) === undefined ? [TEST_NODE] : [],
    };
    return missing === undefined ? [...listFailingRoutes(step, activity), ofStep] : [ofStep];
  });
}

function listFailingRoutes(step: string, activity: StepActivity): Obligation[] {
  return Object.entries(activity.failing ?? {}).map(([route, gists]) => {
    const [gist] = Object.keys(gists);
    const reply = gist === '' ? '' : ` The last response contained "${gist}".`;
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

/** Lists the recordings that don't exist. Their steps send nothing, so no request fails either. */
export function findMissingRecordings({ tested: { steps = {} } }: RunReport): Obligation[] {
  return Object.entries(steps).flatMap(([subject, { unreplayed }]) =>
    unreplayed === undefined ? [] : [{ rule: 'steps/succeed', subject, missing: Object.keys(unreplayed).join(' ') }],
  );
}

/** Requires at least one successful write if the scenario has a database, recorded requests or a write request. */
export function listWrites(report: RunReport): Obligation[] {
  if (report.tested.databases === undefined) return [];
  return [{ rule: 'writes/succeed', missing: hasWritten(report) ? undefined : describeUnwritten(report) }];
}

/** Whether a step changed data in the `no-faults` run. If there's no database, a successful write request counts. */
export function hasWritten({ tested: { steps = {}, databases = {} } }: RunReport): boolean {
  return Object.values(steps).some(({ effects, succeeded = {} }) =>
    Object.keys(databases).length > 0 ? effects?.changes === 1 : Object.keys(succeeded).some(isWriteRoute),
  );
}

/** Returns the names of the steps that replay a recording in its original order. */
function recordedNamesIn({ plan }: RunReport): Set<string> {
  return new Set(plan.workload?.steps.flatMap(({ name, request }) => (request === undefined ? [] : [name])));
}

function describeUntested(step: string, activity: StepActivity): string | undefined {
  const { outcomes = {}, unexplained, effects, unreplayed } = activity;
  if (unreplayed !== undefined) return Object.keys(unreplayed).join(' ');
  if (unexplained !== undefined)
    return (
      `The step '${step}' fails without any fault: ${Object.keys(unexplained)[0]}. ` +
      'Check its host and port. If the error is expected, catch it in the step.'
    );
  if (outcomes['ok'] === undefined) return `The step '${step}' never succeeds (${describeOutcomes(outcomes)}).`;
  if (effects?.sends === 0) return `The step '${step}' does nothing: it never sends a request or makes a call.`;
  return undefined;
}

function describeStalled(step: string, activity: StepActivity): string | undefined {
  // `listFailingRoutes` already reports routes that have never worked.
  const route = Object.keys(activity.stalled ?? {}).find((each) => activity.failing?.[each] === undefined);
  if (route === undefined) return undefined;
  const counts = describeOutcomes(activity.responses![route]!);
  return (
    `The step '${step}' stops working, although no fault is in effect: ${route} keeps failing, ` +
    `even after a long wait (${counts}). Fix the service, or raise its rate limit in the scenario.`
  );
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
    ? 'The recording contains only reads. Record some writes, or add a step that writes.'
    : undefined;
}

function statusesOf({ responses = {} }: StepActivity, route: string): string {
  const statuses = Object.keys(responses[route]!).filter((status) => status !== NO_REPLY);
  return statuses.length === 0 ? NO_REPLY : `status ${statuses.join(', ')}`;
}
