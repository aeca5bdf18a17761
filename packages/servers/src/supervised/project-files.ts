/** The files of the project that a program has read, such as its modules. Its tape holds only while they stay the same. */
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';

/** By relative path. */
export type FileHashes = Readonly<Record<string, string>>;

export function hashProjectFiles(project: string, files: Iterable<string>): FileHashes {
  const own = [...files].filter((file) => isProjectFile(project, file)).sort();
  return Object.fromEntries(own.map((file) => [path.relative(project, file), hashOfFile(file)]));
}

/** A missing file does not count, because a failure also replays in a checkout without a build. */
export function hasChangedFile(project: string, hashes: FileHashes): boolean {
  return Object.entries(hashes).some(([name, hash]) => {
    const file = path.resolve(project, name);
    return isProjectFile(project, file) && hashOfFile(file) !== hash;
  });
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
