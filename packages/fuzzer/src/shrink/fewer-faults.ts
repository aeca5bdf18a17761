/** Removes the faults that a failure does not need, and makes the others shorter and smaller. */
import { fieldsOf, nodeKindOf, SURVIVORS, type Fault, type Micros } from '@barksim/sim-core';
import { timesOf } from '@barksim/sim-core/internal';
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

/** Tries keeping only the most common fault kind. If the failure goes away, drops one kind at a time, rarest first. */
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
 * Tries each fault on its own: first unchanged, then on single nodes, then with variations. The variations help if the
 * other faults mattered only because they changed which node or call this one hit.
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

/** Splits a fault into one fault per node, since hitting all nodes equally can mask the effect on a single one. */
function onSingleNodes(fault: Fault): Fault[] {
  if (!('nodes' in fault) || fault.nodes === undefined || fault.nodes.length < 2) return [];
  return fault.nodes.map((node) => ({ ...fault, nodes: [node] }));
}

/** Returns variants of a fault that start later, hit later calls, or hit more calls. */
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
 * Replaces power losses on real servers with process kills. A power loss nearly always drops some unsynced writes,
 * which would clutter the failure report even when they are irrelevant.
 */
export function* replacePowerLosses(start: FailingRun, { scenario }: StageContext): Stage {
  let smallest = start;
  for (const [position, fault] of start.plan.faults.entries()) {
    if (fault.kind !== 'crash') continue;
    const kinds = scenario.build(start.plan).nodes.map(({ program }) => nodeKindOf(program));
    if (!fault.nodes.every((node) => typeof node === 'number' && kinds[node]!.isUnconfined === true)) continue;
    const { survives: _survives, ...outage } = fault;
    const faults = smallest.plan.faults.with(position, { ...outage, kind: 'kill' });
    // Allow more events, because clients notice a kill immediately and start retrying.
    smallest = (yield changePlan(smallest, { faults }, 2 * smallest.events)) ?? smallest;
  }
  return smallest;
}

/** Makes each fault shorter and narrower. `mayHalve` decides whether a fault's duration may be halved. */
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

/** Returns variants of a fault with half the duration, fewer calls or one fewer node. */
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

/** Gives each power loss the simplest outcome that still fails, even if that doesn't make the run any shorter. */
export function* simplifySurvivors(start: FailingRun): Stage {
  let smallest = start;
  for (const [position, fault] of start.plan.faults.entries()) {
    if (!('survives' in fault)) continue;
    const { survives = 'nothing', ...rest } = fault;
    const candidates = SURVIVORS.slice(0, SURVIVORS.indexOf(survives)).map((choice) => {
      const simpler = (choice === 'nothing' ? rest : { ...rest, survives: choice }) as Fault;
      return changePlan(smallest, { faults: smallest.plan.faults.with(position, simpler) });
    });
    smallest = yield* firstFailing(smallest, candidates);
  }
  return smallest;
}

/** Returns every way to remove one element. Never empties the list, because an empty list can mean all nodes. */
function withoutOne(list: readonly unknown[]): unknown[][] {
  return list.length < 2 ? [] : list.map((_, left) => list.filter((__, position) => position !== left));
}
