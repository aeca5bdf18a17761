/** Moves a plan's faults and workload to earlier times. */
import { maxSetbackAt, precedesBoot, type Fault, type Micros, type Plan, type PlannedWork } from '@barksim/sim-core';
import { moveFaults } from '@barksim/sim-core/internal';
import { changePlan, type FailingRun, type Stage, type StageContext } from './failing-run.ts';

/** Shifts the plan earlier, to remove all or half of the idle time that shrinking has left at its start. */
export function* startEarlier(start: FailingRun, { found, work }: StageContext): Stage {
  const afterBoot = found.plan.faults.filter((fault) => !precedesBoot(fault));
  const idleMicros = firstMicrosOf(start.plan, work) - firstMicrosOf({ ...found.plan, faults: afterBoot }, work);
  if (!Number.isFinite(idleMicros) || idleMicros <= 0) return start;
  for (const byMicros of [idleMicros, Math.floor(idleMicros / 2)]) {
    const failing = yield changePlan(start, movedEarlier(start.plan, 0, byMicros, work), start.events + 1);
    if (failing !== undefined) return failing;
  }
  return start;
}

function firstMicrosOf(plan: Plan, work: PlannedWork | undefined): Micros {
  return Math.min(...plan.faults.map(({ at }) => at), ...(work?.itemsOf(plan) ?? []).map(({ atMicros }) => atMicros));
}

/** Returns a plan update that moves everything after `afterMicros` earlier by `byMicros`. */
export function movedEarlier(plan: Plan, afterMicros: Micros, byMicros: Micros, work?: PlannedWork): Partial<Plan> {
  const { inputs, faults } = plan;
  const moved = (time: Micros): Micros => (time > afterMicros ? time - byMicros : time);
  const moveAll = <Timed extends { readonly atMicros: Micros }>(list: readonly Timed[]): Timed[] =>
    list.map((each) => ({ ...each, atMicros: moved(each.atMicros) }));
  return {
    ...(inputs && { inputs: moveAll(inputs) }),
    ...work?.replaceItems(plan, moveAll(work.itemsOf(plan))),
    faults: moveFaults(faults, moved).map((fault, position) =>
      keepsClockPositive(faults[position]!) && !keepsClockPositive(fault) ? faults[position]! : fault,
    ),
  };
}

function keepsClockPositive(fault: Fault): boolean {
  return fault.kind !== 'clock-step' || -fault.stepMicros <= maxSetbackAt(fault.at);
}
