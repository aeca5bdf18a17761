/** Unix socket files. A server removes its file when it closes, but not when its process is killed. */
import { errnoOf } from '../../errors/system-error.ts';
import type { Guest } from '../../guest/guest.ts';
import { systemCallsOf } from '../fs/system-calls.ts';

/** libuv reports a missing directory as `EACCES`. */
const BIND_ERRORS: Readonly<Record<string, string>> = { EEXIST: 'EADDRINUSE', ENOENT: 'EACCES' };

/** Creates a socket file. Returns its canonical path, or an errno. */
export function createSocketFile(guest: Guest, path: string): string | number {
  const errno = isAbstract(path) ? undefined : errnoFrom(() => systemCallsOf(guest).bind(path), BIND_ERRORS);
  return errno ?? findSocketFile(guest, path);
}

/** Returns the canonical path of a socket file, or an errno. */
export function findSocketFile(guest: Guest, path: string): string | number {
  return isAbstract(path) ? path : errnoFrom(() => systemCallsOf(guest).realpath(path) as string);
}

/** Changes a socket file's permissions. Returns 0 or an errno. */
export function chmodSocketFile(guest: Guest, path: string, permissions: number): number {
  if (isAbstract(path)) return errnoOf('ENOENT');
  return errnoFrom(() => {
    systemCallsOf(guest).chmod(path, permissions);
    return 0;
  });
}

export function removeSocketFile(guest: Guest, path: string): void {
  if (!isAbstract(path)) errnoFrom(() => systemCallsOf(guest).unlink(path));
}

/** Whether the path is in Linux's abstract namespace, where sockets don't have files. */
function isAbstract(path: string): boolean {
  return path.startsWith('\0');
}

/** Returns the result of a system call, or its errno. */
function errnoFrom<Result>(call: () => Result, renamed: typeof BIND_ERRORS = {}): Result | number {
  try {
    return call();
  } catch (error) {
    const { code, syscall } = error as NodeJS.ErrnoException;
    if (syscall === undefined) throw error;
    return errnoOf(renamed[code!] ?? code!);
  }
}
