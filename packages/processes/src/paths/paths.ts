import type { PathLike } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

/** Whether the argument is a path. Node's own functions throw the right error for anything else. */
export function isPath(name: unknown): name is PathLike {
  return typeof name === 'string' || name instanceof URL || name instanceof Uint8Array;
}

/**
 * Converts a Windows path to a simulated path. Simulated paths are POSIX on every platform, so
 * `C:\app\main.js` becomes `/C:/app/main.js`, as in its file URL.
 */
export function toSimulatedPath(file: string, host = path): string {
  if (host.sep === '/') return file;
  return file
    .replace(/^\\\\\?\\/, '')
    .replaceAll('\\', '/')
    .replace(/^[a-z]:/i, '/$&');
}

/** Undoes `toSimulatedPath` for the real files that a program can read. Other strings are returned unchanged. */
export function toHostPath(file: string, host = path): string {
  return host.sep !== '/' && /^\/[a-z]:(?:\/|$)/i.test(file)
    ? host.normalize(`${file.slice(1, 3)}/${file.slice(4)}`)
    : file;
}

/** Converts a string, URL or buffer to a simulated path. */
export function textOf(name: PathLike | Uint8Array): string {
  if (name instanceof URL) return fileURLToPath(name, { windows: false });
  return typeof name === 'string' ? name : Buffer.from(name as Uint8Array).toString();
}

/** Whether `file` is `directory` itself or anything inside it. */
export function isInside(file: string, directory: string): boolean {
  if (!file.startsWith(directory)) return false;
  return file.length === directory.length || file[directory.length] === '/' || directory === '/';
}

/** Returns the `node_modules` folders that Node.js searches from a directory, nearest first. */
export function nodeModulePaths(from: string): string[] {
  const paths: string[] = [];
  for (let directory = path.posix.resolve(from); directory !== '/'; directory = path.posix.dirname(directory))
    if (!directory.endsWith('/node_modules')) paths.push(`${directory}/node_modules`);
  return [...paths, '/node_modules'];
}
