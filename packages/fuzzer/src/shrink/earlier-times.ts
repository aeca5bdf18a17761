/** Moves the faults and the work of a plan to earlier times. */
import type { Fault, Micros, Plan } from '@barksim/sim-core';
import { changePlan, type FailingRun, type Stage, type StageContext } from './failing-run.ts';
import { stepsOf } from './fewer-steps.ts';

/** Removes the time before the first fault or step, or half of it. Nothing starts earlier than in the run as found. */
export function* startEarlier(start: FailingRun, { found }: StageContext): Stage {
  const idleMicros = firstMicrosOf(start) - firstMicrosOf(found);
  if (!Number.isFinite(idleMicros) || idleMicros <= 0) return start;
  for (const byMicros of [idleMicros, Math.floor(idleMicros / 2)]) {
    const failing = yield changePlan(start, movedEarlier(start.plan, 0, byMicros), start.events + 1);
    if (failing !== undefined) return failing;
  }
  return start;
}

function firstMicrosOf(run: FailingRun): Micros {
  return Math.min(...run.plan.faults.map(({ at }) => at), ...stepsOf(run).map(({ atMicros }) => atMicros));
}

/** Returns the start of a fault, and its end if it has one. */
export function timesOf(fault: Fault): Micros[] {
  return 'until' in fault && typeof fault.until === 'number' ? [fault.at, fault.until] : [fault.at];
}

/** Returns the change of a plan that moves all its times after `afterMicros`. */
export function movedEarlier({ inputs, workload, faults }: Plan, afterMicros: Micros, byMicros: Micros): Partial<Plan> {
  const moved = (time: Micros): Micros => (time > afterMicros ? time - byMicros : time);
  const moveAll = <Timed extends { readonly atMicros: Micros }>(list: readonly Timed[]): Timed[] =>
    list.map((each) => ({ ...each, atMicros: moved(each.atMicros) }));
  return {
    ...(inputs && { inputs: moveAll(inputs) }),
    ...(workload && { workload: { ...workload, steps: moveAll(workload.steps) } }),
    faults: faults.map((fault) => {
      const [at, until] = timesOf(fault).map(moved);
      return { ...fault, at: at!, ...(until !== undefined && { until }) };
    }),
  };
}
