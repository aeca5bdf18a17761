/** Prepares each test file. It runs in the folder of its package, whether vitest starts there or in the root. */
import { afterAll, expect } from 'vitest';
import { removeTemporaryFolders } from './test-kit.ts';

const [, folder] = /^(.*[\\/](?:packages[\\/][\w-]+|scripts))[\\/]test[\\/]/.exec(expect.getState().testPath!)!;
process.chdir(folder!);
afterAll(removeTemporaryFolders);
