/** Removes the faults that a failure does not need, and makes the others shorter and smaller. */
import { fieldsOf, nodeKindOf, type Fault, type Micros } from '@barksim/sim-core';
import { timesOf } from './earlier-times.ts';
import {
  changePlan,
  firstFailing,
  withoutParts,
  type Candidate,
  type FailingRun,
  type Stage,
  type StageContext,
} from './failing-run.ts';

const SHORTEST_FAULT_MICROS = 1_000;
const LATER_MICROS = [200_000, 1_000_000];

type MayHalve = (fault: Fault, lengthMicros: Micros) => boolean;

export function* removeFaults(start: FailingRun): Stage {
  let smallest = start;
  const { plan, faultsFired } = start;
  if (faultsFired.length < plan.faults.length) smallest = (yield changePlan(start, { faults: faultsFired })) ?? start;
  for (const faults of withoutParts(() => smallest.plan.faults))
    smallest = (yield changePlan(smallest, { faults })) ?? smallest;
  return smallest;
}

/** Keeps only the most frequent kind of fault. If that does not fail, removes each kind, the rarest first. */
export function* removeKinds(start: FailingRun): Stage {
  const countOf = (kind: string): number => start.plan.faults.filter((fault) => fault.kind === kind).length;
  const kinds = [...new Set(start.plan.faults.map(({ kind }) => kind))].sort((a, b) => countOf(a) - countOf(b));
  // With one fault of each kind, `removeFaults` does the same in fewer runs.
  if (kinds.length < 2 || kinds.length === start.plan.faults.length) return start;
  const withFaults = (run: FailingRun, keeps: (fault: Fault) => boolean): Candidate =>
    changePlan(run, { faults: run.plan.faults.filter(keeps) });
  const alone = yield withFaults(start, ({ kind }) => kind === kinds.at(-1));
  if (alone !== undefined) return alone;
  let smallest = start;
  for (const removed of kinds) smallest = (yield withFaults(smallest, ({ kind }) => kind !== removed)) ?? smallest;
  return smallest;
}

/**
 * Tries each fault alone, also on each of its nodes, and then its variants. The other faults may only have decided what
 * it hits.
 */
export function* keepOneFault(start: FailingRun): Stage {
  if (start.plan.faults.length < 2) return start;
  const faults = start.plan.faults.toReversed();
  const variants = faults.map(variantsOf);
  const inTurn = Array.from({ length: Math.max(...variants.map(({ length }) => length)) }, (_, position) =>
    variants.flatMap((each) => each[position] ?? []),
  );
  const candidates = [...faults, ...faults.flatMap(onSingleNodes), ...inTurn.flat()];
  return yield* firstFailing(
    start,
    candidates.map((fault) => changePlan(start, { faults: [fault] })),
  );
}

/** A fault that hits all nodes alike may hide what it does to one of them. */
function onSingleNodes(fault: Fault): Fault[] {
  if (!('nodes' in fault) || fault.nodes === undefined || fault.nodes.length < 2) return [];
  return fault.nodes.map((node) => ({ ...fault, nodes: [node] }));
}

/** Returns the fault on later or more calls, or with a later start. */
function variantsOf(fault: Fault): Fault[] {
  if (fault.kind !== 'call-fault') {
    const [at, until = Infinity] = timesOf(fault) as [Micros, Micros?];
    return LATER_MICROS.flatMap((micros) => (at + micros < until ? { ...fault, at: at + micros } : []));
  }
  const { occurrence = 1, count = 1 } = fault;
  return [
    { ...fault, occurrence: occurrence + 1 },
    { ...fault, count: 2 * count },
    { ...fault, occurrence: occurrence + 2 },
    { ...fault, count: 8 * count },
    { ...fault, occurrence: occurrence + 3 },
  ];
}

/**
 * Replaces power losses of real servers by kills. Such a server nearly always loses some unsynced writes, which the
 * story would tell although the failure does not need them.
 */
export function* keepPower(start: FailingRun, { scenario }: StageContext): Stage {
  let smallest = start;
  for (const [position, fault] of start.plan.faults.entries()) {
    if (fault.kind !== 'crash') continue;
    const kinds = scenario.build(start.plan).nodes.map(({ program }) => nodeKindOf(program));
    if (!fault.nodes.every((node) => typeof node === 'number' && kinds[node]!.isUnconfined === true)) continue;
    const faults = smallest.plan.faults.with(position, { ...fault, kind: 'kill' });
    // Clients notice a kill at once, and their retries add events.
    smallest = (yield changePlan(smallest, { faults }, 2 * smallest.events)) ?? smallest;
  }
  return smallest;
}

/** `mayHalve` decides which faults get shorter. */
export function* simplifyFaults(
  start: FailingRun,
  mayHalve: MayHalve = (_fault, micros) => micros > SHORTEST_FAULT_MICROS,
): Stage {
  let smallest = start;
  for (let position = 0; position < smallest.plan.faults.length; position += 1) {
    let simpler = simplerFaults(smallest.plan.faults[position] as Fault, mayHalve);
    for (let next = simpler.shift(); next !== undefined; next = simpler.shift()) {
      const faults = smallest.plan.faults.map((fault, at) => (at === position ? (next as Fault) : fault));
      const failing = yield changePlan(smallest, { faults }, smallest.events);
      if (failing === undefined) continue;
      smallest = failing;
      simpler = simplerFaults(next, mayHalve);
    }
  }
  return smallest;
}

/** Returns the fault with half its duration, with one node less, and on fewer calls. */
function simplerFaults(fault: Fault, mayHalve: MayHalve): Fault[] {
  const fields = fault as unknown as Readonly<Record<string, unknown>>;
  const simpler: object[] = [];
  const { at, until } = fields as { at: number; until?: number };
  if (until !== undefined && mayHalve(fault, until - at))
    simpler.push({ ...fault, until: at + Math.floor((until - at) / 2) });
  if (fault.kind === 'call-fault' && (fault.count ?? 1) > 1)
    simpler.push({ ...fault, count: 1 }, { ...fault, count: fault.count! >> 1 });
  for (const { name, type } of fieldsOf(fault)) {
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
