/** Detects changes to the other nodes' data: databases, files, emails and requests received by stubs. */
import type { Guest } from '@barksim/processes';
import { changedTables } from '../serial-runs/snapshots/compare.ts';
import { fieldsOf } from '../serial-runs/snapshots/fields.ts';
import { listMachines, readSnapshot } from '../serial-runs/snapshots/read-snapshot.ts';
import type { Snapshot } from '../serial-runs/snapshots/snapshot.ts';
import { effectsOf } from '../watch/effects.ts';
import { watchedOf } from '../watch/watched-process.ts';

/** Stored strings shorter than this are ignored, because they could appear in a request body by chance. */
const SHORTEST_VALUE = 3;

export interface StoredData {
  readonly snapshot: Snapshot;
  /** The number of changes to each file, keyed by node name and path, as in `shop:/app/access.log`. */
  readonly fileChanges: ReadonlyMap<string, number>;
}

/** Reads the other nodes' data. Call `prepareSnapshots` first. */
export function readData(tester: Guest): StoredData {
  const fileChanges = listMachines(tester).flatMap(([node, machine]) =>
    [...(machine ? effectsOf(machine).fileChanges : [])].map(([path, count]) => [`${node}:${path}`, count] as const),
  );
  return { snapshot: readSnapshot(tester), fileChanges: new Map(fileChanges) };
}

/** Returns the tables and files that have changed, such as `db.users` and `shop:/app/access.log`. */
export function changesBetween(before: StoredData, after: StoredData): string[] {
  const files = [...after.fileChanges].flatMap(([file, count]) => (count === before.fileChanges.get(file) ? [] : file));
  return [...changedTables(before.snapshot, after.snapshot), ...files];
}

/** Whether any string stored in a table also appears in one of these form or JSON bodies. */
export function hasValueOf(bodies: readonly string[], { snapshot }: StoredData): boolean {
  const sent = bodies.flatMap((body) => [body, ...new URLSearchParams(body).values()]).join('\n');
  return fieldsOf(snapshot).some(
    ({ cell }) => typeof cell === 'string' && cell.length >= SHORTEST_VALUE && sent.includes(cell),
  );
}

/** Returns the groups with a real server or SQLite database that holds at least one table, collection or key. */
export function listDatabases(tester: Guest, { snapshot }: StoredData): string[] {
  const groups = listMachines(tester).flatMap(([, machine]) => {
    if (machine === undefined) return [];
    const guest = machine.main;
    const { isStub, isReadyMade } = watchedOf(guest).options;
    const keepsCalls = isStub === true || (isReadyMade === true && guest.device === undefined);
    return keepsCalls ? [] : [watchedOf(guest).groupOf(guest.nodeId)];
  });
  return [...new Set(groups)].filter((group) => Object.keys(snapshot.nodes[group] ?? {}).length > 0);
}
