/** Tells whether the data of the other nodes changes: databases, files, mails, and the calls that stubs have got. */
import type { Guest } from '@barksim/processes';
import { changedTables } from '../serial-runs/snapshots/compare.ts';
import { listMachines, readSnapshot } from '../serial-runs/snapshots/read-snapshot.ts';
import type { Snapshot } from '../serial-runs/snapshots/snapshot.ts';
import { effectsOf } from '../watch/effects.ts';
import { watchedOf } from '../watch/watched-process.ts';

export interface StoredData {
  readonly snapshot: Snapshot;
  readonly fileChanges: number;
}

/** Call `prepareSnapshots` first. */
export function readData(tester: Guest): StoredData {
  const counts = listMachines(tester).map(([, machine]) => (machine ? effectsOf(machine).fileChanges : 0));
  return { snapshot: readSnapshot(tester), fileChanges: counts.reduce((sum, count) => sum + count, 0) };
}

export function hasChanged(before: StoredData, after: StoredData): boolean {
  return after.fileChanges !== before.fileChanges || changedTables(before.snapshot, after.snapshot).length > 0;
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
