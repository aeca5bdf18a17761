/**
 * Namespace changes and queries. See `Errno` for the errors. Unlike GFS (§4.1), BarkFS doesn't lock paths, because
 * changes are applied one at a time.
 */
import type { Micros } from '@barksim/authoring';
import { changeAttributes, withAttributesOf, type Attributes, type WithAttributes } from './attributes.ts';
import { isSettled, countWrittenChunks, createChunk, releaseChunk, resizedOrigin, shareChunk } from './chunks.ts';
import { listTree, removeEntry, setEntry } from './entries.ts';
import type { ChangeTerms, ChunkHandle, Errno, FileId, NamespaceRequest, NamespaceResult } from './operations.ts';
import type { FileMetadata, MasterMetadata } from './master-metadata.ts';
import { HIDDEN_DIRECTORY, ROOT } from './master-metadata.ts';
import { hiddenPath, isHiddenPath, isInside, isWellFormedPath, parentOf } from './path.ts';

type ChangeOf<Name> = Extract<NamespaceRequest, { f: Name }>;

const DONE: NamespaceResult = { done: true };

/** The result of a change that wasn't applied, because it would share chunks that are still open for writing. */
export interface LeasedChunks {
  readonly leased: readonly ChunkHandle[];
}

/** Applies a namespace change. Any chunks that it removes are added to `removedChunks`. */
export function changeNamespace(
  metadata: MasterMetadata,
  request: NamespaceRequest,
  terms: ChangeTerms,
  removedChunks: ChunkHandle[],
): NamespaceResult | LeasedChunks {
  const { keepUntilWall } = terms;
  if (!meetsCondition(metadata, request)) return { errno: 'ECANCELED' };
  switch (request.f) {
    case 'create':
      return createEntry(metadata, request.path, 'file');
    case 'mkdir':
      return createEntry(metadata, request.path, 'directory');
    case 'delete':
      return deleteEntry(metadata, request.path, keepUntilWall, removedChunks);
    case 'rename':
      return renameEntry(metadata, request, keepUntilWall);
    case 'set-attributes':
      return setAttributes(metadata, request.path, request.attributes);
    case 'truncate':
      return truncateFile(metadata, request.path, request.length ?? 0, terms);
    case 'snapshot':
      return copyTree(metadata, request);
    case 'undelete':
      return restoreFile(metadata, request.path);
  }
}

function meetsCondition({ namespace }: MasterMetadata, { onlyIf }: NamespaceRequest): boolean {
  if (onlyIf === undefined) return true;
  const entry = namespace.get(onlyIf.path);
  return entry?.kind === 'file' && entry.fileId === onlyIf.fileId;
}

function createEntry(metadata: MasterMetadata, path: string, kind: 'file' | 'directory'): NamespaceResult {
  const errno = refuseNewName(metadata, path);
  if (errno !== undefined) return { errno };
  if (kind === 'directory') setEntry(metadata, path, { kind: 'directory' });
  else addFile(metadata, path);
  return DONE;
}

function addFile(metadata: MasterMetadata, path: string, original: WithAttributes = {}): FileMetadata {
  const fileId = metadata.nextFileId++;
  const changedAtWall = metadata.logTimeWall;
  const file: FileMetadata = { fileId, chunks: [], changedAtWall, keepUntilWall: null, deletedFrom: '' };
  metadata.files.set(fileId, file);
  setEntry(metadata, path, withAttributesOf({ kind: 'file', fileId }, original));
  return file;
}

function setAttributes(metadata: MasterMetadata, path: string, changes: Attributes): NamespaceResult {
  if (!isVisiblePath(path)) return { errno: 'EINVAL' };
  const entry = metadata.namespace.get(path);
  if (entry === undefined) return { errno: 'ENOENT' };
  const attributes = changeAttributes(entry.attributes, changes);
  if (attributes === undefined) return { errno: 'E2BIG' };
  setEntry(metadata, path, { ...entry, attributes });
  return DONE;
}

function refuseNewName(metadata: MasterMetadata, path: string): Errno | undefined {
  return refusePlace(metadata, path) ?? (metadata.namespace.has(path) ? 'EEXIST' : undefined);
}

/** Returns an error if an entry can't be placed at this path. */
function refusePlace(metadata: MasterMetadata, path: string): Errno | undefined {
  if (!isVisiblePath(path)) return 'EINVAL';
  const parent = metadata.namespace.get(parentOf(path));
  if (parent === undefined) return 'ENOENT';
  return parent.kind === 'file' ? 'ENOTDIR' : undefined;
}

