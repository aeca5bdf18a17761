/** The file and directory changes that are reported to watchers. */
import path from 'node:path';

export type ChangeType = 'rename' | 'change';

/** A change to a directory entry. */
export interface FileChange {
  /** `rename` if the entry was added or removed, and `change` if only the file was changed. */
  readonly type: ChangeType;
  readonly name: string;
  /** The inodes of the directory and of the file. */
  readonly directory: number;
  readonly inode: number;
}

/** Returns the directory entries that were added or removed. Both arguments map paths to inode numbers. */
export function findChangedEntries(
  before: Readonly<Record<string, number>>,
  after: Readonly<Record<string, number>>,
): FileChange[] {
  const old = entriesOf(before);
  const current = entriesOf(after);
  const removed = [...old].filter(([key, { inode }]) => current.get(key)?.inode !== inode);
  const added = [...current].filter(([key, { inode }]) => old.get(key)?.inode !== inode);
  return [...removed, ...added].map(([, entry]) => entry);
}

/** Keys entries by directory inode and name, so that moving a directory doesn't count as changing its entries. */
function entriesOf(names: Readonly<Record<string, number>>): Map<string, FileChange> {
  const changes = Object.keys(names).map((file) => describeChange('rename', file, names));
  return new Map(changes.map((change) => [`${change.directory}/${change.name}`, change]));
}

export function describeChange(type: ChangeType, file: string, names: Readonly<Record<string, number>>): FileChange {
  return { type, name: path.posix.basename(file), directory: names[path.posix.dirname(file)]!, inode: names[file]! };
}
