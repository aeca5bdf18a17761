/** Tracks which file each path named, and when. Clients may use cached locations of files that had the path before. */
import type { BarkfsOptions, FileId, MasterMetadata } from '@barksim/barkfs-nodes/barkfs';
import type { Micros } from '@barksim/authoring';
import type { OperationRecord } from '@barksim/authoring/protocols';
import { isHidden } from './namespace-model.ts';

export interface FileName {
  readonly path: string;
  readonly fileId: FileId;
  /** Null while the path names the file. */
  untilMicros: Micros | null;
}

/** Updates the names after the namespace has changed. */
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
      names.push({ path, fileId: entry.fileId, untilMicros: null });
    }
  }
}

/** Maximum age of the locations that clients use. Their clocks may be slow. */
function maxLocationAgeMicros({ consistency, cacheTimeoutMicros, maxDriftPpm }: BarkfsOptions): Micros {
  if (consistency === 'strict') return 0;
  return Math.ceil(cacheTimeoutMicros * (1 + (2 * maxDriftPpm) / 1_000_000));
}

/** Removes the names that no cached location can contain. Only valid while no operation is in progress. */
export function dropExpiredNames(names: readonly FileName[], options: BarkfsOptions, nowMicros: Micros): FileName[] {
  return names.filter(
    ({ untilMicros }) => untilMicros === null || untilMicros >= nowMicros - maxLocationAgeMicros(options),
  );
}

/** Returns the earliest time at which the client can have requested the locations that the operation uses. */
export function oldestLocationMicros(record: OperationRecord, options: BarkfsOptions): Micros {
  return record.invokedAtMicros - maxLocationAgeMicros(options);
}

/** Returns the files that the path can have named for this operation. */
export function possibleFiles(names: readonly FileName[], record: OperationRecord, options: BarkfsOptions): FileName[] {
  const since = oldestLocationMicros(record, options);
  return names.filter(
    (name) => name.path === record.operation.path && (name.untilMicros === null || name.untilMicros >= since),
  );
}
