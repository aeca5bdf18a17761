import type { PathLike } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

/** Whether the argument is a path. Node's own functions throw the right error for all others. */
export function isPath(name: unknown): name is PathLike {
  return typeof name === 'string' || name instanceof URL || name instanceof Uint8Array;
}

/**
 * Simulated paths are POSIX on every host. Converts a path of Windows, which may also come from Node's own `fs`:
 * `C:\app\main.js` becomes `/C:/app/main.js`, as in its URL.
 */
export function toSimulatedPath(file: string, host: path.PlatformPath = path): string {
  if (host.sep === '/') return file;
  return file
    .replace(/^\\\\\?\\/, '')
    .replaceAll('\\', '/')
    .replace(/^[a-z]:/i, '/$&');
}

/** Undoes `toSimulatedPath` for the real files that a program can read. Leaves all other texts as they are. */
export function toHostPath(file: string, host: path.PlatformPath = path): string {
  return host.sep !== '/' && /^\/[a-z]:(?:\/|$)/i.test(file)
    ? host.normalize(`${file.slice(1, 3)}/${file.slice(4)}`)
    : file;
}

/** Returns the simulated path. */
export function textOf(name: PathLike | Uint8Array): string {
  if (name instanceof URL) return toSimulatedPath(fileURLToPath(name));
  return toSimulatedPath(typeof name === 'string' ? name : Buffer.from(name as Uint8Array).toString());
}

/** Whether `file` is the directory, or anything in it. */
export function isInside(file: string, directory: string): boolean {
  if (!file.startsWith(directory)) return false;
  return file.length === directory.length || file[directory.length] === '/' || directory === '/';
}
