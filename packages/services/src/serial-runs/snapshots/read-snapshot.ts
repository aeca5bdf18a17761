/**
 * Reads every node's data from within the test process: real databases, SQLite files, emails, and the requests that
 * stubs received. The mail server exposes its data as `process[Symbol.for('barksim.data')]`.
 */
import { asHarness, findMachine, type Guest, type Machine, type ProcessState } from '@barksim/processes';
import { watchedOf } from '../../watch/watched-process.ts';
import { mapCells } from './fields.ts';
import { cellOfText, type DataSource, type IdVariant, type Snapshot, type Tables } from './snapshot.ts';
import { readSqlite } from './sqlite-tables.ts';
import { stubCalls, StubCalls } from './stub-calls.ts';

interface Reading {
  readonly variant: IdVariant;
  /** The nodes that have held data during this run. A snapshot is incomplete if one of them is down. */
  readonly withData: Set<string>;
}

const readings = new WeakMap<Guest, Reading>();

/** Call this once, when the servers are ready. From then on, stubs record the requests they receive. */
export function prepareSnapshots(
  tester: Guest,
  { variant, shiftsIds = true }: { readonly variant: IdVariant; readonly shiftsIds?: boolean },
): void {
  const withData = new Set<string>();
  readings.set(tester, { variant, withData });
  for (const [name, machine] of listMachines(tester)) {
    if (machine === undefined) continue;
    if (watchedOf(machine.main).options.isStub === true) stubCalls.set(machine, new StubCalls());
    const source = findSource(machine);
    if (shiftsIds) asHarness(tester, () => source?.shiftIds?.(variant));
    if ((source ?? readSqlite(tester, machine, variant)) !== undefined) withData.add(name);
  }
}

/**
 * Reads all nodes' stored data without advancing virtual time. The queries are part of the run, so their replies are
 * saved for replay like any others.
 */
export function readSnapshot(tester: Guest): Snapshot {
  const { variant, withData } = readings.get(tester)!;
  const nodes: Record<string, Tables> = {};
  const unreadable: Record<string, string> = {};
  for (const [name, machine] of listMachines(tester)) {
    const found = machine && readMachine(tester, machine, variant);
    if (found !== undefined) withData.add(name);
    const group = watchedOf(tester).groupOf(tester.options.hostNames.indexOf(name));
    if (typeof found === 'object') nodes[group] = joinTables(nodes[group], found);
    else if (withData.has(name)) unreadable[name] = found ?? (machine ? 'it restarted without its data' : 'it is down');
  }
  return mapCells({ nodes, unreadable }, (cell) => (typeof cell === 'string' ? cellOfText(cell) : cell));
}

/** Like `readSnapshot`, but also reads data that expires. */
export function readWithExpiring(tester: Guest): Snapshot {
  const expiring: Record<string, Tables> = {};
  for (const [, machine] of listMachines(tester)) {
    const found = machine && asHarness(tester, () => findSource(machine)?.readExpiring?.());
    if (typeof found !== 'object') continue;
    const group = watchedOf(tester).groupOf(machine!.main.nodeId);
    expiring[group] = joinTables(expiring[group], found);
  }
  return { ...readSnapshot(tester), expiring };
}

/** Notifies the databases that one of two concurrent requests got a 5xx, so that they can report the cause. */
export function noteFailedRace(tester: Guest): void {
  for (const [, machine] of listMachines(tester))
    if (machine !== undefined) asHarness(tester, () => findSource(machine)?.noteFailedRace?.());
}

/** Whether any server knows of a failover in progress. */
export function isFailingOver(tester: Guest): boolean {
  return asHarness(tester, () =>
    listMachines(tester).some(([, machine]) => machine && findSource(machine)?.isFailingOver?.()),
  );
}

/** Merges the tables of nodes in the same group, because it doesn't matter which of them holds a row. */
function joinTables(earlier: Tables | undefined, added: Tables): Tables {
  const tables = new Map(Object.entries(earlier ?? {}));
  for (const [name, rows] of Object.entries(added)) tables.set(name, [...(tables.get(name) ?? []), ...rows]);
  return Object.fromEntries(tables);
}

function readMachine(tester: Guest, machine: Machine, variant: IdVariant): Tables | string | undefined {
  const source = findSource(machine);
  return source === undefined
    ? readSqlite(tester, machine, variant)
    : asHarness(tester, () => source.readTables(variant));
}

function findSource({ main: guest }: Machine): DataSource | undefined {
  if (guest.device !== undefined && 'readTables' in guest.device) return guest.device as DataSource;
  return Reflect.get(guest.process, Symbol.for('barksim.data')) ?? stubCalls.get(guest.machine);
}

/** Returns every other node's name and simulated machine. The machine is undefined if the node is down. */
export function listMachines(tester: Guest): (readonly [name: string, machine: Machine | undefined])[] {
  const { options, probe, hostName } = tester;
  return options.hostNames
    .map((name, node) => {
      const machine = findMachine(probe.stateOf(node) as ProcessState);
      return [name, machine?.main.isDead === false ? machine : undefined] as const;
    })
    .filter(([name]) => name !== hostName);
}
