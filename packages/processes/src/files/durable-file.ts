/** Lets checks read a process's files from the on-disk format that `Volume` uses. */
import path from 'node:path';
import type { DurableView } from '@barksim/sim-core';
import { WORKING_DIRECTORY } from '../guest/project.ts';
import { fileOfInode, findFileInode, TABLE_CELL } from './volume-format.ts';

/**
 * Returns the contents that a file written by a process would have if all unsynced writes were lost, or undefined if
 * the file wouldn't exist. Relative paths are resolved against the process's initial working directory. Symbolic links
 * aren't followed.
 *
 * @example
 * import { durableFile, type NodeView } from 'barksim';
 *
 * const storedTerm = ({ disk }: NodeView) => Number(durableFile(disk, 'data/term')?.toString() ?? 0);
 */
export function durableFile(disk: DurableView, file: string): Buffer | undefined {
  const inode = findFileInode(disk.readCell(TABLE_CELL), path.posix.resolve(WORKING_DIRECTORY, file));
  if (inode === undefined) return undefined;
  const name = fileOfInode(inode);
  return Buffer.from(disk.readFile(name, 0, disk.fileLength(name)) ?? []);
}
