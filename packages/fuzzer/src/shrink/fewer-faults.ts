/** Removes the faults that a failure does not need, and makes the others shorter and smaller. */
import { findFaultDefinition, type Fault } from '@barksim/sim-core';
import { changePlan, type FailingRun, type Stage } from './failing-run.ts';

const SHORTEST_FAULT_MICROS = 1_000;

export function* removeFaults(start: FailingRun): Stage {
  let smallest = start;
  const { plan, faultsFired } = start;
  if (faultsFired.length < plan.faults.length) smallest = (yield changePlan(start, { faults: faultsFired })) ?? start;
  // Halves, quarters, …, single faults, each from the last fault to the first.
  for (let size = smallest.plan.faults.length; size >= 1; size >>= 1) {
    for (let end = smallest.plan.faults.length; end > 0; end -= size) {
      const faults = smallest.plan.faults.filter((_, position) => position < end - size || position >= end);
      smallest = (yield changePlan(smallest, { faults })) ?? smallest;
    }
  }
  return smallest;
}

export function* simplifyFaults(start: FailingRun): Stage {
  let smallest = start;
  for (let position = 0; position < smallest.plan.faults.length; position += 1) {
    let simpler = simplerFaults(smallest.plan.faults[position] as Fault);
    for (let next = simpler.shift(); next !== undefined; next = simpler.shift()) {
      const faults = smallest.plan.faults.map((fault, at) => (at === position ? (next as Fault) : fault));
      const failing = yield changePlan(smallest, { faults }, smallest.events);
      if (failing === undefined) continue;
      smallest = failing;
      simpler = simplerFaults(next);
    }
  }
  return smallest;
}

/** Returns the fault with half its duration, with one node less, and on fewer calls. */
function simplerFaults(fault: Fault): Fault[] {
  const fields = fault as unknown as Readonly<Record<string, unknown>>;
  const simpler: object[] = [];
  const { at, until } = fields as { at: number; until?: number };
  if (until !== undefined && until - at > SHORTEST_FAULT_MICROS)
    simpler.push({ ...fault, until: at + Math.floor((until - at) / 2) });
  if (fault.kind === 'call-fault' && (fault.count ?? 1) > 1)
    simpler.push({ ...fault, count: 1 }, { ...fault, count: fault.count! >> 1 });
  for (const { name, type } of findFaultDefinition(fault.kind)?.fields ?? []) {
    const value = fields[name];
    if (!Array.isArray(value)) continue;
    if (type === 'targets' || type === 'pairs')
      for (const list of withoutOne(value)) simpler.push({ ...fault, [name]: list });
    if (type !== 'groups') continue;
    for (const [group, nodes] of value.entries())
      for (const fewer of withoutOne(nodes)) simpler.push({ ...fault, [name]: value.with(group, fewer) });
  }
  return simpler as Fault[];
}

/** Returns the list without each of its elements. Keeps one, because an empty list may stand for all nodes. */
function withoutOne(list: readonly unknown[]): unknown[][] {
  return list.length < 2 ? [] : list.map((_, left) => list.filter((__, position) => position !== left));
}
