/**
 * Tracks which project files a program can see and which ones it has read. The program's recorded replies stay valid as
 * long as those files don't change.
 */
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import {
  findRepository,
  HIDDEN_SETTINGS,
  ignoringErrors,
  INSTALLED,
  isInside,
  listEmptyFolders,
  listIgnored,
  standingOf,
} from '@barksim/processes';
import { declareEnvFiles, listVisibleEnvFiles } from '@barksim/processes/env-files';
import type { Launch } from './launch.ts';

/** File hashes by relative path. */
export type FileHashes = Readonly<Record<string, string>>;

const MAX_BYTES = 1 << 28;

/** Returns the root of the git repository that tracks `base`, if any, and redacts its `.env` values in reports. */
export function openRepository(base: string): string | undefined {
  const real = fs.realpathSync(base);
  const repository = standingOf(real, real) === 'kept' ? findRepository(real) : undefined;
  if (repository !== undefined) declareEnvFiles(real, listVisibleEnvFiles(repository));
  return repository;
}

/**
 * Lists the files and folders that aren't in git:
 *
 * - `shown`: visible to the program, because its command, an argument or an environment variable points into them
 * - `hidden`: not visible to the program
 * - `ignored`: everything that git ignores. Unlike the other two lists, it doesn't add `.git` and empty folders.
 */
export function listLocalFiles(launch: Launch): { hidden: string[]; shown: string[]; ignored: string[] } {
  const { repository, installation, args, env = {} } = launch;
  if (repository === undefined) return { hidden: [], shown: [], ignored: [] };
  const words = [installation.binary, ...args, ...Object.values(env)];
  // One word may contain several paths, as in a class path or a shell command.
  const parts = words.flatMap((word = '') => [word, ...word.split(/[\s:=,;'"*]/)]);
  const named = parts.filter((part) => path.isAbsolute(part)).flatMap((part) => [part, path.dirname(part)]);
  const real = named.filter((file) => fs.existsSync(file)).map((file) => fs.realpathSync(file));
  const isNamed = (file: string): boolean => [...named, ...real].some((each) => isInside(each, file));
  const ignored = listIgnored(repository);
  const all = [...ignored, ...listEmptyFolders(repository), path.join(repository, '.git')];
  const local = all.filter((file) => !INSTALLED.test(file));
  return { hidden: local.filter((file) => !isNamed(file)), shown: local.filter(isNamed), ignored };
}

export function hashProjectFiles(project: string, files: Iterable<string>): FileHashes {
  const entries = [...files].sort().map((file) => [path.relative(project, file), hashIfReadable(project, file)]);
  return Object.fromEntries(entries.filter(([, hash]) => hash !== undefined));
}

/** Whether any file has changed. Missing files don't count, so that failures replay in an unbuilt checkout. */
export function hasChangedFile(project: string, hashes: FileHashes): boolean {
  return Object.entries(hashes).some(
    ([name, hash]) => (hashIfReadable(project, path.resolve(project, name)) ?? hash) !== hash,
  );
}

/** Hashes a file named in an untrusted failure file. Zero-size files aren't read, since those in `/proc` may block. */
function hashIfReadable(project: string, file: string): string | undefined {
  return ignoringErrors(() => {
    if (!isProjectFile(project, file)) return undefined;
    if (HIDDEN_SETTINGS.test(file) && standingOf(file, path.dirname(file)) !== 'kept') return undefined;
    const { size } = fs.statSync(file);
    return size === 0 || size > MAX_BYTES ? String(size) : hashOfFile(file);
  });
}

export function isProjectFile(project: string, file: string): boolean {
  return file.startsWith(path.join(project, '/')) && isFile(file);
}

export function isFile(file: string): boolean {
  return ignoringErrors(() => fs.statSync(file, { throwIfNoEntry: false }))?.isFile() === true;
}

/** Whether a file is a script that starts with `#!/usr/bin/env`, and so finds its interpreter on the PATH. */
export function isEnvScript(file: string): boolean {
  return /^#!\s*\S*\/env\s/.test(readStart(file));
}

/** Returns enough bytes to recognize a file's format. They are all zero unless it is a readable, regular file. */
export function readStart(file: string): string {
  const start = Buffer.alloc(32);
  ignoringErrors(() => {
    if (!isFile(file)) return;
    const descriptor = fs.openSync(file, 'r');
    fs.readSync(descriptor, start);
    fs.closeSync(descriptor);
  });
  return start.toString();
}

export function hashOfFile(file: string): string {
  return createHash('sha256').update(fs.readFileSync(file)).digest('hex');
}
