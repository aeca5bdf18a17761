/** `cachedBuild` builds the files that a process needs, such as a Next.js server or a SQLite database. */
import fs from 'node:fs';
import path from 'node:path';
import {
  baseDirectoryOf,
  digestOf,
  findFile,
  findProjectRoot,
  ignoringErrors,
  markUsed,
  type Build,
  type BuildOutputs,
} from '@barksim/processes';
import { checkArguments, ContractError, rememberCaller, ScenarioError } from '@barksim/sim-core';
import { withoutGuards } from '@barksim/sim-core/internal';
import * as s from '@barksim/sim-core/schema';
import { COMMAND_OPTIONS } from '../images/database-options.ts';
import { digestSources } from '../images/inputs.ts';
import { runJob } from '../images/job-process.ts';
import { openCache } from '../supervised/cache.ts';
import type { BuildJob, BuildStep, PlacedStep } from './build-step.ts';
import { linkProject, readOutputs, removeOutputs } from './outputs.ts';

const EXPECTED_STEP = "an object such as { command: 'npm run build' }";
const SQL_FILES = s.recordOf(
  s.orList(s.nonBlank('a path')),
  "SQL files by database, such as { 'data.db': 'migrations' }",
);
const STEP = s.object<BuildStep>({ ...COMMAND_OPTIONS, sql: SQL_FILES }, { expected: EXPECTED_STEP });
const BUILD_NAME = /^build-[\da-f]{16}$/;
/** The cache format version. Increase it whenever the same step would produce different outputs. */
const FORMAT = 2;
const KEPT_BUILDS = 12;
/** Builds used more recently than this are never removed, because a campaign may still be reading them. */
const KEPT_MILLIS = 24 * 3_600_000;

/**
 * Defines a build for the `build` option of `nodeProcess`. Each step runs once, outside the simulation, in a copy of
 * the project that includes the outputs of earlier steps. Steps can't use the network or see git-ignored files.
 * Requires Linux. Throws ScenarioError if a step is invalid.
 *
 * @example
 * import { nodeProcess } from 'barksim';
 * import { cachedBuild } from 'barksim/servers';
 *
 * const shop = nodeProcess('.output/server/index.mjs', { build: cachedBuild({ command: 'npm run build' }) });
 */
export function cachedBuild(...steps: readonly BuildStep[]): Build {
  const base = baseDirectoryOf(cachedBuild);
  checkArguments(rememberCaller(cachedBuild), () => {
    for (const step of steps.length === 0 ? [{}] : steps) checkStep(step, base);
  });
  const placed = withoutGuards(() => steps.map((step) => placeStep(step, fs.realpathSync(base))));
  const packageDirectory = placed[0]!.cwd;
  let outputs: BuildOutputs | undefined;
  return { packageDirectory, prepare: () => (outputs ??= withoutGuards(() => build(placed, packageDirectory))) };
}

function checkStep(step: BuildStep, base: string): void {
  s.checkOptions(step, STEP, 'cachedBuild()');
  const { command, inputs = ['.'], cwd = '.', sql = {} } = step;
  if (command === undefined && Object.keys(sql).length === 0)
    throw new ContractError(`invalid cachedBuild() step: expected ${EXPECTED_STEP}`);
  if (command === undefined && (step.env ?? step.inputs) !== undefined)
    throw new ContractError('invalid cachedBuild() step: `env` and `inputs` require a `command`');
  for (const name of [...inputs, cwd, ...Object.values(sql).flat()]) findFile('build input', name, base);
}

function placeStep({ command, env = {}, inputs, cwd = '.', sql = {} }: BuildStep, base: string): PlacedStep {
  const place = (name: string): string => path.resolve(base, name);
  const databases = Object.entries(sql).map(([file, names]) => ({
    file: place(file),
    sources: [names].flat().map(place),
  }));
  return { command, env, inputs: inputs?.map(place), cwd: fs.realpathSync(place(cwd)), databases };
}

function build(steps: readonly PlacedStep[], packageDirectory: string): BuildOutputs {
  if (process.platform !== 'linux')
    throw new ScenarioError(
      'barksim can only sandbox a build on Linux. Use a dev container: `npx barksim init --devcontainer` sets one up',
    );
  const cache = fs.realpathSync(openCache('builds'));
  const root = findProjectRoot(packageDirectory) ?? packageDirectory;
  let earlier: BuildOutputs | undefined;
  for (const step of steps) {
    const place = { step, root, packageDirectory, earlier };
    const target = path.join(cache, `build-${digestOf(FORMAT, process.version, place, digestSources(step))}`);
    earlier = readOutputs(target) ?? runBuilder({ ...place, target });
    markUsed(target);
  }
  removeOldBuilds(cache);
  linkProject(earlier!);
  return earlier!;
}

function runBuilder(job: BuildJob): BuildOutputs {
  fs.mkdirSync(job.target, { recursive: true });
  runJob('the build', new URL('../../dist/builds/main.js', import.meta.url), job, job.target);
  return readOutputs(job.target)!;
}

function removeOldBuilds(cache: string): void {
  ignoringErrors(() => {
    const builds = fs.readdirSync(cache).flatMap((name) => (BUILD_NAME.test(name) ? path.join(cache, name) : []));
    builds.sort((left, right) => fs.statSync(right).mtimeMs - fs.statSync(left).mtimeMs);
    for (const old of builds.slice(KEPT_BUILDS))
      if (Date.now() - fs.statSync(old).mtimeMs > KEPT_MILLIS) removeOutputs(old);
  });
}
