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

/** Returns the journal of the changes that are in the page cache now. It outlives a process, but not a power loss. */
export function journalOf(pageCache: PageCache): EntryJournal {
  return journalOfEpoch(pageCache.epoch);
}

const journalOfEpoch = memoize((_epoch: object) => new EntryJournal(), new WeakMap());

class EntryJournal {
  /** Oldest first. */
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
    const values = Array.from(covered, (change) => (tables.written = applyChange(tables.written, change)));
    this.#unsynced = this.#unsynced.filter((change) => !covered.has(change));
    // The latest table also has the times of the latest writes.
    if (this.#unsynced.length === 0) values[values.length - 1] = tables.written = tables.latest;
    // An older table must not replace the written one. So the changes that were passed over now survive together.
    const oldestUnsynced = this.#unsynced[0]?.after.version ?? Infinity;
    const oldestKept = Math.max(tables.written.version, oldestUnsynced);
    pageCache.writeBackCell<Table>(TABLE_CELL, values, ({ version }) => version < oldestKept);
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

/** Makes a change to a table that may lack earlier changes, as long as this one doesn't depend on them. */
function applyChange(table: Table, { before, after, inodes, paths }: EntryChange): Table {
  if (table === before) return after;
  const isChangedPath = (name: string): boolean => paths.some((path) => isInside(name, path));
  const removed = new Set([...(table.removed ?? []), ...(after.removed?.filter(isChangedPath) ?? [])]);
  return {
    version: Math.max(table.version, after.version),
    nextInode: Math.max(table.nextInode, after.nextInode),
    inodes: replaceKeys(table.inodes, after.inodes, (inode) => inodes.includes(Number(inode))),
    names: replaceKeys(table.names, after.names, isChangedPath),
    ...(removed.size > 0 && { removed: [...removed] }),
  };
}

/** Takes the selected keys from `source`, and all others from `target`. */
function replaceKeys<Value>(
  target: Readonly<Record<string, Value>>,
  source: Readonly<Record<string, Value>>,
  isSelected: (key: string) => boolean,
): Record<string, Value> {
  return Object.fromEntries([
    ...Object.entries(target).filter(([key]) => !isSelected(key)),
    ...Object.entries(source).filter(([key]) => isSelected(key)),
  ]);
}
