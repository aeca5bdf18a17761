/** Shrinking stages that simplify a plan based on which faults had an effect and when. Each needs at most one run. */
import { SECOND, type Fault, type RunReport } from '@barksim/sim-core';
import { changePlan, type FailingRun, type Stage, type StageContext } from './failing-run.ts';

/** How long to keep a fault active after the last call that it hit, since some only act once the reply arrives. */
const REPLY_MICROS = SECOND;

/** Removes faults and workload steps that didn't start before the violation, and call faults that hit nothing. */
export function* removeUnused(start: FailingRun, { work }: StageContext): Stage {
  const { plan, faultsFired, atMicros } = start;
  const faults = plan.faults.filter((fault, position) => {
    if (fault.kind === 'call-fault') return callsOf(start, position).length > 0;
    return faultsFired.includes(fault) && fault.at <= atMicros;
  });
  const items = work?.itemsOf(plan) ?? [];
  const started = items.filter((item) => item.atMicros <= atMicros);
  if (faults.length === plan.faults.length && started.length === items.length) return start;
  return (yield changePlan(start, { faults, ...work?.replaceItems(plan, started) })) ?? start;
}

/**
 * Rewrites "the seventh call" as "the first call after this time", so that the fault still hits the same call once
 * earlier faults and work are removed.
 */
export function* targetByTime(start: FailingRun): Stage {
  return yield* changeCallFaults(start, (fault, calls) => {
    const { atMicros, previousMicros } = calls[0]!;
    const counted = { ...fault, ...(fault.count !== undefined && { count: calls.length }) };
    if (previousMicros === undefined || atMicros - previousMicros < 2) return counted;
    return { ...counted, occurrence: 1, at: Math.floor((previousMicros + atMicros) / 2) };
  });
}

/** Ends each call fault soon after its last effect, so that the run can finish earlier. */
export function* endAfterEffects(start: FailingRun): Stage {
  return yield* changeCallFaults(start, (fault, calls) => {
    const endMicros = calls.at(-1)!.atMicros + (fault.durationMicros ?? 0) + REPLY_MICROS;
    return fault.until === undefined || fault.until <= endMicros ? fault : { ...fault, until: endMicros };
  });
}

type AffectedCalls = RunReport['affectedCalls'];

/** Applies `change` to every call fault that hit at least one call. */
function* changeCallFaults(
  start: FailingRun,
  change: (fault: Extract<Fault, { kind: 'call-fault' }>, calls: AffectedCalls) => Fault,
): Stage {
  const faults = start.plan.faults.map((fault, position) => {
    const calls = callsOf(start, position);
    return fault.kind === 'call-fault' && calls.length > 0 ? change(fault, calls) : fault;
  });
  if (JSON.stringify(faults) === JSON.stringify(start.plan.faults)) return start;
  return (yield changePlan(start, { faults })) ?? start;
}

function callsOf({ affectedCalls, atMicros }: FailingRun, position: number): AffectedCalls {
  return affectedCalls.filter((call) => call.position === position && call.atMicros <= atMicros);
}
