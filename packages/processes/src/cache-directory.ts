/** The directory in which barksim keeps what is slow to compute. Each kind of file has a folder in it. */
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { threadId } from 'node:worker_threads';

const FOLDERS = ['servers', 'profiles', 'modules'] as const;

/** A build is a folder that processes read while they run, so `cachedBuild` removes old ones by itself. */
export function findCache(folder: (typeof FOLDERS)[number] | 'builds'): string {
  const { BARKSIM_CACHE, XDG_CACHE_HOME } = process.env;
  return path.resolve(
    BARKSIM_CACHE || path.join(XDG_CACHE_HOME || path.join(os.homedir(), '.cache'), 'barksim'),
    folder,
  );
}

/** Whether the file is in one of the cache's folders. The cache directory itself may have other files. */
export function isInCache(file: string): boolean {
  return [...FOLDERS, 'builds' as const].some((folder) => path.resolve(file).startsWith(findCache(folder) + path.sep));
}

/** Returns 16 hexadecimal digits that depend on all parts. */
export function digestOf(...parts: readonly unknown[]): string {
  return createHash('sha256').update(JSON.stringify(parts)).digest('hex').slice(0, 16);
}

/** The size limit of all folders together. */
const MAX_BYTES = 1 << 30;
/** A smaller file counts as this size, which limits the number of files. */
const LEAST_FILE_BYTES = 1 << 20;
/** The names that barksim gives to its files. The suffix marks one that a process is writing. */
const OWN_NAMES = {
  servers: /^[a-z][\w-]*-[\da-f]{16}\.(?:bin|image)(\.\d+-\d+)?$/,
  profiles: /^(?:profile|survey|longer-run|start)-[\da-f]{16}\.json(\.\d+-\d+)?$/,
  modules: /^module-[\da-f]{64}\.bin(\.\d+-\d+)?$/,
};
/** After this time, the process that was writing a file must have been killed. */
const ABANDONED_MILLIS = 3_600_000;

/** Writes a file as a whole, or not at all. A cache that cannot be written only costs time. */
export function storeInCache(file: string, content: string | Uint8Array): void {
  const unfinished = `${file}.${process.pid}-${threadId}`;
  ignoringErrors(() => {
    fs.mkdirSync(path.dirname(file), { recursive: true, mode: 0o700 });
    fs.writeFileSync(unfinished, content, { mode: 0o600 });
    fs.renameSync(unfinished, file);
  });
  removeLeastUsed(file);
}

/** Keeps a file longer than those that were used before. */
export function markUsed(file: string): void {
  ignoringErrors(() => fs.utimesSync(file, new Date(), new Date()));
}

/**
 * Removes the files that were used longest ago, until the cache is within its size limit. `newest` always stays. Another
 * process reads a file at once and as a whole, and builds a missing one again.
 */
export function removeLeastUsed(newest: string): void {
  const files = FOLDERS.flatMap((folder) => listOwnFiles(findCache(folder), OWN_NAMES[folder]));
  const rankOf = ({ file, usedMillis }: CachedFile): number => (file === newest ? Number.MAX_VALUE : usedMillis);
  let totalBytes = 0;
  for (const { file, bytes, usedMillis, isUnfinished } of files.sort((left, right) => rankOf(right) - rankOf(left))) {
    if (!isUnfinished) totalBytes += Math.max(bytes, LEAST_FILE_BYTES);
    const isRemoved = isUnfinished ? Date.now() - usedMillis > ABANDONED_MILLIS : totalBytes > MAX_BYTES;
    if (isRemoved && file !== newest) ignoringErrors(() => fs.unlinkSync(file));
  }
}

interface CachedFile {
  readonly file: string;
  readonly bytes: number;
  readonly usedMillis: number;
  readonly isUnfinished: boolean;
}

/** The directory may be one in which the user has other files. */
function listOwnFiles(directory: string, ownName: RegExp): CachedFile[] {
  const files: CachedFile[] = [];
  ignoringErrors(() => {
    for (const name of fs.readdirSync(directory)) {
      const [file, match] = [path.join(directory, name), ownName.exec(name)];
      const status = match === null ? undefined : fs.lstatSync(file, { throwIfNoEntry: false });
      if (status?.isFile() !== true) continue;
      files.push({ file, bytes: status.size, usedMillis: status.mtimeMs, isUnfinished: match![1] !== undefined });
    }
  });
  return files;
}

/** For work that fails if the cache is read-only or if another process does the same. */
export function ignoringErrors(tidy: () => void): void {
  try {
    tidy();
  } catch {
    // The next run tries again.
  }
}
