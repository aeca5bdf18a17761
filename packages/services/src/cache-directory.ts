/** The directory in which barksim keeps what is slow to compute. Each kind of file has a folder in it. */
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';

export function findCache(folder: 'servers' | 'profiles'): string {
  const { BARKSIM_CACHE, XDG_CACHE_HOME } = process.env;
  return path.resolve(
    BARKSIM_CACHE || path.join(XDG_CACHE_HOME || path.join(os.homedir(), '.cache'), 'barksim'),
    folder,
  );
}

/** Returns 16 hexadecimal digits that depend on all parts. */
export function digestOf(...parts: readonly unknown[]): string {
  return createHash('sha256').update(JSON.stringify(parts)).digest('hex').slice(0, 16);
}

/** A file may have some megabytes. */
const MAX_FILES = 40;

/** Keeps a file longer than those that were used before. */
export function markUsed(file: string): void {
  ignoringErrors(() => fs.utimesSync(file, new Date(), new Date()));
}

export function removeLeastUsed(directory: string): void {
  ignoringErrors(() => {
    // The directory may be one in which the user has other files.
    const names = fs.readdirSync(directory).filter((name) => /-[\da-f]{16}\.(?:bin|image|json)/.test(name));
    const files = names.map((name) => path.join(directory, name));
    const newestFirst = files.toSorted((left, right) => fs.statSync(right).mtimeMs - fs.statSync(left).mtimeMs);
    for (const file of newestFirst.slice(MAX_FILES)) fs.rmSync(file);
  });
}

/** For work that fails if the cache is read-only or if another process does the same. */
export function ignoringErrors(tidy: () => void): void {
  try {
    tidy();
  } catch {
    // The next run tries again.
  }
}
