/** Shared test support: test sizes, temporary projects, and external programs and data. */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { onTestFinished, type TestContext, type TestOptions } from 'vitest';

declare module 'vitest' {
  /** The `npm test` summary reads these fields, because vitest's result file omits the note passed to `skip`. */
  interface TaskMeta {
    isSlow?: boolean;
    reason?: string;
  }
}

/** Whether every test runs, as in `npm run test:long`. */
export const IS_LONG_RUN: boolean = process.env['BARKSIM_LONG_TESTS'] === '1';

/** Whether tests run with many seeds, as in `npm run nightly`. */
export const IS_NIGHTLY: boolean = process.env['BARKSIM_NIGHTLY'] === '1';

/**
 * Makes `npm test` skip a slow test or suite in a file whose other tests are fast.
 *
 * @example it('recovers from a power loss', SLOW, async () => { … });
 */
export const SLOW: TestOptions = IS_LONG_RUN ? {} : { skip: true, meta: { isSlow: true } };

/** Returns a number of seeds or rounds: `many` in `npm run nightly`, and `few` otherwise. */
export function sized(few: number, many: number): number {
  return IS_NIGHTLY ? many : few;
}

/** Returns `count` evenly spaced items in `npm test`, and all items in `npm run test:long`. */
export function sampled<T>(items: readonly T[], count: number): readonly T[] {
  if (IS_LONG_RUN || items.length <= count) return items;
  return Array.from({ length: count }, (_, index) => items[Math.floor((index * items.length) / count)]!);
}

/**
 * Tries seeds from 0 upward, and returns the first result that `accepts` takes. Use it instead of a hard-coded seed,
 * which stops working as soon as a random draw changes.
 *
 * @example await searchSeeds((seed) => runSeed(shop, seed), ({ verdict }) => verdict === 'violation');
 */
export async function searchSeeds<T>(
  run: (seed: string) => T | Promise<T>,
  accepts: (result: T) => boolean,
  limit = 100,
): Promise<T> {
  for (let seed = 0; seed < limit; seed += 1) {
    const result = await run(String(seed));
    if (accepts(result)) return result;
  }
  throw new Error(`none of the first ${limit} seeds satisfies ${String(accepts)}`);
}

let temporaryRoot: string | undefined;

/** Returns a new folder that lasts until the test file ends. Programs in it can import the package's dependencies. */
export function temporaryFolder(prefix: string): string {
  if (temporaryRoot === undefined) {
    temporaryRoot = fs.mkdtempSync(path.join(os.tmpdir(), 'barksim-tests-'));
    fs.symlinkSync(path.resolve('node_modules'), path.join(temporaryRoot, 'node_modules'), 'junction');
  }
  return fs.mkdtempSync(path.join(temporaryRoot, prefix));
}

/** Called from `vitest.setup.ts`. A hook registered here would only run for the first file in a shared process. */
export function removeTemporaryFolders(): void {
  if (temporaryRoot !== undefined) fs.rmSync(temporaryRoot, { recursive: true });
  temporaryRoot = undefined;
}

let directory: string | undefined;

/** Returns the directory of the test's project. Each test gets an empty one, so `beforeAll` cannot use it. */
export function workingDirectory(): string {
  if (directory !== undefined) return directory;
  const created = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), 'bark sim ')));
  onTestFinished(() => {
    directory = undefined;
    fs.rmSync(created, { recursive: true, force: true });
  });
  directory = created;
  return created;
}

/** If a command inherited these environment variables, they would change its output. */
const HIDDEN_VARIABLES = ['NO_COLOR', 'FORCE_COLOR', 'CI', 'GITHUB_STEP_SUMMARY', 'npm_lifecycle_event'];

/** Returns the test's project, for a command or for `withinProject`. `env` extends this process's environment. */
export function testProject(env: NodeJS.ProcessEnv = {}): { directory: string; env: NodeJS.ProcessEnv } {
  const inherited = Object.entries(process.env).filter(([name]) => !HIDDEN_VARIABLES.includes(name));
  return { directory: workingDirectory(), env: { ...Object.fromEntries(inherited), TZ: 'UTC', ...env } };
}

/** Writes files to the test's project. Keys are relative paths, and objects are written as JSON. */
export function writeProject(files: Readonly<Record<string, string | object>>): void {
  for (const [name, content] of Object.entries(files)) {
    const file = path.join(workingDirectory(), name);
    fs.mkdirSync(path.dirname(file), { recursive: true });
    fs.writeFileSync(file, typeof content === 'string' ? content : JSON.stringify(content));
  }
}

/** Lets the test's project import dependencies of the package under test, or of the one at the path `owner`. */
export function linkPackages(names: readonly string[], owner = '.'): void {
  for (const name of names) {
    const link = path.join(workingDirectory(), 'node_modules', name);
    fs.mkdirSync(path.dirname(link), { recursive: true });
    fs.symlinkSync(path.resolve(owner, 'node_modules', name), link);
  }
}

/** Returns the sorted names in a folder of the test's project, or none if the folder is missing. */
export function filesIn(folder: string): string[] {
  const where = path.join(workingDirectory(), folder);
  return fs.existsSync(where) ? fs.readdirSync(where).sort() : [];
}

/** Runs `work` with the command line's source-mapped stack traces. vitest only maps files that it compiled itself. */
export async function withSourceMaps<Result>(work: () => Promise<Result>): Promise<Result> {
  const { prepareStackTrace, stackTraceLimit } = Error;
  Object.assign(Error, {
    prepareStackTrace: Reflect.get(Error, Symbol.for('barksim.prepareStackTrace')),
    stackTraceLimit: 10,
  });
  process.setSourceMapsEnabled(true);
  try {
    return await work();
  } finally {
    Object.assign(Error, { prepareStackTrace, stackTraceLimit });
  }
}

/** Whether vitest runs with `-u`, and so updates file snapshots. */
export function isUpdatingSnapshots({ expect }: TestContext): boolean {
  return expect.getState().snapshotState.snapshotUpdateState === 'all';
}

/**
 * Skips a test because a program or file is missing. The `npm test` summary lists each `what` with its `remedy`. In
 * `.ci/run`, which sets `BARKSIM_SKIP_NOTHING`, the test fails instead.
 *
 * @example if (!hasStrace) skipForMissing(context, 'strace', 'run `npm run install-test-tools`');
 */
export function skipForMissing(context: TestContext, what: string, remedy: string): never {
  if (process.env['BARKSIM_SKIP_NOTHING'] === '1') throw new Error(`missing ${what}: ${remedy}`);
  return skipEvenInCi(context, what, remedy);
}

/** Like `skipForMissing`, but for things that CI can't always install. `.ci/run` lists the test instead of failing. */
export function skipEvenInCi(context: TestContext, what: string, remedy: string): never {
  context.task.meta.reason = `missing ${what}: ${remedy}`;
  return context.skip(context.task.meta.reason);
}

/** Where `npm run fetch-oracles` saves its data, and a fallback for machines that can't reach GitHub. */
const ORACLE_FOLDERS = ['.barksim/oracles', '../shared/data'];

/** Returns the path of a file or folder with test data from another project, or undefined if it is missing. */
export function findOracle(name: string): string | undefined {
  const places = ORACLE_FOLDERS.map((folder) => fileURLToPath(new URL(`../${folder}/${name}`, import.meta.url)));
  return places.find((place) => fs.existsSync(place));
}

export function skipForMissingOracle(context: TestContext): never {
  return skipForMissing(context, 'test data from Porcupine, Knossos, Elle and etcd', 'run `npm run fetch-oracles`');
}
