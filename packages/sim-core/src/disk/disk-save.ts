/** The contents of a disk as plain data, for checkpoints, disk rollbacks and the debugger. */
import type { PendingWrite } from './pending-writes.ts';
import type { ReadTimerSave } from './read-timer.ts';
import type { CellSave, SimCell } from './sim-cell.ts';
import type { FileSave, SimFile } from './sim-file.ts';
import type { LogSave, SimLog } from './sim-log.ts';
import type { SyncTimerSave } from './sync-timer.ts';

export interface DiskImage {
  readonly logs: readonly (readonly [string, LogSave])[];
  readonly cells: readonly (readonly [string, CellSave])[];
  readonly files: readonly (readonly [string, FileSave])[];
}

/** Returns a copy of the disk's synced data, without corruption. Lost and torn log records stay unreadable. */
export function durableImageOf(
  logs: ReadonlyMap<string, SimLog>,
  cells: ReadonlyMap<string, SimCell>,
  files: ReadonlyMap<string, SimFile>,
): DiskImage {
  return {
    logs: Array.from(logs, ([name, log]) => [name, log.durableSave()]),
    cells: Array.from(cells, ([name, cell]) => [name, cell.durableSave()]),
    files: Array.from(files, ([name, file]) => [name, file.durableSave()]),
  };
}

export interface DiskSave extends DiskImage {
  readonly writtenCount: number;
  readonly durableCount: number;
  readonly powerLossCount: number;
  readonly syncCovers: number;
  readonly syncWanted: number;
  readonly endedCount: number;
  readonly hasUnreportedFailure: boolean;
  readonly syncTimer: SyncTimerSave;
  readonly stalledReads: ReadTimerSave;
  readonly pending: readonly (Omit<PendingWrite, 'file'> & { readonly file: string })[];
  /** Earlier disk images, keyed by the label of the `rollback-disk` fault that will restore them. */
  readonly images: readonly (readonly [string, DiskImage])[];
}
