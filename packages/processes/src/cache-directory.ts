/** The on-disk cache for results that are slow to compute. Each kind of file has its own subdirectory. */
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { threadId } from 'node:worker_threads';

const FOLDERS = ['servers', 'profiles', 'modules'] as const;

/** Returns the path of a cache subdirectory. `builds` is exempt from the size limit, as `cachedBuild` cleans it up. */
export function findCache(folder: (typeof FOLDERS)[number] | 'builds'): string {
  const { BARKSIM_CACHE, XDG_CACHE_HOME } = process.env;
  if (BARKSIM_CACHE) return path.resolve(BARKSIM_CACHE, folder);
  if (XDG_CACHE_HOME) return path.resolve(XDG_CACHE_HOME, 'barksim', folder);
  const home = findHome();
  const isUsable = home !== undefined && (fs.existsSync(path.join(home, '.cache')) || isWritable(home));
  return path.resolve(isUsable ? path.join(home, '.cache', 'barksim') : openTemporaryCache(), folder);
}

function isWritable(directory: string): boolean {
  try {
    fs.accessSync(directory, fs.constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

/** Returns the user's home directory. A container's user often has none. */
export function findHome(): string | undefined {
  const home = ignoringErrors(() => os.homedir());
  return home !== undefined && fs.existsSync(home) ? home : undefined;
}

/** Returns the cache of a user without a writable home. Real servers and builds can't run without a cache. */
function openTemporaryCache(): string {
  // Windows doesn't have uids.
  const user = process.getuid?.() ?? 0;
  const directory = path.join(os.tmpdir(), `barksim-cache-${user}`);
  ignoringErrors(() => fs.mkdirSync(directory, { mode: 0o700 }));
  // Another user may have taken the name to plant files. Nothing can be read or written below the null device.
  return ignoringErrors(() => fs.lstatSync(directory).uid) === user ? directory : os.devNull;
}

/** Whether the file is in one of the cache's subdirectories. The top level may contain unrelated files. */
export function isInCache(file: string): boolean {
  return [...FOLDERS, 'builds' as const].some((folder) => path.resolve(file).startsWith(findCache(folder) + path.sep));
}

/** Hashes the arguments to 16 hexadecimal digits. */
export function digestOf(...parts: readonly unknown[]): string {
  return createHash('sha256').update(JSON.stringify(parts)).digest('hex').slice(0, 16);
}

/** The cache's size limit, not counting cached builds. */
const MAX_BYTES = 1 << 30;
/** Each file counts as at least this size, so that the cache's size limit also caps the number of files. */
const MIN_FILE_BYTES = 1 << 20;
/** Patterns for barksim's own file names. The optional suffix marks a file that is still being written. */
const OWN_NAMES = {
  servers: /^[a-z][\w-]*-[\da-f]{16}\.(?:bin|image)(\.\d+-\d+)?$/,
  profiles: /^(?:profile|survey|longer-run|start)-[\da-f]{16}\.json(\.\d+-\d+)?$/,
  modules: /^module-[\da-f]{64}\.bin(\.\d+-\d+)?$/,
};
/** If a file is still unfinished after this long, we assume that its writer was killed. */
const ABANDONED_MILLIS = 3_600_000;

/** Writes a file atomically. Errors are ignored, because an unwritable cache only slows things down. */
export function storeInCache(file: string, content: string | Uint8Array): void {
  const unfinished = `${file}.${process.pid}-${threadId}`;
  ignoringErrors(() => {
    fs.mkdirSync(path.dirname(file), { recursive: true, mode: 0o700 });
    fs.writeFileSync(unfinished, content, { mode: 0o600 });
    fs.renameSync(unfinished, file);
  });
  removeLeastUsed(file);
}

/** Marks a file as recently used, so that it is evicted later. */
export function markUsed(file: string): void {
  ignoringErrors(() => fs.utimesSync(file, new Date(), new Date()));
}

/**
 * Evicts the least recently used files, except `newest`, until the cache is within its size limit. This is safe for
 * other processes, because they read each file in one go and rebuild any that are missing.
 */
export function removeLeastUsed(newest: string): void {
  const files = FOLDERS.flatMap((folder) => listOwnFiles(findCache(folder), OWN_NAMES[folder]));
  const rankOf = ({ file, usedMillis }: CachedFile): number => (file === newest ? Number.MAX_VALUE : usedMillis);
  let totalBytes = 0;
  for (const { file, bytes, usedMillis, isUnfinished } of files.sort((left, right) => rankOf(right) - rankOf(left))) {
    if (!isUnfinished) totalBytes += Math.max(bytes, MIN_FILE_BYTES);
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

/** Lists only the files that barksim wrote, because the user may keep other files in the same directory. */
function listOwnFiles(directory: string, ownName: RegExp): CachedFile[] {
  const files: CachedFile[] = [];
  ignoringErrors(() => {
    for (const name of fs.readdirSync(directory)) {
      const file = path.join(directory, name);
      const match = ownName.exec(name);
      const status = match === null ? undefined : fs.lstatSync(file, { throwIfNoEntry: false });
      if (status?.isFile() !== true) continue;
      files.push({ file, bytes: status.size, usedMillis: status.mtimeMs, isUnfinished: match![1] !== undefined });
    }
  });
  return files;
}

/** Runs an action that can fail harmlessly, for example on a read-only disk. Returns undefined if it throws. */
export function ignoringErrors<Result>(action: () => Result): Result | undefined {
  try {
    return action();
  } catch {
    return undefined;
  }
}
