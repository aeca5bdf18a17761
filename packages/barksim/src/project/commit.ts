/** Finds the commit of the code that runs. */
import { spawnSync } from 'node:child_process';
import { projectMap } from '@barksim/processes/current-project';
import type { Commit, Failure } from '@barksim/sim-core';

const STATUS = ['--no-optional-locks', 'status', '--porcelain=v2', '--branch', '--untracked-files=all'];
/** A change of a tracked file, or code that was never added. Other untracked files are mostly outputs. */
const UNCOMMITTED = /^(?:[^#?\n]|\? (?!.*node_modules\/).*\.(?:[cm]?[jt]sx?|sql)"?$)/m;
/** A campaign may write a committed failure file again. That changes no code. */
const WITHOUT_FAILURE_FILES = ['--', ':(top)', ':(top,exclude)*.seed-*.json'];

/** By working directory. A process goes on with the code that it has loaded, so the first answer stays. */
const commits = projectMap<string, Commit | undefined>();

/** Returns undefined without Git, outside of a repository, and before its first commit. */
export function currentCommit(): Commit | undefined {
  const directory = process.cwd();
  if (!commits.has(directory)) commits.set(directory, readCommit());
  return commits.get(directory);
}

function readCommit(): Commit | undefined {
  const { status, stdout } = spawnSync('git', [...STATUS, ...WITHOUT_FAILURE_FILES], {
    encoding: 'utf8',
    maxBuffer: Infinity,
  });
  const hash = status === 0 ? /^# branch\.oid ([\da-f]+)$/m.exec(stdout)?.[1] : undefined;
  return hash === undefined ? undefined : { hash, isDirty: UNCOMMITTED.test(stdout) };
}

/** Returns a failure of the current code as it is saved. */
export function withCommit(failure: Failure): Failure {
  const commit = currentCommit();
  return commit === undefined ? failure : { ...failure, commit };
}
