/** The format in which `Volume` stores a file system on a node's disk. */

export type FileType = 'file' | 'directory' | 'link' | 'device' | 'socket';

export interface FileTimes {
  readonly accessedMillis: number;
  readonly modifiedMillis: number;
}

export interface Inode extends FileTimes {
  readonly type: FileType;
  /** The permission bits, such as `0o644`. */
  readonly mode: number;
  readonly changedMillis: number;
  readonly createdMillis: number;
  /** The path that a symbolic link points to. */
  readonly target?: string;
}

/** The file system's metadata, stored as one atomic value. */
export interface Table {
  /** Increases with every change. */
  readonly version: number;
  readonly nextInode: number;
  readonly inodes: Readonly<Record<number, Inode>>;
  /** Maps absolute paths to inode numbers. */
  readonly names: Readonly<Record<string, number>>;
  /** The project files and directories that the program has deleted or renamed. The real ones are left untouched. */
  readonly removed?: readonly string[];
}

/** The name of the disk cell that holds the `Table`. */
export const TABLE_CELL = 'names';

/** Returns the name of the disk file that holds an inode's contents. */
export function fileOfInode(inode: number): string {
  return `inode ${inode}`;
}

export function inodeOfFile(name: string): number {
  return Number(name.slice('inode '.length));
}

/** Returns the inode number of the regular file at an absolute path, if any. Symbolic links aren't followed. */
export function findFileInode(table: Table | undefined, file: string): number | undefined {
  const inode = table?.names[file] ?? 0;
  return table?.inodes[inode]?.type === 'file' ? inode : undefined;
}
