/** Lets checks read a process's files from the on-disk format that `Volume` uses. */
import path from 'node:path';
import type { DurableView } from '@barksim/sim-core';
import { WORKING_DIRECTORY } from '../guest/project.ts';
import type { Table } from './volume.ts';

/**
 * Returns the contents that a file written by a process would have after a power loss, or undefined if the file
 * wouldn't exist. Relative paths are resolved against the process's initial working directory. Symbolic links aren't
 * followed.
 *
 * @example
 * import { durableFile, type NodeView } from 'barksim';
 *
 * const storedTerm = ({ disk }: NodeView) => Number(durableFile(disk, 'data/term')?.toString() ?? 0);
 */
export function durableFile(disk: DurableView, file: string): Buffer | undefined {
  const table: Table | undefined = disk.readCell('names');
  const inode = table?.names[path.posix.resolve(WORKING_DIRECTORY, file)];
  if (inode === undefined || table!.inodes[inode]?.type !== 'file') return undefined;
  const name = `inode ${inode}`;
  return Buffer.from(disk.readFile(name, 0, disk.fileLength(name)) ?? []);
}
