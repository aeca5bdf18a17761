/**
 * Tracks a machine's unsynced directory changes, and decides which of them a sync saves. `disk/journal.c` in the
 * supervisor has the same rules for Linux programs, and `docs/reference/disk-contract.md` has their sources.
 */
import type { PageCache } from '@barksim/sim-core/internal';
import { memoize } from '../memoize.ts';
import { isInside } from '../paths/paths.ts';
import { TABLE_CELL, type Table } from './volume-format.ts';

/** One creation, rename, link, removal or change of attributes. */
export interface EntryChange {
  readonly before: Table;
  readonly after: Table;
  /** The file or directory that has changed, followed by the one that it has replaced, if any. */
  readonly inodes: readonly number[];
  /** The names that were added or removed. */
  readonly paths: readonly string[];
  /** The directories that hold those names. */
  readonly directories: readonly number[];
}

interface SyncScope {
  readonly inode: number;
  /** If false, the sync only saves the file's first name. */
  readonly coversRenames: boolean;
  /** Whether saving one change also saves all earlier ones. */
  readonly isOrdered: boolean;
}

/** Returns the journal for the page cache. A power loss or a sync of the whole disk starts a new one. */
export function journalOf(pageCache: PageCache): EntryJournal {
  return journalOfEpoch(pageCache.epoch);
}

const journalOfEpoch = memoize((_epoch: object) => new EntryJournal(), new WeakMap());

class EntryJournal {
  /** Oldest first. The page cache has one dirty table for each. */
  #unsynced: EntryChange[] = [];
  /** The table without the unsynced changes, and the table with them. */
  #tables: { written: Table; latest: Table } | undefined = undefined;

  add(change: EntryChange): void {
    this.#tables ??= { written: change.before, latest: change.after };
    this.#tables.latest = change.after;
    this.#unsynced.push(change);
  }

  /** Returns the inodes that a power loss could bring back, because some change to them is unsynced. */
  listUnsyncedInodes(): Set<number> {
    return new Set(this.#unsynced.flatMap(({ inodes }) => inodes));
  }

  /** Hands the changes that a sync covers to the disk. Without a `scope`, that's all of them. */
  writeBack(pageCache: PageCache, scope?: SyncScope): void {
    const covered = new Set(scope === undefined ? this.#unsynced : findCovered(this.#unsynced, scope));
    if (covered.size === 0) return;
    const tables = this.#tables!;
    const written = applyAll(tables.written, [...covered]);
    this.#unsynced = this.#unsynced.filter((change) => !covered.has(change));
    // The latest table also has the times of the latest writes.
    if (this.#unsynced.length === 0) written[written.length - 1] = tables.latest;
    tables.written = written.at(-1)!;
    const versions = new Set(Array.from(covered, ({ after }) => after.version));
    pageCache.writeBackCell<Table>(TABLE_CELL, {
      written,
      isCovered: ({ version }) => versions.has(version),
      listDirty: () => applyAll(tables.written, this.#unsynced),
    });
  }
}

/** Returns the changes that concern the synced inode, and the earlier ones that those depend on. Oldest first. */
function findCovered(unsynced: readonly EntryChange[], scope: SyncScope): EntryChange[] {
  const covered: EntryChange[] = [];
  for (const change of unsynced.toReversed())
    if (concerns(change, scope) || covered.some((later) => scope.isOrdered || dependsOn(later, change)))
      covered.push(change);
  return covered.reverse();
}

function concerns({ before, inodes, directories }: EntryChange, { inode, coversRenames }: SyncScope): boolean {
  if (inodes[0] !== inode) return directories.includes(inode);
  return coversRenames || before.inodes[inode] === undefined;
}

/** Whether two changes share a file or a name, or one of them changes a directory above the other. */
function dependsOn(later: EntryChange, earlier: EntryChange): boolean {
  if (later.inodes.some((inode) => earlier.inodes.includes(inode))) return true;
  return later.paths.some((one) => earlier.paths.some((other) => isInside(one, other) || isInside(other, one)));
}

/** Returns the table after each change. */
function applyAll(first: Table, changes: readonly EntryChange[]): Table[] {
  let table = first;
  return changes.map((change) => (table = table === change.before ? change.after : applyChange(table, change)));
}

/** Makes a change to a table that lacks earlier changes or has later ones, none of which is related to this one. */
function applyChange(table: Table, { before, after, inodes, paths }: EntryChange): Table {
  const isChanged = (name: string): boolean => paths.some((path) => isInside(name, path));
  const isDirectoryMoved = paths.length === 2 && before.inodes[inodes[0]!]!.type === 'directory';
  const names = isDirectoryMoved ? Object.keys({ ...before.names, ...after.names }).filter(isChanged) : paths;
  const removed = new Set([...(table.removed ?? []), ...(after.removed?.filter(isChanged) ?? [])]);
  return {
    version: Math.max(table.version, after.version),
    nextInode: Math.max(table.nextInode, after.nextInode),
    inodes: replaceKeys(table.inodes, after.inodes, inodes),
    names: replaceKeys(table.names, after.names, names),
    ...(removed.size > 0 && { removed: [...removed] }),
  };
}

/** Returns a copy of `target` in which these keys are set or missing as they are in `source`. */
function replaceKeys<Key extends string | number, Value>(
  target: Readonly<Record<Key, Value>>,
  source: Readonly<Record<Key, Value>>,
  keys: readonly Key[],
): Record<Key, Value> {
  const copy: Record<Key, Value> = { ...target };
  for (const key of keys) {
    if (key in source) copy[key] = source[key];
    else delete copy[key];
  }
  return copy;
}
