/** Links the packages that a reader of the documentation has installed. */
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { workingDirectory } from '../../../../testing/test-kit.ts';
import { MAIN } from './run-barksim.ts';

const VITEST = fileURLToPath(new URL('..', import.meta.resolve('vitest')));
const EXPRESS = fileURLToPath(new URL('.', import.meta.resolve('express')));

/** The config to pass when running Vitest in the test's project. */
export const VITEST_CONFIG = fileURLToPath(new URL('installed.vitest.config.mjs', import.meta.url));

export function installPackages(): void {
  const bin = path.join(workingDirectory(), 'node_modules/.bin');
  fs.mkdirSync(bin, { recursive: true });
  fs.symlinkSync(path.dirname(path.dirname(MAIN)), path.join(bin, '../barksim'));
  fs.symlinkSync(VITEST, path.join(bin, '../vitest'));
  fs.symlinkSync(EXPRESS, path.join(bin, '../express'));
  fs.symlinkSync(MAIN, path.join(bin, 'barksim'));
  fs.symlinkSync(path.join(VITEST, 'vitest.mjs'), path.join(bin, 'vitest'));
}
