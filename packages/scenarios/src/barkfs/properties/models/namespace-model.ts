/**
 * A sequential model of the namespace for the linearizability checker. It covers `Errno` errors and visible entries,
 * meaning those outside `/.deleted`. Files in that directory expire according to the master's clock, so operations on
 * them are only checked for their effect on visible entries.
 */
import {
  HIDDEN_DIRECTORY,
  MAX_ATTRIBUTES_LENGTH,
  NAMESPACE_CHANGES,
  ROOT,
  type Attributes,
  type Errno,
  type MasterMetadata,
  type NamespaceResult,
} from '@barksim/barkfs-nodes/barkfs';
import { IMPOSSIBLE, isPending, type Operation, type Specification } from '@barksim/authoring/protocols';

interface VisibleEntry {
  readonly kind: 'file' | 'directory';
  /** The entry's attributes, or null (unknown) for a restored file, because the model doesn't track deleted files. */
  readonly attributes?: Attributes | null;
}

/** All visible entries except the root, by path. */
export type VisibleEntries = Readonly<Record<string, VisibleEntry>>;

/** The combined arguments of all operation types. */
interface Arguments {
  readonly path: string;
  readonly to: string;
  readonly length?: number;
  readonly noReplace?: boolean;
  readonly withCount?: boolean;
  readonly attributes?: Attributes;
}

const DONE = 'done';

/**
 * The namespace specification. Each operation's value is a `FileOperation`, and its result is a string. Two operation
 * types aren't real requests: `resolve` stands for a read, write or append that failed with a path error, and `compare`
 * checks the model against the master's entries, which are passed as its value.
 */
export const namespaceModel: Specification<VisibleEntries> = {
  name: 'namespace',
  functions: [...NAMESPACE_CHANGES, 'list', 'stat', 'resolve', 'compare'],
  initial: {},
  apply(entries, operation) {
    const { path, to, length = 0, noReplace = false, withCount = false, attributes } = operation.value as Arguments;
    switch (operation.f) {
      case 'create':
      case 'mkdir':
        return follow(operation, entries, refuseNewName(entries, path), () => ({
          ...entries,
          [path]: { kind: operation.f === 'mkdir' ? 'directory' : 'file' },
        }));
      case 'delete':
        if (isHidden(path) && path !== HIDDEN_DIRECTORY) return entries;
        return follow(operation, entries, refuseDelete(entries, path), () => move(entries, path, undefined));
      case 'rename': {
        const errno =
          refuseRename(entries, path, to, noReplace) ?? refuseAttributes(operation, entries[path]!, attributes);
        return follow(operation, entries, errno, () => move(setAttributes(entries, path, attributes), path, to));
      }
      case 'set-attributes': {
        const errno = refuseChange(entries, path) ?? refuseAttributes(operation, entries[path]!, attributes);
        return follow(operation, entries, errno, () => setAttributes(entries, path, attributes));
      }
      case 'snapshot': {
        const errno = refuseSource(entries, path, to) ?? refuseNewName(entries, to);
        const done = withCount
          ? `${DONE} ${Object.keys(entries).filter((other) => isWithin(other, path)).length}`
          : DONE;
        return follow(operation, entries, errno, () => ({ ...entries, ...move(entries, path, to) }), done);
      }
      case 'truncate':
        // The model can't tell whether the length is too far past the end of the file.
        if (length !== 0 && operation.result === 'EINVAL') return entries;
        return follow(operation, entries, isHidden(path) ? 'EINVAL' : resolve(entries, path), () => ({
          ...entries,
          [path]: { kind: 'file' },
        }));
      case 'undelete':
        return undelete(operation, entries, path);
      case 'list':
        return isHidden(path) || operation.result === list(entries, path) ? entries : IMPOSSIBLE;
      case 'stat':
        return isHidden(path) || isStatOf(entries, path, operation.result as string) ? entries : IMPOSSIBLE;
      case 'resolve':
        return isHidden(path) || operation.result === resolve(entries, path) ? entries : IMPOSSIBLE;
      default:
        return areSame(entries, operation.value as VisibleEntries) ? entries : IMPOSSIBLE;
    }
  },
  isObserver: (operation) =>
    !NAMESPACE_CHANGES.includes(operation.f) ||
    (!isPending(operation) && !(operation.result as string).startsWith(DONE)),
  describeState: describeEntries,
};

