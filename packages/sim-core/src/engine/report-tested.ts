/** Collects what a finished run has tested. */
import type { ProcessStatus } from '../contract/node-kind.ts';
import type { OperationRecord } from '../history/history.ts';
import { increase, type Counts, type NodeActivity, type Tested } from '../properties/tested.ts';
import type { SimNode } from './node/sim-node.ts';
import type { World } from './world.ts';

/** If a scenario's `observer` has no `countChecks` method, all its checks are reported under this one name. */
const OBSERVER = 'all properties of the observer';

/** Summarizes what a run tested. `isCutShort` is true if the run was told to end early. */
export function testedBy(world: World, isCutShort: boolean): Tested {
  const { observer, liveness, eventCount } = world;
  const { tally } = world.results;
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
    ...tally.added,
  };
}

function activityByGroup(world: World): Tested['nodes'] {
  const { nodes, history } = world;
  const { tally } = world.results;
  const operations = countOperations(world, history.operations);
  // A server is a node that records no operations.
  const restarted = nodes.filter(({ id, bootCount }) => bootCount > 1 && operations[id]!.size === 0);
  const restartMicros = Math.max(...restarted.map(({ bootMicros }) => bootMicros));
  const isAfterRestart = ({ invokedAtMicros, outcome }: OperationRecord): boolean =>
    invokedAtMicros > restartMicros && outcome !== 'open';
  const afterRestart = countOperations(world, restarted.length === 0 ? [] : history.operations.filter(isAfterRestart));
  const groups = new Map<string, Record<string, NodeActivity>>();
  for (const { id, name, program, nodeKind, bootCount, disk } of nodes) {
    const group = groups.get(program.kind) ?? {};
    groups.set(program.kind, group);
    group[name] = {
      boots: bootCount,
      operations: Object.fromEntries(operations[id]!),
      ...(afterRestart[id]!.size > 0 && { operationsAfterRestart: Object.fromEntries(afterRestart[id]!) }),
      requests: tally.requestsOf(id),
      ...(nodeKind.countsActions === true && { actions: (tally.actions.get(id) ?? 0) + disk.changeCount }),
    };
  }
  return Object.fromEntries(groups);
}

/** Counts operations by node id, kind and outcome. */
function countOperations(
  { nodes, kindOfOperation }: World,
  records: readonly OperationRecord[],
): Map<string, Counts>[] {
  const operations = nodes.map(() => new Map<string, Record<string, number>>());
  for (const { client, operation, outcome } of records) {
    const kind = String(kindOfOperation?.(operation) ?? operation?.f ?? 'operation');
    const outcomes = operations[client]!.get(kind);
    if (outcomes === undefined) operations[client]!.set(kind, { [outcome]: 1 });
    else outcomes[outcome] = (outcomes[outcome] ?? 0) + 1;
  }
  return operations;
}

/** Returns the processes that are running, by name. */
export function runningProcesses(nodes: readonly SimNode[]): Record<string, ProcessStatus> {
  return Object.fromEntries(
    nodes.flatMap(({ name, nodeKind: { inspector }, state, isUp }) =>
      inspector.statusOf === undefined || !isUp || state === undefined ? [] : [[name, inspector.statusOf(state)]],
    ),
  );
}
