/** The files of the project that a program has read, such as its modules. Its tape holds only while they stay the same. */
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { HIDDEN_SETTINGS } from '@barksim/processes';

/** By relative path. */
export type FileHashes = Readonly<Record<string, string>>;

const MAX_BYTES = 1 << 28;

export function hashProjectFiles(project: string, files: Iterable<string>): FileHashes {
  const entries = [...files].sort().map((file) => [path.relative(project, file), hashIfReadable(project, file)]);
  return Object.fromEntries(entries.filter(([, hash]) => hash !== undefined));
}

/** A missing file does not count, because a failure also replays in a checkout without a build. */
export function hasChangedFile(project: string, hashes: FileHashes): boolean {
  return Object.entries(hashes).some(
    ([name, hash]) => (hashIfReadable(project, path.resolve(project, name)) ?? hash) !== hash,
  );
}

/** A failure file may name any path. The files of `/proc` have no size, and reading some of them blocks. */
function hashIfReadable(project: string, file: string): string | undefined {
  try {
    if (!isProjectFile(project, file) || HIDDEN_SETTINGS.test(file)) return undefined;
    const { size } = fs.statSync(file);
    return size === 0 || size > MAX_BYTES ? String(size) : hashOfFile(file);
  } catch {
    return undefined;
  }
}

export function isProjectFile(project: string, file: string): boolean {
  return file.startsWith(path.join(project, '/')) && isFile(file);
}

export function isFile(file: string): boolean {
  return fs.existsSync(file) && fs.statSync(file).isFile();
}

export function hashOfFile(file: string): string {
  return createHash('sha256').update(fs.readFileSync(file)).digest('hex');
}
