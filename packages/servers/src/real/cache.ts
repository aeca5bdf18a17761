/** The files that barksim builds once for real servers: its library, and images of data directories. */
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { threadId } from 'node:worker_threads';
import { ScenarioError } from '@barksim/sim-core';

/** Each change of a schema adds an image of some megabytes. */
const MAX_FILES = 40;

/** Returns 16 hexadecimal digits that depend on all parts. */
export function digestOf(...parts: readonly unknown[]): string {
  return createHash('sha256').update(JSON.stringify(parts)).digest('hex').slice(0, 16);
}

/** Returns the path of a file in the cache. If it is missing, `build` writes it to the path that it gets. */
export function cachedFile(name: string, build: (file: string) => void): string {
  const directory = openCache();
  const file = path.join(directory, name);
  if (fs.existsSync(file)) {
    ignoringErrors(() => fs.utimesSync(file, new Date(), new Date()));
    return file;
  }
  const unfinished = `${file}.${process.pid}-${threadId}`;
  try {
    build(unfinished);
    // Several workers may build it at once. All of them use the first result.
    fs.linkSync(unfinished, file);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST' || !fs.existsSync(file)) throw error;
  } finally {
    fs.rmSync(unfinished, { force: true });
  }
  ignoringErrors(() => removeLeastUsed(directory));
  return file;
}

function openCache(): string {
  const { BARKSIM_CACHE, XDG_CACHE_HOME } = process.env;
  const directory = path.resolve(
    BARKSIM_CACHE || path.join(XDG_CACHE_HOME || path.join(os.homedir(), '.cache'), 'barksim'),
    'servers',
  );
  try {
    fs.mkdirSync(directory, { recursive: true });
    return directory;
  } catch (error) {
    const problem = `cannot create the cache (${(error as Error).message})`;
    throw new ScenarioError(`${problem}: set BARKSIM_CACHE to a directory that you can write to`, undefined);
  }
}

function removeLeastUsed(directory: string): void {
  // The directory may be one in which the user has other files.
  const names = fs.readdirSync(directory).filter((name) => /-[\da-f]{16}\.(?:so|image)/.test(name));
  const files = names.map((name) => path.join(directory, name));
  const newestFirst = files.toSorted((left, right) => fs.statSync(right).mtimeMs - fs.statSync(left).mtimeMs);
  for (const file of newestFirst.slice(MAX_FILES)) fs.rmSync(file);
}

/** For housekeeping, which fails if the cache is read-only or if another process does the same. */
function ignoringErrors(tidy: () => void): void {
  try {
    tidy();
  } catch {
    // The next run tries again.
  }
}
