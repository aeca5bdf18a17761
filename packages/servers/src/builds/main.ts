/** The program that runs one build step. */
import fs from 'node:fs';
import path from 'node:path';
import { createDatabase } from '@barksim/processes';
import { declareEnvFiles, listVisibleEnvFiles } from '@barksim/processes/env-files';
import { confineCommand, searchPathOf } from '../confinement/confine-command.ts';
import { ProjectCopy, withWorkspace } from '../confinement/project-copy.ts';
import { describeOutput } from '../images/command-output.ts';
import { describeHidden, hiddenFrom } from '../images/inputs.ts';
import { serveJob } from '../images/job-process.ts';
import { NOTICE_SECONDS, RunningCommand } from '../images/running-command.ts';
import { listSqlFiles, extractSql } from '../images/sql-files.ts';
import type { BuildJob } from './build-step.ts';
import { findActions, prepareNext, removeLeftovers, withStableIds } from './next.ts';
import { readOutputs, restoreOutputs, storeOutputs, watchChanges } from './outputs.ts';
import { describeProgress, describeStart, findLastSeconds, saveDuration } from './progress.ts';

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
  // Another worker may have finished the same build while this one waited for the lock.
  if (readOutputs(job.target) !== undefined) return;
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
  const command = new RunningCommand({ args: ['/bin/sh', '-c', step.command!] }, { cwd, env });
  const failure = await command.wait('exit', (seconds) => {
    if (seconds % NOTICE_SECONDS === 0) console.error(describeProgress(lastSeconds));
    if (command.silentSeconds < MAX_SILENT_SECONDS) return undefined;
    return `has been silent for ${MAX_SILENT_SECONDS} s and has not exited`;
  });
  if (failure === undefined) return;
  const limits = `A build cannot use the network or a database server.${describeHidden(step, 'inputs')}`;
  throw new Error(`\`${step.command}\` ${failure}. ${limits}${describeOutput(command.output)}`);
}

export default (): Promise<void> => serveJob(build);