/** Deletes an entry. A file is moved to `/.deleted`, or permanently removed if it is already there (GFS §4.4). */
function deleteEntry(
  metadata: MasterMetadata,
  path: string,
  keepUntilWall: Micros,
  removedChunks: ChunkHandle[],
): NamespaceResult {
  if (!isWellFormedPath(path) || path === ROOT || path === HIDDEN_DIRECTORY) return { errno: 'EINVAL' };
  const entry = metadata.namespace.get(path);
  if (entry === undefined) return { errno: 'ENOENT' };
  if (entry.kind === 'directory') {
    if (metadata.children.has(path)) return { errno: 'ENOTEMPTY' };
    removeEntry(metadata, path);
    return DONE;
  }
  if (isHiddenPath(path)) {
    removeFile(metadata, path, entry.fileId, removedChunks);
    return DONE;
  }
  hideFile(metadata, path, entry.fileId, keepUntilWall);
  return DONE;
}

/** Moves a file to `/.deleted`, where it stays until it expires. */
function hideFile(metadata: MasterMetadata, path: string, fileId: FileId, keepUntilWall: Micros): void {
  setEntry(metadata, hiddenPath(fileId), metadata.namespace.get(path)!);
  removeEntry(metadata, path);
  metadata.files.get(fileId)!.deletedFrom = path;
  keepUntil(metadata, fileId, keepUntilWall);
}

function restoreFile(metadata: MasterMetadata, path: string): NamespaceResult {
  const errno = refuseNewName(metadata, path);
  if (errno !== undefined) return { errno };
  let latest: FileId | undefined;
  // `deletedFiles` is in order of deletion, so the last match is the most recent.
  for (const fileId of metadata.deletedFiles) {
    if (metadata.files.get(fileId)!.deletedFrom === path) latest = fileId;
  }
  if (latest === undefined) return { errno: 'ENOENT' };
  setEntry(metadata, path, metadata.namespace.get(hiddenPath(latest))!);
  removeEntry(metadata, hiddenPath(latest));
  metadata.files.get(latest)!.deletedFrom = '';
  keepUntil(metadata, latest, null);
  return DONE;
}

/** Truncates a file by replacing it, so that clients see a new file id. Both files share the chunks before the cut. */
function truncateFile(
  metadata: MasterMetadata,
  path: string,
  length: number,
  terms: ChangeTerms,
): NamespaceResult | LeasedChunks {
  const old = isHiddenPath(path) ? 'EINVAL' : resolveFile(metadata, path);
  if (typeof old === 'string') return { errno: old };
  const last = Math.ceil(length / terms.chunkBytes) - 1;
  if (last > old.chunks.length) return { errno: 'EINVAL' };
  const leased = leasedChunks(metadata, old.chunks.slice(0, last + 1));
  if (leased.length > 0) return { leased };
  hideFile(metadata, path, old.fileId, terms.keepUntilWall);
  const file = addFile(metadata, path);
  if (length === 0) return DONE;
  file.chunks = old.chunks.slice(0, last).map((handle) => shareChunk(metadata, handle, file.fileId));
  const cut = metadata.chunks.get(old.chunks[last] ?? 0);
  const origin = resizedOrigin(cut, length - last * terms.chunkBytes);
  file.chunks.push(createChunk(metadata, file.fileId, (cut ?? terms).replicationGoal, origin));
  return DONE;
}

/** Snapshots an entry and everything below it. The new files share their chunks with the originals (GFS §3.4). */
function copyTree(
  metadata: MasterMetadata,
  { path: from, to, withCount }: ChangeOf<'snapshot'>,
): NamespaceResult | LeasedChunks {
  const errno = refuseSource(metadata, from, to) ?? refuseNewName(metadata, to);
  if (errno !== undefined) return { errno };
  const tree = listTree(metadata, from);
  const handles = tree.flatMap(([, entry]) => (entry.kind === 'file' ? metadata.files.get(entry.fileId)!.chunks : []));
  const leased = leasedChunks(metadata, handles);
  if (leased.length > 0) return { leased };
  for (const [path, entry] of tree) {
    const newPath = to + path.slice(from.length);
    if (entry.kind === 'directory') {
      setEntry(metadata, newPath, { ...entry });
    } else {
      const copy = addFile(metadata, newPath, entry);
      copy.chunks = metadata.files.get(entry.fileId)!.chunks.map((handle) => shareChunk(metadata, handle, copy.fileId));
    }
  }
  return withCount === true ? { done: true, count: tree.length } : DONE;
}

/**
 * Returns the chunks whose contents can still change: those that are leased, and those whose current version is on so
 * few servers that the master might revert to older replicas.
 */
function leasedChunks({ chunks }: MasterMetadata, handles: readonly ChunkHandle[]): ChunkHandle[] {
  return handles.filter((handle) => {
    const chunk = chunks.get(handle)!;
    return chunk.isLeased || !isSettled(chunk);
  });
}

