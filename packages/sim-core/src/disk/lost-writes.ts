/** Finds the writes to logs, files and `disk.cell()` values that a power loss erased. Only used for traces. */
import type { LostWrite } from '../trace/facts.ts';
import type { DiskImage } from './sim-disk.ts';
import type { LogSave } from './sim-log.ts';

/** Compares the contents before and after a power loss. */
export function findLostWrites(before: DiskImage, after: DiskImage): LostWrite[] {
  const logs = new Map(after.logs);
  const cells = new Map(after.cells);
  const files = new Map(after.files);
  const lost: LostWrite[] = [];
  for (const [name, log] of before.logs) {
    const records = rangeMissingIn(logs.get(name)!, log);
    const removed = rangeMissingIn(log, logs.get(name)!);
    if (records !== undefined) lost.push({ type: 'records', name, ...records });
    else if (removed !== undefined) lost.push({ type: 'removal', name, ...removed });
  }
  for (const [name, { value }] of before.cells) {
    const kept = cells.get(name)?.value;
    if (kept !== value) lost.push({ type: 'cell', name, before: value, after: kept });
  }
  for (const [name, { bytes }] of before.files) {
    const kept = files.get(name)?.bytes;
    if (kept?.length !== bytes?.length || bytes?.some((byte, at) => byte !== kept![at]) === true)
      lost.push({ type: 'file', name, before: bytes?.length ?? null, after: kept?.length ?? null });
  }
  return lost;
}

/** Returns the index range of the records that are in `whole` but missing from `log`. */
function rangeMissingIn(log: LogSave, whole: LogSave): { first: number; last: number } | undefined {
  const isMissing = (record: unknown, at: number): boolean =>
    log.records[whole.firstIndex + at - log.firstIndex] !== record;
  const first = whole.records.findIndex(isMissing);
  const last = whole.records.findLastIndex(isMissing);
  return first < 0 ? undefined : { first: whole.firstIndex + first, last: whole.firstIndex + last };
}
