/** Collects what a finished run has tested. */
import type { ProcessStatus } from '../contract/node-kind.ts';
import type { HistoryUse, OperationRecord } from '../history/history.ts';
import { addCounts, ANY_TIME, increase, type Counts, type NodeActivity, type Tested } from '../properties/tested.ts';
import type { Micros } from '../values/time.ts';
import type { SimNode } from './node/sim-node.ts';
import type { World } from './world.ts';

/** If a scenario's `observer` has no `countChecks` method, all its checks are reported under this one name. */
const OBSERVER = 'all properties of the observer';

/** Summarizes what a run tested. `isCutShort` is true if the run was told to end early. */
export function testedBy(world: World, isCutShort: boolean): Tested {
  const { observer, liveness, eventCount, historyUse } = world;
  const { tally } = world.results;
  const hasPassed = world.results.findings.violations.length === 0;
  const checks = new Map(tally.checks);
  const observed = observer === null ? {} : (observer.countChecks?.() ?? { [OBSERVER]: eventCount });
  for (const [name, count] of Object.entries(observed))
    if (name === OBSERVER || world.results.findings.isChecked(name)) increase(checks, name, count);
  const skipped = isCutShort ? [...checks].filter(([, count]) => count === 0).map(([name]) => name) : [];
  if (isCutShort && liveness !== null) skipped.push(liveness.property);
  return {
    nodes: activityByGroup(world),
    events: eventCount - tally.engineEvents,
    checks: Object.fromEntries(checks),
    skipped: Object.fromEntries(skipped.map((name) => [name, 1])),
    ...(historyUse && hasPassed && { readBacks: countReadBacks(world, historyUse) }),
    ...tally.added,
  };
}

/** Reports whether clients read any acknowledged data, and whether they did so across each server's last restart. */
function countReadBacks({ nodes, history }: World, use: HistoryUse): NonNullable<Tested['readBacks']> {
  const succeeded = history.operations.filter(({ outcome }) => outcome === 'ok');
  const counts: Record<string, Counts>[] = [{ [ANY_TIME]: countReadBack(use, succeeded.toReversed(), succeeded) }];
  for (const { id, program, bootCount, bootMicros } of nodes) {
    if (bootCount < 2 || history.operations.some(({ client }) => client === id)) continue;
    const earlier = succeeded.filter(({ returnedAtMicros }) => returnedAtMicros < bootMicros);
    const later = succeeded.filter(({ invokedAtMicros }) => invokedAtMicros > bootMicros);
    if (later.length > 0) counts.push({ [program.kind]: countReadBack(use, earlier, later) });
  }
  return counts.reduce(addCounts);
}

/** Counts whether one of `readers` returned what one of `writers` wrote. Counts nothing if nothing was written. */
function countReadBack(
  use: HistoryUse,
  writers: readonly OperationRecord[],
  readers: readonly OperationRecord[],
): Counts {
  let written = new Set<string>();
  // The last few writers and the first few readers usually settle it, which saves going through a long history.
  for (const limit of [20, Infinity]) {
    written = new Set(writers.slice(-limit).flatMap((record) => use.valuesOf(record).written));
    const returnsOne = (record: OperationRecord): boolean =>
      use.valuesOf(record).read.some((value) => written.has(value));
    if (readers.slice(0, limit).some(returnsOne)) return { read: 1 };
  }
  return written.size === 0 ? {} : { unread: 1 };
}

function activityByGroup(world: World): Tested['nodes'] {
  const { nodes, history, historyUse } = world;
  const { tally } = world.results;
  const recorded = nodes.map((): OperationRecord[] => []);
  for (const record of history.operations) recorded[record.client]!.push(record);
  const groups = new Map<string, Record<string, NodeActivity>>();
  for (const { id, name, program, nodeKind, bootCount, bootMicros, disk } of nodes) {
    const group = groups.get(program.kind) ?? {};
    groups.set(program.kind, group);
    // A server is a node that records no operations.
    const isRestartChecked = historyUse !== undefined && bootCount > 1 && recorded[id]!.length === 0;
    group[name] = {
      boots: bootCount,
      operations: countOperations(world, recorded[id]!),
      ...(isRestartChecked && { operationsAfterRestart: countOperationsAfter(world, bootMicros) }),
      requests: tally.requestsOf(id),
      ...(nodeKind.countsActions === true && { actions: (tally.actions.get(id) ?? 0) + disk.changeCount }),
    };
  }
  return Object.fromEntries(groups);
}

/** Counts operations by kind and outcome. */
function countOperations({ historyUse }: World, records: readonly OperationRecord[]): Record<string, Counts> {
  const kinds = new Map<string, Record<string, number>>();
  for (const { operation, outcome } of records) {
    const kind = String(historyUse?.kindOf(operation) ?? operation?.f ?? 'operation');
    const outcomes = kinds.get(kind);
    if (outcomes === undefined) kinds.set(kind, { [outcome]: 1 });
    else outcomes[outcome] = (outcomes[outcome] ?? 0) + 1;
  }
  return Object.fromEntries(kinds);
}

/** Counts the operations after a restart. Returns none if it came so early that there may be no data to survive it. */
function countOperationsAfter(world: World, restartMicros: Micros): Record<string, Counts> {
  const ended = world.history.operations.filter(({ outcome }) => outcome !== 'open');
  const earlier = ended.filter(({ outcome, returnedAtMicros }) => outcome === 'ok' && returnedAtMicros < restartMicros);
  const later = ended.filter(({ invokedAtMicros }) => invokedAtMicros > restartMicros);
  const succeededBefore = countOperations(world, earlier);
  const after = countOperations(world, later);
  const isEarly = Object.entries(after).some(([kind, { ok }]) => ok !== undefined && !(kind in succeededBefore));
  return isEarly ? {} : after;
}

/** Returns the processes that are running, by name. */
export function runningProcesses(nodes: readonly SimNode[]): Record<string, ProcessStatus> {
  return Object.fromEntries(
    nodes.flatMap(({ name, nodeKind: { inspector }, state, isUp }) =>
      inspector.statusOf === undefined || !isUp || state === undefined ? [] : [[name, inspector.statusOf(state)]],
    ),
  );
}
