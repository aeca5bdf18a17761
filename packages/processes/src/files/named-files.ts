/** Lists a machine's files for reports and the debugger, by decoding the on-disk format that `Volume` uses. */
import { basename, dirname } from 'node:path/posix';
import type { EntryChange, NamedFile } from '@barksim/sim-core';
import type { DiskImage } from '@barksim/sim-core/internal';
import { fileOfInode, findFileInode, TABLE_CELL, type Table } from './volume-format.ts';

const EMPTY = new Uint8Array();

export function filesOf({ cells, files }: DiskImage): NamedFile[] {
  const names = cells.find(([name]) => name === TABLE_CELL)?.[1];
  const current = inodesByPath(names?.value as Table | undefined);
  const durable = inodesByPath(names?.durable as Table | undefined);
  const contents = new Map(files);
  const read = (inode: number, image: 'bytes' | 'durable'): Uint8Array =>
    contents.get(fileOfInode(inode))?.[image] ?? EMPTY;
  const isSynced = (inode: number): boolean => Buffer.compare(read(inode, 'bytes'), read(inode, 'durable')) === 0;
  const addedNames = namesOnlyIn(current, durable);
  const removedNames = namesOnlyIn(durable, current);
  const findUnsyncedEntry = (path: string): EntryChange | undefined => {
    if (current.get(path) === durable.get(path)) return undefined;
    const inode = current.get(path) ?? durable.get(path)!;
    if (!isSynced(inode)) return undefined;
    if (current.has(path)) return findMovedAncestor({ from: removedNames.get(inode) ?? null, to: path });
    return findMovedAncestor({ from: path, to: addedNames.get(inode) ?? null });
  };
  // A file also gets a new path if a directory above it is renamed.
  const findMovedAncestor = ({ from, to }: EntryChange): EntryChange => {
    if (from === null || to === null || basename(from) !== basename(to)) return { from, to };
    const isSameDirectory =
      (names!.durable as Table).names[dirname(from)] === (names!.value as Table).names[dirname(to)];
    return isSameDirectory ? findMovedAncestor({ from: dirname(from), to: dirname(to) }) : { from, to };
  };
  return [...new Set([...current.keys(), ...durable.keys()])].sort().map((path) => {
    const unsyncedEntry = findUnsyncedEntry(path);
    return {
      path,
      bytes: current.has(path) ? read(current.get(path)!, 'bytes') : undefined,
      durable: durable.has(path) ? read(durable.get(path)!, 'durable') : undefined,
      ...(unsyncedEntry && { unsyncedEntry }),
    };
  });
}

function inodesByPath(table: Table | undefined): Map<string, number> {
  return new Map(Object.entries(table?.names ?? {}).filter(([path]) => findFileInode(table, path) !== undefined));
}

/** Returns the paths that are missing from `other` or point to a different inode there, keyed by inode. */
function namesOnlyIn(inodes: ReadonlyMap<string, number>, other: ReadonlyMap<string, number>): Map<number, string> {
  return new Map([...inodes].flatMap(([path, inode]) => (other.get(path) === inode ? [] : [[inode, path]])));
}
