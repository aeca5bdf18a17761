/** Finds the Git commit of the code under test, and the paths of its files in the repository. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { projectMap } from '@barksim/processes/current-project';
import type { Commit, Failure } from '@barksim/sim-core';

const STATUS = ['--no-optional-locks', 'status', '--porcelain=v2', '--branch', '--untracked-files=all'];
/** Matches a modified tracked file or untracked source code. Other untracked files are mostly generated output. */
const UNCOMMITTED = /^(?:[^#?\n]|\? (?!.*node_modules\/).*\.(?:[cm]?[jt]sx?|sql)"?$)/m;
/** Excludes failure files, because a campaign may rewrite a committed one without any code having changed. */
const WITHOUT_FAILURE_FILES = ['--', ':(top)', ':(top,exclude)*.seed-*.json', ':(top,exclude)*.explored.*json'];

/** The Git commit for each working directory. It's read once, since a process keeps running the code it loaded. */
const commits = projectMap<string, Commit | undefined>();

/** Returns the current commit, or undefined if Git is missing, this isn't a repository, or it has no commits. */
export function currentCommit(): Commit | undefined {
  return commits.getOrInsertComputed(process.cwd(), readCommit);
}

function readCommit(): Commit | undefined {
  const { status, stdout } = spawnSync('git', [...STATUS, ...WITHOUT_FAILURE_FILES], {
    encoding: 'utf8',
    maxBuffer: Infinity,
  });
  const hash = status === 0 ? /^# branch\.oid ([\da-f]+)$/m.exec(stdout)?.[1] : undefined;
  return hash === undefined ? undefined : { hash, isDirty: UNCOMMITTED.test(stdout) };
}

/** Returns the uncommitted changes to tracked files as a patch, or an empty string outside a repository. */
export function uncommittedChanges(): string {
  if (currentCommit()?.isDirty !== true) return '';
  const diff = ['--no-optional-locks', 'diff-index', '--patch', '--full-index', 'HEAD', ...WITHOUT_FAILURE_FILES];
  return spawnSync('git', diff, { encoding: 'utf8', maxBuffer: Infinity }).stdout;
}

/**
 * Converts a path relative to the working directory to one relative to the repository root. Returns undefined for a
 * file that is outside the repository or in an installed package.
 */
export function pathInRepository(file: string): string | undefined {
  const { status, stdout } = spawnSync('git', ['rev-parse', '--show-prefix'], { encoding: 'utf8' });
  const joined = path.posix.join(status === 0 ? stdout.trimEnd() : '', file);
  // Reports shorten the paths of pnpm's packages, so those don't exist.
  return !fs.existsSync(file) || /^\.\.\/|(?:^|\/)node_modules\//.test(joined) ? undefined : joined;
}

/** Stamps a failure with the current commit, if there is one. */
export function withCommit(failure: Failure): Failure {
  const commit = currentCommit();
  return commit === undefined ? failure : { ...failure, commit };
}