/** Sets when a file expires. Null means never. */
function keepUntil(metadata: MasterMetadata, fileId: number, wallMicros: Micros | null): void {
  metadata.files.get(fileId)!.keepUntilWall = wallMicros;
  if (wallMicros === null) metadata.deletedFiles.delete(fileId);
  else metadata.deletedFiles.add(fileId);
}

/** Removes a file and any chunks that nothing else references. Their replicas are garbage-collected later. */
function removeFile(metadata: MasterMetadata, path: string, fileId: number, removedChunks: ChunkHandle[]): void {
  const file = metadata.files.get(fileId)!;
  for (const handle of file.chunks) releaseChunk(metadata, handle, removedChunks);
  metadata.files.delete(fileId);
  metadata.deletedFiles.delete(fileId);
  removeEntry(metadata, path);
}

/** Removes a deleted file. Returns false if it was already restored or removed, or expires after `byWall`. */
export function expireFile(
  metadata: MasterMetadata,
  fileId: number,
  byWall: Micros,
  removedChunks: ChunkHandle[],
): boolean {
  const path = hiddenPath(fileId);
  if (!metadata.namespace.has(path) || metadata.files.get(fileId)!.keepUntilWall! > byWall) return false;
  removeFile(metadata, path, fileId, removedChunks);
  return true;
}

/** Renames an entry and everything below it. Replaces any entry at the destination, unless `noReplace` is set. */
function renameEntry(
  metadata: MasterMetadata,
  { path: from, to, noReplace, attributes }: ChangeOf<'rename'>,
  keepUntilWall: Micros,
): NamespaceResult {
  const refuseTarget = noReplace === true ? refuseNewName : refusePlace;
  const errno = refuseSource(metadata, from, to) ?? refuseTarget(metadata, to) ?? refuseReplacement(metadata, from, to);
  if (errno !== undefined) return { errno };
  const result = attributes === undefined ? DONE : setAttributes(metadata, from, attributes);
  if (from === to || 'errno' in result) return result;
  const replaced = metadata.namespace.get(to);
  if (replaced?.kind === 'file') hideFile(metadata, to, replaced.fileId, keepUntilWall);
  for (const [path, below] of listTree(metadata, from)) {
    removeEntry(metadata, path);
    setEntry(metadata, to + path.slice(from.length), below);
  }
  return DONE;
}

/** Returns an error if the entry at `from` can't be renamed or copied to `to`. */
function refuseSource(metadata: MasterMetadata, from: string, to: string): Errno | undefined {
  if (!isVisiblePath(from) || !isVisiblePath(to) || isInside(to, from)) return 'EINVAL';
  return metadata.namespace.has(from) ? undefined : 'ENOENT';
}

/** Whether clients may create an entry with this path. */
function isVisiblePath(path: string): boolean {
  return isWellFormedPath(path) && path !== ROOT && !isHiddenPath(path);
}

/** Returns an error if the entry at `from` can't replace the one at `to`. */
function refuseReplacement(metadata: MasterMetadata, from: string, to: string): Errno | undefined {
  const entry = metadata.namespace.get(from)!;
  const replaced = metadata.namespace.get(to);
  if (replaced === undefined || from === to) return undefined;
  if (entry.kind === 'file') return replaced.kind === 'directory' ? 'EISDIR' : undefined;
  if (replaced.kind === 'file') return 'ENOTDIR';
  return metadata.children.has(to) ? 'ENOTEMPTY' : undefined;
}

export function queryNamespace(metadata: MasterMetadata, query: 'list' | 'stat', path: string): NamespaceResult {
  if (!isWellFormedPath(path)) return { errno: 'EINVAL' };
  const entry = metadata.namespace.get(path);
  if (entry === undefined) return { errno: 'ENOENT' };
  if (query === 'stat') {
    if (entry.kind === 'directory') return withAttributesOf({ kind: 'directory' }, entry);
    const file = metadata.files.get(entry.fileId)!;
    const { fileId, changedAtWall } = file;
    const chunkCount = countWrittenChunks(metadata, file);
    return withAttributesOf({ kind: 'file', fileId, chunkCount, changedAtWall }, entry);
  }
  if (entry.kind === 'file') return { errno: 'ENOTDIR' };
  const names = Array.from(metadata.children.get(path) ?? [], (child) => child.slice(child.lastIndexOf('/') + 1));
  return { names: names.sort() };
}

/** Returns the file at a path, or an error code. */
export function resolveFile(metadata: MasterMetadata, path: string): FileMetadata | Errno {
  if (!isWellFormedPath(path)) return 'EINVAL';
  const entry = metadata.namespace.get(path);
  if (entry === undefined) return 'ENOENT';
  return entry.kind === 'directory' ? 'EISDIR' : metadata.files.get(entry.fileId)!;
}
