/** The program that runs one build step. It reads its job from stdin and writes any error to a pipe. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import { json } from 'node:stream/consumers';
import { createDatabase } from '@barksim/processes';
import { declareEnvFiles, listVisibleEnvFiles } from '@barksim/processes/env-files';
import { maskText } from '@barksim/wire';
import { confineCommand, killTree, searchPathOf } from '../confinement/confine-command.ts';
import { ProjectCopy, withWorkspace } from '../confinement/project-copy.ts';
import { describeOutput } from '../images/command-output.ts';
import { describeHidden, hiddenFrom } from '../images/inputs.ts';
import { listSqlFiles, extractSql } from '../images/sql-files.ts';
import { isRunning } from '../supervised/server-directory.ts';
import type { BuildJob } from './build-step.ts';
import { findActions, prepareNext, removeLeftovers, withStableIds } from './next.ts';
import { readOutputs, restoreOutputs, storeOutputs, watchChanges } from './outputs.ts';
import { describeProgress, describeStart, findLastSeconds, saveDuration } from './progress.ts';

const ERROR_FD = 3;
const PARENT_CHECK_MILLIS = 500;
const NOTICE_SECONDS = 20;
/** How long a build may go without output. This catches watchers and servers, but allows for slow compilers. */
const MAX_SILENT_SECONDS = 900;
const DEFAULT_VARIABLES = {
  // These tools would otherwise phone home or write to the home folder.
  CHECKPOINT_DISABLE: '1',
  NEXT_TELEMETRY_DISABLED: '1',
  NUXT_TELEMETRY_DISABLED: '1',
  // Next.js would otherwise generate a random key.
  NEXT_SERVER_ACTIONS_ENCRYPTION_KEY: Buffer.alloc(32).toString('base64'),
};

async function build(job: BuildJob): Promise<void> {
  const { step, root, packageDirectory, earlier } = job;
  const lastSeconds = findLastSeconds(job);
  if (step.command !== undefined) console.error(describeStart(step.command, lastSeconds));
  const folders = [packageDirectory, step.cwd].flatMap(withWorkspace);
  for (const folder of folders) declareEnvFiles(folder, listVisibleEnvFiles(folder));
  const copy = ProjectCopy.forCommand('any', folders, hiddenFrom(step));
  process.once('exit', () => copy.remove());
  const app = copy.pathOf(packageDirectory);
  copy.addEnvFiles(step.cwd);
  prepareNext(copy, app);
  const listChanges = watchChanges(copy.pathOf(root));
  if (earlier !== undefined) restoreOutputs(copy, earlier, packageDirectory);
  createDatabases(copy, job);
  if (step.command !== undefined) await runCommand(copy, job, lastSeconds);
  removeLeftovers(copy, app);
  const actions = findActions(app);
  storeOutputs(copy, job, listChanges(), (text) => withStableIds(text, actions));
  saveDuration(job);
}

function createDatabases(copy: ProjectCopy, { step, root }: BuildJob): void {
  const read = (file: string): string => extractSql(root, file) ?? fs.readFileSync(path.resolve(root, file), 'utf8');
  for (const { file, sources } of step.databases) {
    const inCopy = path.join(copy.pathOf(root), path.relative(root, file));
    if (!file.startsWith(`${root}/`) || !copy.makeRoomFor(inCopy))
      throw new Error(`cannot create ${file}: expected a path inside the project`);
    const scripts = sources.flatMap((source) => listSqlFiles(root, path.relative(root, source)));
    fs.writeFileSync(inCopy, createDatabase(scripts.map((name) => [name, read(name)])));
  }
}

async function runCommand(copy: ProjectCopy, { step }: BuildJob, lastSeconds?: number): Promise<void> {
  const { directory } = copy;
  const cwd = copy.pathOf(step.cwd);
  const own = { ...DEFAULT_VARIABLES, HOME: process.env['HOME'], PATH: searchPathOf(cwd), PWD: cwd, ...step.env };
  const env = {
    ...confineCommand(own, { directory, project: step.cwd, writable: [directory], isUserCommand: true }),
    // `record` mode only allows connections within the command's process tree, which a bundler's workers need.
    BARKSIM_CONFINE_MODE: 'record',
    BARKSIM_CONFINE_SOCKET: directory,
  };
  const child = spawn('/bin/sh', ['-c', step.command!], { cwd, env, stdio: ['ignore', 'pipe', 'pipe'] });
  const stop = (): void => killTree(child.pid!);
  process.prependOnceListener('exit', stop);
  let output = '';
  let silentSeconds = 0;
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (bytes) => {
      output += bytes;
      silentSeconds = 0;
    });
  const watch = setInterval(() => {
    silentSeconds += NOTICE_SECONDS;
    console.error(describeProgress(lastSeconds));
    if (silentSeconds >= MAX_SILENT_SECONDS) stop();
  }, NOTICE_SECONDS * 1_000);
  const [status, signal] = await once(child, 'exit');
  clearInterval(watch);
  process.off('exit', stop);
  if (status === 0) return;
  const outcome =
    silentSeconds >= MAX_SILENT_SECONDS
      ? `has been silent for ${silentSeconds} s and has not exited`
      : `failed with ${signal ?? `exit status ${status}`}`;
  const limits = `A build cannot use the network or a database server.${describeHidden(step, 'inputs')}`;
  throw new Error(`\`${step.command}\` ${outcome}. ${limits}${describeOutput(output)}`);
}

/** Runs the build job from stdin. This isn't top-level code, because other bundled modules may import this one. */
export default async function main(): Promise<void> {
  const { job, parent } = (await json(process.stdin)) as { job: BuildJob; parent: number };
  setInterval(() => isRunning(parent) || process.exit(1), PARENT_CHECK_MILLIS).unref();
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(1));
  if (readOutputs(job.target) === undefined)
    await build(job).catch((error: Error) => fs.writeFileSync(ERROR_FD, maskText(error.message)));
  // Exit explicitly, because a daemon started by the command may still hold the pipes open.
  process.exit();
}
