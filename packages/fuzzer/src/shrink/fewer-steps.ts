/** Removes the steps and clients of a workload that a failure does not need. */
import type { PlannedStep } from '@barksim/sim-core';
import { changePlan, type Candidate, type FailingRun, type Stage } from './failing-run.ts';

export function* removeSteps(start: FailingRun): Stage {
  let smallest = start;
  // Halves, quarters, …, single steps, each from the last step to the first.
  for (let size = stepsOf(start).length; size >= 1; size >>= 1) {
    for (let end = stepsOf(smallest).length; end > 0; end -= size) {
      const steps = stepsOf(smallest).filter((_, position) => position < end - size || position >= end);
      smallest = (yield withSteps(smallest, steps)) ?? smallest;
    }
  }
  for (const count of [1, 2]) {
    const clients = [...new Set(stepsOf(smallest).map(({ client }) => client))];
    if (clients.length <= count) break;
    const steps = stepsOf(smallest).map((step) => ({ ...step, client: (clients.indexOf(step.client) % count) + 1 }));
    smallest = (yield withSteps(smallest, steps)) ?? smallest;
  }
  return smallest;
}

/**
 * Removes all steps of one name at once, such as the reads. They may see the bug first, and violate another property. The
 * faults that only keep them from it could otherwise not be removed.
 */
export function* removeKindsOfSteps(start: FailingRun): Stage {
  let smallest = start;
  for (const name of new Set(stepsOf(start).map((step) => step.name))) {
    const steps = stepsOf(smallest).filter((step) => step.name !== name);
    if (steps.length > 0) smallest = (yield withSteps(smallest, steps)) ?? smallest;
  }
  return smallest;
}

export function stepsOf({ plan }: FailingRun): readonly PlannedStep[] {
  return plan.workload?.steps ?? [];
}

function withSteps(run: FailingRun, steps: readonly PlannedStep[]): Candidate {
  return changePlan(run, { workload: { ...run.plan.workload!, steps } });
}
