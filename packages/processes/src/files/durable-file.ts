/** Lets properties read the files of a process, as `Volume` stores them. */
import path from 'node:path';
import type { DurableView } from '@barksim/sim-core';
import { WORKING_DIRECTORY } from '../guest/project.ts';
import type { Table } from './volume.ts';

/**
 * Returns what a power loss would leave of a file that a process has written, or undefined if the file would not exist. A
 * relative path starts at the first working directory of the process. Symbolic links are not followed.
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
