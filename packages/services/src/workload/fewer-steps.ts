/** The ways in which the shrinker can simplify a workload: fewer steps, fewer clients, or simultaneous steps. */
import type { PlannedWork, WorkItem } from '@barksim/sim-core';
import { TEST_NODE, type PlannedStep } from './planned-steps.ts';

export const STEPS: PlannedWork = {
  node: TEST_NODE,
  itemsOf: ({ workload }) =>
    [...(workload?.steps ?? []), ...(workload?.bursts ?? [])].toSorted((a, b) => a.atMicros - b.atMicros),

  replaceItems({ workload }, items) {
    if (workload === undefined) return {};
    const bursts = items.filter((item) => !isStep(item));
    return { workload: { ...workload, steps: items.filter(isStep), ...(workload.bursts && { bursts }) } };
  },

  sizesOf: (items) => [items.length, clientsOf(items).length],

  /**
   * Removes all steps with the same name together, such as every read. This can make a fault unnecessary.
   *
   * For example, suppose that a partition only matters because it blocks the reads, which would otherwise fail a
   * different check first. Once all reads are gone, the shrinker can remove the partition too.
   */
  *removeCategories(all) {
    let items = all;
    for (const name of new Set(all.map(nameOf))) {
      const fewer = items.filter((item) => nameOf(item) !== name);
      if (yield fewer) items = fewer;
    }
  },

  /** Tries assigning all steps to one client, and then to two. */
  *simplify(items) {
    const clients = clientsOf(items);
    for (const count of [1, 2]) {
      if (clients.length <= count) return;
      const reassign = (step: PlannedStep) => ({ ...step, client: (clients.indexOf(step.client) % count) + 1 });
      if (yield items.map((item) => (isStep(item) ? reassign(item) : item))) return;
    }
  },

  /** Returns candidate workloads whose steps all start at once: every step, the last half, the last quarter, etc. */
  overlap(items) {
    const all = items.filter(isStep);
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

function isStep(item: WorkItem): item is PlannedStep {
  return 'client' in item;
}

function nameOf(item: WorkItem): string | undefined {
  return isStep(item) ? item.name : undefined;
}

function clientsOf(items: readonly WorkItem[]): number[] {
  return [...new Set(items.filter(isStep).map(({ client }) => client))];
}
