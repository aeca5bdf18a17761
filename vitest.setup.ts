/** Prepares each test file. It runs in the folder of its package, whether vitest starts there or in the root. */
import fs from 'node:fs';
import { afterAll, expect } from 'vitest';
import { removeTemporaryFolders } from './test-kit.ts';

const [, folder] = /^(.*[\\/](?:packages[\\/][\w-]+|scripts))[\\/]test[\\/]/.exec(expect.getState().testPath!)!;
process.chdir(folder!);
afterAll(removeTemporaryFolders);

// Playwright brings graceful-fs, which makes these functions read the clock. Later files of the same process would then
// read it inside of a run. This file runs before each of them.
for (const name of ['close', 'closeSync'] as const)
  fs[name] = Reflect.get(fs[name], Symbol.for('graceful-fs.previous')) ?? fs[name];
