/** Runs a build or a migration in a child process, so that the caller can wait for it synchronously. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { buffer } from 'node:stream/consumers';
import v8 from 'node:v8';
import { ScenarioError } from '@barksim/sim-core';
import { maskText } from '@barksim/wire';
import { isRunning } from '../supervised/server-directory.ts';
import { ServerError } from '../supervised/server-error.ts';

/** The reply uses a separate pipe, because modules loaded through NODE_OPTIONS may print to stdout. */
const REPLY_FD = 3;
const PARENT_CHECK_MILLIS = 500;

/**
 * Sends a job to a module whose default export calls `serveJob`. Jobs that lock the same folder run one at a time, and
 * Linux releases the lock even if the process is killed.
 */
export function runJob<Result>(name: string, module: URL, job: object, lockedFolder?: string): Result {
  const node = [process.execPath, '-e', `import(${JSON.stringify(module)}).then(({ default: main }) => main())`];
  const [program, ...args] = lockedFolder === undefined ? node : ['flock', lockedFolder, ...node];
  const { status, signal, error, output } = spawnSync(program!, args, {
    input: v8.serialize({ job, parent: process.pid }),
    stdio: ['pipe', 'ignore', 'inherit', 'pipe'],
    maxBuffer: Infinity,
  });
  if (status !== 0) throw new ScenarioError(`${name} exited with ${signal ?? status ?? error?.message}`);
  const { result, problem, isServerError } = v8.deserialize(output[REPLY_FD]!);
  if (problem === undefined) return result;
  throw isServerError ? new ServerError(problem) : new ScenarioError(problem);
}

/** Reads the job from stdin, replies and exits. Errors from `work` are shown to the user. */
export async function serveJob<Job>(work: (job: Job) => Promise<unknown>): Promise<void> {
  const { job, parent } = v8.deserialize(await buffer(process.stdin));
  // The signal that kills the parent may not reach this process. Exiting also stops the command and the server.
  setInterval(() => isRunning(parent) || process.exit(1), PARENT_CHECK_MILLIS).unref();
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(1));
  const reply = await work(job).then(
    (result) => ({ result }),
    (error: Error) => ({ problem: maskText(error.message), isServerError: error instanceof ServerError }),
  );
  fs.writeFileSync(REPLY_FD, v8.serialize(reply));
  // Exit explicitly, because a daemon started by the command may still hold the pipes open.
  process.exit();
}
