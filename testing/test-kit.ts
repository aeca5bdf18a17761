/** Functions for the tests of all packages: test sizes, temporary projects, and outside programs and data. */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { onTestFinished, type TestContext, type TestOptions } from 'vitest';

declare module 'vitest' {
  /** The summary of `npm test` reads these fields. The result file lacks the note of `skip`. */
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
 * Options of a test or a suite that `npm test` skips, in a file whose other tests are fast.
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

let temporaryRoot: string | undefined;

/** Returns a new folder that lasts until the end of the test file. Programs in it can import the package's dependencies. */
export function temporaryFolder(prefix: string): string {
  if (temporaryRoot === undefined) {
    temporaryRoot = fs.mkdtempSync(path.join(os.tmpdir(), 'barksim-tests-'));
    fs.symlinkSync(path.resolve('node_modules'), path.join(temporaryRoot, 'node_modules'), 'junction');
  }
  return fs.mkdtempSync(path.join(temporaryRoot, prefix));
}

/** `vitest.setup.ts` calls this. A hook of an imported module would run only for the first file of a shared process. */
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

/** These variables of the test process would change what a command prints or writes. */
const HIDDEN_VARIABLES = ['NO_COLOR', 'FORCE_COLOR', 'CI', 'GITHUB_STEP_SUMMARY', 'npm_lifecycle_event'];

/** Returns the test's project, for a command or for `withinProject`. `env` adds to the variables of this process. */
export function testProject(env: NodeJS.ProcessEnv = {}): { directory: string; env: NodeJS.ProcessEnv } {
  const inherited = Object.entries(process.env).filter(([name]) => !HIDDEN_VARIABLES.includes(name));
  return { directory: workingDirectory(), env: { ...Object.fromEntries(inherited), TZ: 'UTC', ...env } };
}

/** Writes files to the test's project, by their relative paths. An object becomes JSON. */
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

/** Calls `work` with the stack traces that the command line has. vitest maps only the files that it has compiled itself. */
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
 * Skips a test because a program or a file is missing. `npm test` ends with each `what` and its `remedy`. In `.ci/run`,
 * which sets `BARKSIM_SKIP_NOTHING`, the test fails instead.
 *
 * @example if (!hasStrace) skipForMissing(context, 'strace', 'run `npm run install-test-tools`');
 */
export function skipForMissing(context: TestContext, what: string, remedy: string): never {
  if (process.env['BARKSIM_SKIP_NOTHING'] === '1') throw new Error(`missing ${what}: ${remedy}`);
  return skipEvenInCi(context, what, remedy);
}

/** Like `skipForMissing`, for what CI cannot always get. The summary of `.ci/run` names it. */
export function skipEvenInCi(context: TestContext, what: string, remedy: string): never {
  context.task.meta.reason = `missing ${what}: ${remedy}`;
  return context.skip(context.task.meta.reason);
}

/** The folder of `npm run fetch-oracles`, and one beside the clone for machines that cannot reach GitHub. */
const ORACLE_FOLDERS = ['.barksim/oracles', '../shared/data'];

/** Returns the path of a file or folder with test data of another project, or undefined if it is missing. */
export function findOracle(name: string): string | undefined {
  const places = ORACLE_FOLDERS.map((folder) => fileURLToPath(new URL(`../${folder}/${name}`, import.meta.url)));
  return places.find((place) => fs.existsSync(place));
}

export function skipForMissingOracle(context: TestContext): never {
  return skipForMissing(context, 'test data of Porcupine, Knossos, Elle and etcd', 'run `npm run fetch-oracles`');
}
