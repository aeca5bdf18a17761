/** Tells whether the data of the other nodes changes: databases, files, mails, and the calls that stubs have got. */
import type { Guest } from '@barksim/processes';
import { changedTables } from '../serial-runs/snapshots/compare.ts';
import { listMachines, readSnapshot } from '../serial-runs/snapshots/read-snapshot.ts';
import type { Snapshot } from '../serial-runs/snapshots/snapshot.ts';
import { effectsOf } from '../watch/effects.ts';
import { watchedOf } from '../watch/watched-process.ts';

export interface StoredData {
  readonly snapshot: Snapshot;
  /** By node and path. */
  readonly fileChanges: ReadonlyMap<string, number>;
}

/** The names of what has changed. */
export interface Changes {
  readonly tables: readonly string[];
  readonly files: readonly string[];
}

/** Call `prepareSnapshots` first. */
export function readData(tester: Guest): StoredData {
  const fileChanges = listMachines(tester).flatMap(([node, machine]) =>
    [...(machine ? effectsOf(machine).fileChanges : [])].map(([path, count]) => [`${node}:${path}`, count] as const),
  );
  return { snapshot: readSnapshot(tester), fileChanges: new Map(fileChanges) };
}

export function changesBetween(before: StoredData, after: StoredData): Changes {
  const files = [...after.fileChanges].flatMap(([file, count]) => (count === before.fileChanges.get(file) ? [] : file));
  return { tables: changedTables(before.snapshot, after.snapshot), files };
}

/** Returns the groups whose real server or SQLite has a table, a collection or a key. */
export function listDatabases(tester: Guest, { snapshot }: StoredData): string[] {
  const groups = listMachines(tester).flatMap(([, machine]) => {
    if (machine === undefined) return [];
    const { guest } = machine.main;
    const { isStub, isReadyMade } = watchedOf(guest).options;
    const keepsCalls = isStub === true || (isReadyMade === true && guest.device === undefined);
    return keepsCalls ? [] : [watchedOf(guest).groupOf(guest.nodeId)];
  });
  return [...new Set(groups)].filter((group) => Object.keys(snapshot.nodes[group] ?? {}).length > 0);
}
