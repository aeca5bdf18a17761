/** Removes or simplifies the parts of a workload that a failure doesn't need. */
import type { PlannedWork, SimplerItems, WorkItem } from '@barksim/sim-core';
import {
  changePlan,
  firstFailing,
  withoutParts,
  type FailingRun,
  type Stage,
  type StageContext,
} from './failing-run.ts';

export function* removeWork(start: FailingRun, { work }: StageContext): Stage {
  if (work === undefined) return start;
  const smallest = yield* tryItems(start, work, removeParts(work.itemsOf(start.plan)));
  return yield* tryItems(smallest, work, work.simplify(work.itemsOf(smallest.plan)));
}

export function* removeWorkKinds(start: FailingRun, { work }: StageContext): Stage {
  return work === undefined ? start : yield* tryItems(start, work, work.removeCategories(work.itemsOf(start.plan)));
}

/** Tries concurrent workload steps with no faults, in case the faults only mattered by making steps overlap. */
export function* overlapWork(start: FailingRun, { work }: StageContext): Stage {
  const { plan } = start;
  if (work === undefined || plan.faults.length === 0) return start;
  const changes = work.overlap(work.itemsOf(plan)).map((items) => work.replaceItems(plan, items));
  return yield* firstFailing(
    start,
    changes.map((change) => changePlan(start, { faults: [], ...change })),
  );
}

function* removeParts(all: readonly WorkItem[]): SimplerItems<WorkItem> {
  let items = all;
  for (const fewer of withoutParts(() => items)) if (yield fewer) items = fewer;
}

function* tryItems(start: FailingRun, work: PlannedWork, lists: SimplerItems<WorkItem>): Stage {
  let smallest = start;
  for (let list = lists.next(); list.done !== true;) {
    const failing = yield changePlan(smallest, work.replaceItems(smallest.plan, list.value));
    smallest = failing ?? smallest;
    list = lists.next(failing !== undefined);
  }
  return smallest;
}
