/** Functions for the tests of all packages: sizes of tests, and programs and data from outside of the repository. */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import type { TestContext, TestOptions } from 'vitest';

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
  const places = ORACLE_FOLDERS.map((folder) => fileURLToPath(new URL(`${folder}/${name}`, import.meta.url)));
  return places.find((place) => fs.existsSync(place));
}

export function skipForMissingOracle(context: TestContext): never {
  return skipForMissing(context, 'test data of Porcupine, Knossos, Elle and etcd', 'run `npm run fetch-oracles`');
}
