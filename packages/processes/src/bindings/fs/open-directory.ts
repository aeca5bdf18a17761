/** Opens simulated directories. Assumes that `fs.Dir` takes a handle whose `read` returns `[name, type, name, …]`. */
import type { Dir, Dirent, PathLike } from 'node:fs';
import { encodeName } from '../../bytes.ts';
import { textOf } from '../../paths/paths.ts';
import { fs } from '../linux-modules.ts';
import { ENTRY_TYPES } from './system-calls.ts';

type Callback = (error: Error | null, result?: unknown) => void;

/** Implements `fs.opendirSync` for the simulated file system. */
export function openDirectory(name: PathLike, options?: any): Dir {
  const given = typeof options === 'string' ? { encoding: options } : options;
  const { encoding = 'utf8', recursive = false } = given ?? {};
  const entries = fs.readdirSync(name, { withFileTypes: true, recursive });
  const rest: unknown[] = entries.flatMap((entry) => [encodeName(entry.name, encoding), typeOf(entry)]);
  const finish = (request: { oncomplete: Callback } | undefined, result: unknown): unknown => {
    if (request !== undefined) setImmediate(() => request.oncomplete(null, result));
    return result;
  };
  const handle = {
    read(_encoding: string, _count: number, request?: { oncomplete: Callback }) {
      return finish(request, rest.length === 0 ? null : rest.splice(0));
    },
    close: (request?: { oncomplete: Callback }) => finish(request, undefined),
  };
  const Directory = fs.Dir as unknown as new (handle: object, path: string, options: object) => Dir;
  const directory = new Directory(handle, textOf(name), { ...given, encoding, recursive: false });
  return recursive === true ? withEntries(directory, entries) : directory;
}

/** Makes a directory return the entries of a recursive listing, so that Node.js doesn't open subdirectories itself. */
function withEntries(directory: Dir, entries: Dirent[]): Dir {
  const withParent = (entry: Dirent | null): Dirent | null => entry && entries.shift()!;
  const read = directory.read.bind(directory);
  const readSync = directory.readSync.bind(directory);
  const iterate = directory[Symbol.asyncIterator].bind(directory);
  return Object.assign(directory, {
    readSync: () => withParent(readSync()),
    read: (callback?: Callback) =>
      callback === undefined ? read().then(withParent) : read((error, entry) => callback(error, withParent(entry))),
    async *[Symbol.asyncIterator]() {
      for await (const entry of iterate()) yield withParent(entry);
    },
  });
}

function typeOf(entry: Dirent): number {
  if (entry.isDirectory()) return ENTRY_TYPES.directory;
  return entry.isSymbolicLink() ? ENTRY_TYPES.link : ENTRY_TYPES.file;
}
