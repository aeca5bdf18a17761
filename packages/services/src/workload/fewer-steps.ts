/** Tells the shrinker how the steps of a workload become simpler. */
import type { PlannedWork } from '@barksim/sim-core';
import { idOfStep, TEST_NODE, type PlannedStep } from './planned-steps.ts';

export const STEPS: PlannedWork<PlannedStep> = {
  node: TEST_NODE,
  itemsOf: ({ workload }) => workload?.steps ?? [],
  replaceItems: ({ workload }, steps) => ({ ...(workload && { workload: { ...workload, steps } }) }),
  idOf: idOfStep,
  sizesOf: (steps) => [steps.length, clientsOf(steps).length],

  /**
   * Removes all steps of one name at once, such as the reads. They may see the bug first, and violate another property. The
   * faults that only keep them from it could otherwise not be removed.
   */
  *removeSorts(all) {
    let steps = all;
    for (const name of new Set(all.map((step) => step.name))) {
      const fewer = steps.filter((step) => step.name !== name);
      if (yield fewer) steps = fewer;
    }
  },

  /** Gives all steps to one client, or else to two. */
  *simplify(steps) {
    const clients = clientsOf(steps);
    for (const count of [1, 2]) {
      if (clients.length <= count) return;
      if (yield steps.map((step) => ({ ...step, client: (clients.indexOf(step.client) % count) + 1 }))) return;
    }
  },

  /** Starts the steps together: all of them, the last half, the last quarter, and so on. */
  overlap(all) {
    const clients = clientsOf(all);
    const together = (step: PlannedStep, position: number): PlannedStep => ({
      ...step,
      client: clients[position % clients.length]!,
      atMicros: all[0]!.atMicros,
    });
    const lists: PlannedStep[][] = [];
    for (let count = all.length; count > 1; count = Math.ceil(count / 2)) lists.push(all.slice(-count).map(together));
    return lists;
  },
};

function clientsOf(steps: readonly PlannedStep[]): number[] {
  return [...new Set(steps.map(({ client }) => client))];
}
