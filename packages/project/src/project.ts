/** The context that a command runs in: its working directory, environment variables and cache. */
import fs from 'node:fs';
import { announceProjectChange } from '@barksim/processes/current-project';
import { resetOrigins } from '@barksim/wire';

export interface Project {
  /** The working directory, as an absolute path. The config file can be in a parent directory. */
  readonly directory: string;
  /** All environment variables. Nothing is inherited from this process. */
  readonly env: Readonly<NodeJS.ProcessEnv>;
  /** The directory for profiles, builds and server images. Default: `BARKSIM_CACHE` in `env`, or the user's cache. */
  readonly cache?: string | undefined;
}

/** Returns this process's working directory and environment variables as a project. */
export function projectOfProcess(): Project {
  return { directory: process.cwd(), env: { ...process.env } };
}

const WAKE_MILLIS = 1_000;

let current: Project | undefined;

/**
 * Calls `work` as if the process had just started in `project`: files are read again and the project's modules are
 * reloaded. barksim's own code stays loaded and optimized, as does any ES module imported by package name or `#name`.
 *
 * Scenario files can read `process.cwd()` and `process.env`, and threads and child processes inherit them, so this
 * function sets both and restores them afterward. It rejects if a call for a different project is in progress.
 */
export async function withinProject<Result>(project: Project, work: () => Promise<Result> | Result): Promise<Result> {
  if (project === current) return work();
  if (current !== undefined)
    throw new Error(`cannot enter ${project.directory}: wait until the command in ${current.directory} finishes`);
  const outer = projectOfProcess();
  enter(project);
  // Reset on entry rather than on exit, so that this project's secrets are still masked in any late error.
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
 * Works around a glibc bug, present in Debian 12, that can lose the signal that wakes libuv's thread pool
 * (https://sourceware.org/PR25847). A job such as reading a module then stalls until another job is submitted.
 */
function wakeThreadPool(): void {
  fs.access('/', () => {});
}

function enter({ directory, env, cache }: Project): void {
  if (directory !== process.cwd()) process.chdir(directory);
  setVariables(cache === undefined ? env : { ...env, BARKSIM_CACHE: cache });
  announceProjectChange();
}

/** Makes `process.env` equal to `wanted`. */
export function setVariables(wanted: Readonly<NodeJS.ProcessEnv>): void {
  for (const name of Object.keys({ ...process.env, ...wanted })) {
    if (wanted[name] === undefined) delete process.env[name];
    else if (process.env[name] !== wanted[name]) process.env[name] = wanted[name];
  }
}
