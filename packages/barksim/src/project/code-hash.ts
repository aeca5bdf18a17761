/** Hashes a project's code, so that a shard never resumes after it has changed. */
import { createHash, hash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { ENGINE_VERSION } from '@barksim/sim-core';
import { uncommittedChanges } from './commit.ts';

/** Matches code by its name, because a container image often has no Git repository to ask. */
const CODE =
  /\.(?:[cm]?[jt]sx?|sql|wasm|go|rs|py|java|jar|[ch]|cc|[ch]pp)$|^package\.json$|[.-]lock(?:\.json|\.yaml)?$/;
const EXECUTABLE_BITS = 0o111;

/** Covers source files, executables, lockfiles and uncommitted changes, but no reports or logs. */
export function hashCode(directory: string): string {
  const sum = createHash('sha256').update(`${ENGINE_VERSION}\0${uncommittedChanges()}`);
  const entries = fs.globSync('**/*', {
    cwd: directory,
    withFileTypes: true,
    exclude: ({ name }) => name === 'node_modules',
  });
  const files = entries
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => path.relative(directory, path.join(parentPath, name)).replaceAll(path.sep, '/'));
  for (const file of files.sort()) {
    const code = readIfCode(path.join(directory, file));
    if (code !== undefined) sum.update(`\0${file}\0${hash('sha256', code)}`);
  }
  return sum.digest('hex').slice(0, 16);
}

function readIfCode(file: string): Buffer | undefined {
  try {
    const isProgram = path.extname(file) === '' && (fs.statSync(file).mode & EXECUTABLE_BITS) !== 0;
    return isProgram || CODE.test(path.basename(file)) ? fs.readFileSync(file) : undefined;
  } catch {
    // A run can't read this file either.
    return undefined;
  }
}