/** Converts a result to the string form that the model uses. */
export function answerText(result: NamespaceResult): string {
  if ('errno' in result) return result.errno;
  if ('names' in result) return result.names.join(' ');
  if ('kind' in result) return result.kind + describeAttributes(result);
  return result.count === undefined ? DONE : `${DONE} ${result.count}`;
}

const NAMESPACE_ERRORS: readonly Errno[] = ['EINVAL', 'ENOENT', 'ENOTDIR', 'EEXIST', 'ENOTEMPTY', 'EISDIR', 'E2BIG'];

/** Whether the error means that the master rejected the operation's arguments. */
export function isNamespaceError(errno: Errno): boolean {
  return NAMESPACE_ERRORS.includes(errno);
}

export function visibleEntries({ namespace }: MasterMetadata): VisibleEntries {
  const entries: Record<string, VisibleEntry> = {};
  for (const [path, entry] of namespace) {
    if (path !== ROOT && !isHidden(path)) entries[path] = entry;
  }
  return entries;
}

/** Lists the paths and their attributes. Directories end with a slash. */
export function describeEntries(entries: VisibleEntries): string {
  const names = Object.keys(entries).sort();
  return names
    .map((path) => (entries[path]!.kind === 'directory' ? `${path}/` : path) + describeAttributes(entries[path]!))
    .join(' ');
}

function describeAttributes({ attributes }: VisibleEntry): string {
  if (attributes === null) return '[?]';
  const names = Object.keys(attributes ?? {}).sort();
  return names.map((name) => `[${name}=${attributes![name]}]`).join('');
}

function isStatOf(entries: VisibleEntries, path: string, answer: string): boolean {
  const entry = path === ROOT ? ({ kind: 'directory' } as const) : entries[path];
  if (entry === undefined) return answer === missing(path);
  return entry.attributes === null ? answer.startsWith(entry.kind) : answer === entry.kind + describeAttributes(entry);
}

function areSame(entries: VisibleEntries, others: VisibleEntries): boolean {
  const paths = Object.keys(others);
  const isSame = (path: string): boolean =>
    entries[path] === others[path] || isStatOf(entries, path, others[path]!.kind + describeAttributes(others[path]!));
  return paths.length === Object.keys(entries).length && paths.every(isSame);
}

export function isHidden(path: string): boolean {
  return path === HIDDEN_DIRECTORY || path.startsWith(`${HIDDEN_DIRECTORY}/`);
}

/** Applies a change, if its recorded result is the one that the model expects. */
function follow(
  operation: Operation,
  entries: VisibleEntries,
  errno: Errno | undefined,
  change: () => VisibleEntries,
  done = DONE,
): VisibleEntries | typeof IMPOSSIBLE {
  if (!isPending(operation) && operation.result !== (errno ?? done)) return IMPOSSIBLE;
  return errno === undefined ? change() : entries;
}

/** Restores a deleted file. The model does not know which files have expired, so `ENOENT` is always possible. */
function undelete(operation: Operation, entries: VisibleEntries, path: string): VisibleEntries | typeof IMPOSSIBLE {
  const errno = refuseNewName(entries, path);
  const isRefused = !isPending(operation) && operation.result !== DONE;
  if (isRefused) return operation.result === (errno ?? 'ENOENT') ? entries : IMPOSSIBLE;
  if (errno === undefined) return { ...entries, [path]: { kind: 'file', attributes: null } };
  return isPending(operation) ? entries : IMPOSSIBLE;
}

function setAttributes(entries: VisibleEntries, path: string, changes: Attributes | undefined): VisibleEntries {
  const { kind, attributes } = entries[path]!;
  if (changes === undefined || attributes === null) return entries;
  return { ...entries, [path]: { kind, attributes: Object.fromEntries(mergedAttributes(attributes, changes)) } };
}

function mergedAttributes(old: Attributes | undefined, changes: Attributes | undefined): [string, string][] {
  return Object.entries({ ...old, ...changes }).filter(([, text]) => text !== '');
}

