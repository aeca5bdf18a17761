/** Tracks which file each path referred to over time, because a client's cache may still point to an earlier file. */
import type { BarkfsOptions, FileId, MasterMetadata } from '@barksim/barkfs-nodes/barkfs';
import type { Micros } from '@barksim/authoring';
import type { OperationRecord } from '@barksim/authoring/protocols';
import { isHidden } from './namespace-model.ts';

export interface FileName {
  readonly path: string;
  readonly fileId: FileId;
  readonly sinceMicros: Micros;
  /** When the path stopped referring to this file, or null if it still does. */
  untilMicros: Micros | null;
}

/** Updates the record of which file each path refers to, after a namespace change. */
export function updateFileNames(names: FileName[], { namespace }: MasterMetadata, nowMicros: Micros): void {
  const named = new Set<string>();
  for (const name of names) {
    if (name.untilMicros !== null) continue;
    const entry = namespace.get(name.path);
    if (entry?.kind === 'file' && entry.fileId === name.fileId) named.add(name.path);
    else name.untilMicros = nowMicros;
  }
  for (const [path, entry] of namespace) {
    if (entry.kind === 'file' && !named.has(path) && !isHidden(path)) {
      names.push({ path, fileId: entry.fileId, sinceMicros: nowMicros, untilMicros: null });
    }
  }
}

/** Returns the maximum age of a cached location, allowing for slow client clocks. */
function maxLocationAgeMicros({ consistency, cacheTimeoutMicros, maxDriftPpm }: BarkfsOptions): Micros {
  if (consistency === 'strict') return 0;
  return Math.ceil(cacheTimeoutMicros * (1 + (2 * maxDriftPpm) / 1_000_000));
}

/** Drops path-to-file mappings too old to be in any client's cache. Call this only while clients are idle. */
export function dropExpiredNames(names: readonly FileName[], options: BarkfsOptions, nowMicros: Micros): FileName[] {
  return names.filter(
    ({ untilMicros }) => untilMicros === null || untilMicros >= nowMicros - maxLocationAgeMicros(options),
  );
}

/** Returns the earliest time at which the client could have looked up the locations used by this operation. */
export function oldestLocationMicros(record: OperationRecord, options: BarkfsOptions): Micros {
  return record.invokedAtMicros - maxLocationAgeMicros(options);
}

/** Returns the files that this operation's path could have referred to. */
export function possibleFiles(names: readonly FileName[], record: OperationRecord, options: BarkfsOptions): FileName[] {
  const since = oldestLocationMicros(record, options);
  return names.filter(
    (name) => name.path === record.operation.path && (name.untilMicros === null || name.untilMicros >= since),
  );
}

/** Returns the periods during which the path in an operation's `onlyIf` referred to the expected file. */
export function expectedNames(names: readonly FileName[], { operation: { onlyIf } }: OperationRecord): FileName[] {
  return names.filter(({ path, fileId }) => path === onlyIf.path && fileId === onlyIf.fileId);
}
