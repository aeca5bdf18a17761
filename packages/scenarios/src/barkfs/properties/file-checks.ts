/**
 * Checks how namespace changes affect file contents and chunk reference counts. Only acknowledged bytes count as a
 * file's contents.
 */
import {
  overlayBytes,
  readableChunk,
  type Bytes,
  type ChunkHandle,
  type FileId,
  type MasterMetadata,
  type NamespaceRequest,
  type OperationOf,
} from '@barksim/barkfs-nodes/barkfs';
import { formatMicros, type NodeId } from '@barksim/authoring';
import { findFaultDefinition, targetsOf } from '@barksim/authoring/protocols';
import { ledgerOf, type ObserverContext } from './observer-context.ts';
import {
  CONTENTS_KEPT,
  DURABILITY,
  NO_RESURRECTION,
  REFERENCES_COUNTED,
  SNAPSHOT_ISOLATION,
} from './property-names.ts';

/** The file id at each path before a namespace change. Excludes the hidden paths of deleted files. */
export type FilesByPath = ReadonlyMap<string, FileId>;

/** Checks file contents after a successful namespace change, and records any file that it deleted. */
export function checkChangedFiles(
  context: ObserverContext,
  { change, wall }: OperationOf<'namespace'>,
  before: FilesByPath,
): void {
  const { state } = context;
  const { path } = change;
  state.deletions = state.deletions.filter(({ fileId }) => state.metadata.files.has(fileId));
  if (change.f === 'rename' || change.f === 'snapshot') {
    for (const [from, fileId] of before) {
      if (from !== path && !from.startsWith(`${path}/`)) continue;
      expectContents(context, change, change.to + from.slice(path.length), contentsOf(context, fileId));
    }
  } else if (change.f === 'truncate') {
    const { length = 0 } = change;
    expectContents(
      context,
      change,
      path,
      overlayBytes(contentsOf(context, before.get(path)).slice(0, length), length, ''),
    );
  } else if (change.f === 'undelete') {
    const latest = state.deletions.findLast((deletion) => deletion.path === path);
    state.deletions = state.deletions.filter((deletion) => deletion !== latest);
    expectContents(context, change, path, contentsOf(context, latest?.fileId));
  }
  const replaced = 'to' in change ? change.to : path;
  const fileId = before.get(replaced);
  if (fileId === undefined || fileId === fileAt(context, replaced)) return;
  state.deletions.push({ path: replaced, fileId, wall });
  const kept = state.metadata.files.get(fileId);
  if (kept !== undefined && kept.keepUntilWall !== null) return;
  const expected = `the file that was at ${replaced} is kept until it expires`;
  const seen = kept === undefined ? 'it was removed immediately' : 'it has no expiry time';
  context.report.violation(kept === undefined ? DURABILITY : CONTENTS_KEPT, expected, seen, context.options.masters);
}

/** Checks that there really was nothing to restore when `undelete` failed with `ENOENT` in an existing directory. */
export function checkNothingToRestore({ state, report, options }: ObserverContext, path: string): void {
  const kept = state.deletions.find((deletion) => deletion.path === path && state.metadata.files.has(deletion.fileId));
  if (kept === undefined) return;
  const expected = `file ${kept.fileId} can be restored at ${path} until it expires`;
  report.violation(CONTENTS_KEPT, expected, 'undelete failed with ENOENT', options.masters);
}

/** Checks that a deleted file was kept for its full retention period. Skipped if the leader had a clock fault. */
export function checkExpiry({ state, view, options, report }: ObserverContext, leader: NodeId, fileId: FileId): void {
  const deletion = state.deletions.findLast((other) => other.fileId === fileId);
  const clockFaults = view.startedFaults.filter(({ kind }) => findFaultDefinition(kind)!.family === 'clocks');
  if (deletion === undefined || clockFaults.flatMap(targetsOf).includes(leader)) return;
  const policy = options.policies.find(({ directory }) => deletion.path.startsWith(`${directory}/`));
  const retentionMicros = policy?.deletedFileRetentionMicros ?? options.deletedFileRetentionMicros;
  const keptMicros = view.wallClockOf(leader) - deletion.wall;
  if (keptMicros >= retentionMicros) return;
  const expected = `the file that was at ${deletion.path} can be restored for ${formatMicros(retentionMicros)}`;
  report.violation(DURABILITY, expected, `it was removed after ${formatMicros(keptMicros)}`, [leader]);
}

function fileAt({ state }: ObserverContext, path: string): FileId | undefined {
  const entry = state.metadata.namespace.get(path);
  return entry?.kind === 'file' ? entry.fileId : undefined;
}

function contentsOf(context: ObserverContext, fileId: FileId = 0): Bytes {
  let contents = '';
  for (const [index, handle] of (context.state.metadata.files.get(fileId)?.chunks ?? []).entries()) {
    const data = ledgerOf(context, handle).acknowledgedData;
    if (data !== '') contents = overlayBytes(contents, index * context.options.chunkBytes, data);
  }
  return contents;
}

function expectContents(context: ObserverContext, change: NamespaceRequest, path: string, expected: Bytes): void {
  const contents = contentsOf(context, fileAt(context, path));
  if (contents === expected) return;
  context.report.violation(
    change.f === 'snapshot' ? SNAPSHOT_ISOLATION : CONTENTS_KEPT,
    `after ${change.f} ${change.path}, ${path} contains ${expected.length} bytes that match the original file`,
    `its contents differ (${contents.length} bytes)`,
    context.options.masters,
  );
}

/** Records which chunks a new or changed file reads from, and checks that none of them was previously removed. */
export function recordChunksOf(context: ObserverContext, fileId: FileId): void {
  const { state, report, options } = context;
  for (const [index, handle] of (state.metadata.files.get(fileId)?.chunks ?? []).entries()) {
    if (state.removedChunks.has(handle)) {
      report.violation(
        NO_RESURRECTION,
        'removed chunks stay removed',
        `file ${fileId} has chunk ${handle}`,
        options.masters,
      );
      return;
    }
    const ledger = ledgerOf(context, readableChunk(state.metadata, handle).handle);
    ledger.files.set(fileId, Infinity);
    ledger.index = index;
  }
}

/** Checks that a chunk exists exactly when a file or another chunk refers to it, and checks its reference count. */
export function checkReferences(
  { report, view }: ObserverContext,
  master: NodeId,
  { files, chunks }: MasterMetadata,
): void {
  const counts = new Map<ChunkHandle, number>();
  const count = (handle: ChunkHandle): unknown => counts.set(handle, (counts.get(handle) ?? 0) + 1);
  for (const file of files.values()) file.chunks.forEach(count);
  for (const { origin } of chunks.values()) if (origin !== null && origin.source !== 0) count(origin.source);
  const wrong = [...counts.keys(), ...chunks.keys()].find(
    (handle) => chunks.get(handle)?.references !== counts.get(handle),
  );
  if (wrong === undefined) return;
  const problem = chunks.has(wrong) ? `counts ${chunks.get(wrong)!.references}` : 'removed it';
  const seen = `${view.nameOf(master)} ${problem}`;
  report.violation(REFERENCES_COUNTED, `chunk ${wrong} has ${counts.get(wrong) ?? 0} references`, seen, [master]);
}
