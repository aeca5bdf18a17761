/** Collects what a finished run has tested. */
import type { ProcessStatus } from '../contract/node-kind.ts';
import type { DataAccess, HistoryUse, OperationRecord } from '../history/history.ts';
import {
  addCounts,
  increase,
  type CheckedHistory,
  type Counts,
  type NodeActivity,
  type Tested,
} from '../properties/tested.ts';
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
    ...(historyUse && hasPassed && countCheckedData(world, historyUse)),
    ...tally.added,
  };
}

/** Reports whether clients read any acknowledged data, and what they did after each node's last restart. */
function countCheckedData(world: World, use: HistoryUse): Pick<Tested, 'readBacks' | 'afterRestarts'> {
  const accesses = use.listAccesses(world.history.operations);
  if (!accesses.some(({ record, written }) => record.outcome === 'ok' && written.length > 0)) return {};
  const restarts = world.nodes.flatMap(({ program, bootCount, bootMicros }) => {
    const mayHaveLost = bootCount > 1 && !use.clientGroups.includes(program.kind);
    const checked = mayHaveLost ? countAfter(world, accesses, bootMicros) : undefined;
    return checked === undefined ? [] : [{ [program.kind]: checked }];
  });
  return {
    readBacks: accesses.some(({ read }) => read.length > 0) ? { read: 1 } : { unread: 1 },
    afterRestarts: restarts.reduce(addCounts, {}),
  };
}

/** Returns undefined if no write was acknowledged before the restart, or if no operation followed it. */
function countAfter(world: World, accesses: readonly DataAccess[], restartMicros: Micros): CheckedHistory | undefined {
  const isEarlier = ({ outcome, returnedAtMicros }: OperationRecord): boolean =>
    outcome !== 'open' && returnedAtMicros < restartMicros;
  const isLater = ({ outcome, invokedAtMicros }: OperationRecord): boolean =>
    outcome !== 'open' && invokedAtMicros > restartMicros;
  /** For each item from before the restart, the position in the history at which a client starts to replace it. */
  const replacedAt = new Map<string, number>();
  for (const { record, written } of accesses)
    if (record.outcome === 'ok' && isEarlier(record)) for (const item of written) replacedAt.set(item, Infinity);
  for (const { record, written, isBlind } of accesses)
    for (const item of isBlind && !isEarlier(record) ? written : [])
      if (replacedAt.get(item) === Infinity) replacedAt.set(item, record.invokedOrder);
  const later = world.history.operations.filter(isLater);
  if (replacedAt.size === 0 || later.length === 0) return undefined;
  const isRead = accesses.some(
    ({ record, read }) => isLater(record) && read.some((item) => record.returnedOrder < (replacedAt.get(item) ?? 0)),
  );
  return { operations: countOperations(world, later), data: isRead ? { read: 1 } : { unread: 1 } };
}

function activityByGroup(world: World): Tested['nodes'] {
  const { nodes, history } = world;
  const { tally } = world.results;
  const recorded = nodes.map((): OperationRecord[] => []);
  for (const record of history.operations) recorded[record.client]!.push(record);
  const groups = new Map<string, Record<string, NodeActivity>>();
  for (const { id, name, program, nodeKind, bootCount, disk } of nodes) {
    const group = groups.getOrInsert(program.kind, {});
    group[name] = {
      boots: bootCount,
      operations: countOperations(world, recorded[id]!),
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
    const outcomes = kinds.getOrInsert(kind, {});
    outcomes[outcome] = (outcomes[outcome] ?? 0) + 1;
  }
  return Object.fromEntries(kinds);
}

/** Returns the processes that are running, by name. */
export function runningProcesses(nodes: readonly SimNode[]): Record<string, ProcessStatus> {
  return Object.fromEntries(
    nodes.flatMap(({ name, nodeKind: { inspector }, state, isUp }) =>
      inspector.statusOf === undefined || !isUp || state === undefined ? [] : [[name, inspector.statusOf(state)]],
    ),
  );
}
