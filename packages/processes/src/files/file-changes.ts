/** Changes of files and directories, as watches get them. */
import path from 'node:path';

export type ChangeType = 'rename' | 'change';

/** A change of an entry in a directory. */
export interface FileChange {
  /** `rename` if the entry was added or removed, and `change` if only the file was changed. */
  readonly type: ChangeType;
  readonly name: string;
  /** The inodes of the directory and of the file. */
  readonly directory: number;
  readonly inode: number;
}

/** Returns the entries that were added to directories or removed from them. `names` has the inodes by path. */
export function findChangedEntries(
  before: Readonly<Record<string, number>>,
  after: Readonly<Record<string, number>>,
): FileChange[] {
  const [old, current] = [entriesOf(before), entriesOf(after)];
  const removed = [...old].filter(([key, { inode }]) => current.get(key)?.inode !== inode);
  const added = [...current].filter(([key, { inode }]) => old.get(key)?.inode !== inode);
  return [...removed, ...added].map(([, entry]) => entry);
}

/** By directory and name, so that the entries of a directory stay the same when it moves. */
function entriesOf(names: Readonly<Record<string, number>>): Map<string, FileChange> {
  return new Map(
    Object.entries(names).map(([file, inode]) => {
      const [directory, name] = [names[path.posix.dirname(file)]!, path.posix.basename(file)];
      return [`${directory}/${name}`, { type: 'rename', name, directory, inode }];
    }),
  );
}
