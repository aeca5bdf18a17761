/** Everything that a command takes from its surroundings, apart from the terminal. */
import fs from 'node:fs';
import { announceProjectChange } from '@barksim/processes/current-project';
import { resetOrigins } from '@barksim/wire';

export interface Project {
  /** The absolute path that relative paths start from. The config file may be in a directory above. */
  readonly directory: string;
  /** All environment variables. Nothing is inherited from this process. */
  readonly env: Readonly<NodeJS.ProcessEnv>;
  /** The directory for profiles, builds and server images. Default: `BARKSIM_CACHE` in `env`, or the user's cache. */
  readonly cache?: string | undefined;
}

/** Returns the working directory and the environment of this process. */
export function projectOfProcess(): Project {
  return { directory: process.cwd(), env: { ...process.env } };
}

const WAKE_MILLIS = 1_000;

let current: Project | undefined;

/**
 * Calls `work` as if the process had just started in `project`: it sees the current contents of the project's files, and
 * loads its modules again. barksim's own code stays loaded and optimized, and so does any ES module that is imported
 * through a `package.json`, by a package name or by `#name`.
 *
 * Scenario files are ordinary code that reads `process.cwd()` and `process.env`, and threads and child processes inherit
 * both. So this function sets them, and restores them afterwards. It rejects if a call for another project is in progress.
 */
export async function withinProject<Result>(project: Project, work: () => Promise<Result> | Result): Promise<Result> {
  if (project === current) return work();
  if (current !== undefined)
    throw new Error(`cannot enter ${project.directory}: wait until the command in ${current.directory} has ended`);
  const outer = projectOfProcess();
  enter(project);
  // Not on the way out, because a late error could still print a secret of this project.
  resetOrigins();
  current = project;
  const waker = setInterval(wakeThreadPool, WAKE_MILLIS).unref();
  try {
    return await work();
  } finally {
    clearInterval(waker);
    current = undefined;
    enter(outer);
  }
}

/**
 * glibc can lose the signal that wakes libuv's thread pool (https://sourceware.org/PR25847), as in Debian 12. A job, such
 * as reading a module, then waits until the next one arrives.
 */
function wakeThreadPool(): void {
  fs.access('/', () => {});
}

function enter({ directory, env, cache }: Project): void {
  if (directory !== process.cwd()) process.chdir(directory);
  const wanted = cache === undefined ? env : { ...env, BARKSIM_CACHE: cache };
  for (const name of Object.keys({ ...process.env, ...wanted })) {
    if (wanted[name] === undefined) delete process.env[name];
    else if (process.env[name] !== wanted[name]) process.env[name] = wanted[name];
  }
  announceProjectChange();
}