function refuseAttributes(
  { result }: Operation,
  { attributes }: VisibleEntry,
  changes: Attributes | undefined,
): Errno | undefined {
  if (attributes === null) return result === 'E2BIG' ? result : undefined;
  return mergedAttributes(attributes, changes).flat().join('').length > MAX_ATTRIBUTES_LENGTH ? 'E2BIG' : undefined;
}

function refuseChange(entries: VisibleEntries, path: string): Errno | undefined {
  if (path === ROOT || isHidden(path)) return 'EINVAL';
  return path in entries ? undefined : missing(path);
}

function refuseNewName(entries: VisibleEntries, path: string): Errno | undefined {
  return refusePlace(entries, path) ?? (path in entries ? 'EEXIST' : undefined);
}

function refusePlace(entries: VisibleEntries, path: string): Errno | undefined {
  if (!isWellFormed(path) || path === ROOT || isHidden(path)) return 'EINVAL';
  const parent = kindAt(entries, parentOf(path));
  if (parent === undefined) return 'ENOENT';
  return parent === 'file' ? 'ENOTDIR' : undefined;
}

function refuseDelete(entries: VisibleEntries, path: string): Errno | undefined {
  if (!isWellFormed(path) || path === ROOT || isHidden(path)) return 'EINVAL';
  if (!(path in entries)) return 'ENOENT';
  return hasEntries(entries, path) ? 'ENOTEMPTY' : undefined;
}

function hasEntries(entries: VisibleEntries, directory: string): boolean {
  return Object.keys(entries).some((other) => other.startsWith(`${directory}/`));
}

function refuseSource(entries: VisibleEntries, path: string, to: string): Errno | undefined {
  if (!isWellFormed(path) || path === ROOT || isHidden(path) || to.startsWith(`${path}/`)) return 'EINVAL';
  if (!(path in entries)) return isWellFormed(to) && to !== ROOT && !isHidden(to) ? 'ENOENT' : 'EINVAL';
  return undefined;
}

function refuseRename(entries: VisibleEntries, path: string, to: string, noReplace: boolean): Errno | undefined {
  const errno = refuseSource(entries, path, to) ?? (noReplace ? refuseNewName : refusePlace)(entries, to);
  if (errno !== undefined || path === to || !(to in entries)) return errno;
  if (entries[path]!.kind !== entries[to]!.kind) return entries[path]!.kind === 'file' ? 'EISDIR' : 'ENOTDIR';
  return hasEntries(entries, to) ? 'ENOTEMPTY' : undefined;
}

/** Renames an entry and everything below it. Removes them if `to` is undefined. */
function move(entries: VisibleEntries, from: string, to: string | undefined): VisibleEntries {
  const after: Record<string, VisibleEntry> = {};
  for (const [path, entry] of Object.entries(entries)) {
    const isBelow = isWithin(path, from);
    if (!isBelow && path !== to) after[path] = entry;
    if (isBelow && to !== undefined) after[to + path.slice(from.length)] = entry;
  }
  return after;
}

function isWithin(path: string, top: string): boolean {
  return path === top || path.startsWith(`${top}/`);
}

function list(entries: VisibleEntries, directory: string): string {
  const kind = kindAt(entries, directory);
  if (kind !== 'directory') return kind === undefined ? missing(directory) : 'ENOTDIR';
  const names = Object.keys(entries)
    .filter((path) => parentOf(path) === directory)
    .map((path) => path.slice(path.lastIndexOf('/') + 1));
  return names.sort().join(' ');
}

/** Returns the error for a path that doesn't refer to a file, or undefined if it does. */
function resolve(entries: VisibleEntries, path: string): Errno | undefined {
  const kind = kindAt(entries, path);
  if (kind === undefined) return missing(path);
  return kind === 'file' ? undefined : 'EISDIR';
}

function missing(path: string): Errno {
  return isWellFormed(path) ? 'ENOENT' : 'EINVAL';
}

function kindAt(entries: VisibleEntries, path: string): 'file' | 'directory' | undefined {
  return path === ROOT ? 'directory' : entries[path]?.kind;
}

export function parentOf(path: string): string {
  return path.slice(0, path.lastIndexOf('/')) || ROOT;
}

function isWellFormed(path: string): boolean {
  return path === ROOT || /^(\/(?!\.{1,2}(\/|$))[^/]+)+$/.test(path);
}
