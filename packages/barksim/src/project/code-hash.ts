/** Hashes the code under test, so that a shard never resumes after it has changed. */
import { spawnSync } from 'node:child_process';
import { createHash, hash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { digestOf, ignoringErrors, isInCache } from '@barksim/processes/cache-directory';
import { findUpwards } from '@barksim/project';
import { ENGINE_VERSION } from '@barksim/sim-core';
import { uncommittedChanges } from './commit.ts';

/** Matches the names of failure pages, shard files, code coverage, temporary files and logs. */
const OUTPUT_NAME = /\.(?:seed-.+|explored.*)\.html$|\.(?:shard|lcov|unfinished|probe|log)$|^nohup\.out$/;
/** Matches the start of a failure file, or of a JSON or JUnit report, which is empty until its command has ended. */
const REPORT =
  /^(?:$|\{\s*"format": ?"barksim-|\{"scenario":"[^"]*","(?:bug|error)":|<\?xml[^>]*>\s*<testsuites name="barksim")/;
/** A larger file is identified by its size and its start. Its modification time would differ between machines. */
const MAX_READ_BYTES = 16 << 20;

/**
 * Covers the project, the uncommitted changes in its repository, the paths in `named`, and the packages of named
 * files. The result is the same wherever the project is checked out.
 */
export function hashCode(directory: string, named: readonly string[]): string {
  const packagesOf = (file: string): string[] => {
    const manifest = ignoringErrors(() => fs.statSync(file).isFile()) ? findUpwards(file, ['package.json']) : undefined;
    return manifest === undefined ? [] : [path.dirname(manifest)];
  };
  const paths = [directory, ...listNamedPaths(named).flatMap((file) => [file, ...packagesOf(file)])];
  const hashes = [...new Set(paths.map((each) => path.resolve(each)))].map((each) => hashPath(each));
  return digestOf(ENGINE_VERSION, uncommittedChanges(), hashes);
}

/** Returns the words that may be paths. A Maelstrom command can arrive as one word. */
export function listNamedPaths(named: readonly string[]): string[] {
  return named.flatMap((word) => (fs.existsSync(word) ? word : word.split(/\s+/)));
}

/** Hashes a file, or a directory's files and their names. */
export function hashPath(root: string, list = listEntries): string {
  const visited = new Set<string>();
  const sum = createHash('sha256');
  const add = (file: string, name: string): void => {
    const real = fs.realpathSync(file);
    const status = fs.statSync(real);
    if (status.isFile()) {
      const start = readStart(real, status.size);
      if (!REPORT.test(start.toString('utf8', 0, 300)))
        sum.update(`\0${name}\0${status.size}\0${hash('sha256', start)}`);
    } else if (status.isDirectory() && !visited.has(real)) {
      visited.add(real);
      const entries = list(real).filter((entry) => !OUTPUT_NAME.test(entry) && !isInCache(path.join(real, entry)));
      for (const entry of entries.sort()) tryAdd(path.join(real, entry), `${name}/${entry}`);
    }
  };
  // A run can't read a missing or forbidden file either.
  const tryAdd = (file: string, name: string): void => ignoringErrors(() => add(file, name));
  tryAdd(root, '.');
  return sum.digest('hex').slice(0, 16);
}

/** Lists the files that Git doesn't ignore. If there are none, lists the directory's entries, except hidden folders. */
function listEntries(directory: string): string[] {
  const args = ['ls-files', '-z', '--cached', '--others', '--exclude-standard', '--exclude=node_modules'];
  const mayAskGit = findUpwards(directory, ['.git']) !== undefined;
  const git = mayAskGit ? spawnSync('git', args, { cwd: directory, encoding: 'utf8', maxBuffer: Infinity }) : undefined;
  if (git?.status === 0 && git.stdout !== '') return git.stdout.split('\0').slice(0, -1);
  const isFolder = (name: string): boolean => fs.lstatSync(path.join(directory, name)).isDirectory();
  return listAllEntries(directory).filter((name) => !name.startsWith('.') || !isFolder(name));
}

export function listAllEntries(directory: string): string[] {
  return fs.readdirSync(directory).filter((name) => name !== 'node_modules' && name !== '.git');
}

function readStart(file: string, size: number): Buffer {
  const start = Buffer.alloc(Math.min(size, MAX_READ_BYTES));
  const descriptor = fs.openSync(file, 'r');
  try {
    fs.readSync(descriptor, start);
  } finally {
    fs.closeSync(descriptor);
  }
  return start;
}
