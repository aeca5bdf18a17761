/** Assumes that the constructor of `fs.Dir` takes a handle, whose `read` returns names and types in turns. */
import fs from 'node:fs';
import path from 'node:path/posix';
import { textOf } from '../../modules/fs/paths.ts';
import { ENTRY_TYPES } from './system-calls.ts';

type Callback = (error: Error | null, result?: unknown) => void;

/** Like `fs.opendirSync`. */
export function openDirectory(name: fs.PathLike, options?: any): fs.Dir {
  const isRecursive = options?.recursive === true;
  const root = textOf(name);
  const entries = fs.readdirSync(name, { withFileTypes: true, recursive: isRecursive });
  let rest: unknown[] | null = entries.flatMap((entry) => [
    path.relative(root, path.join(entry.parentPath, entry.name)),
    typeOf(entry),
  ]);
  const finish = (request: { oncomplete: Callback } | undefined, result: unknown): unknown => {
    if (request !== undefined) setImmediate(() => request.oncomplete(null, result));
    return result;
  };
  const handle = {
    read(_encoding: string, _count: number, request?: { oncomplete: Callback }) {
      const result = rest === null || rest.length === 0 ? null : rest;
      rest = null;
      return finish(request, result);
    },
    close: (request?: { oncomplete: Callback }) => finish(request, undefined),
  };
  const Dir = fs.Dir as unknown as new (handle: object, path: string, options: object) => fs.Dir;
  return new Dir(handle, root, { encoding: 'utf8', ...options, recursive: false });
}

function typeOf(entry: fs.Dirent): number {
  if (entry.isDirectory()) return ENTRY_TYPES.directory;
  return entry.isSymbolicLink() ? ENTRY_TYPES.link : ENTRY_TYPES.file;
}
