/** Runs each test in the folder of its package, whether vitest starts there or in the root. */
import { expect } from 'vitest';

const [, folder] = /^(.*[\\/](?:packages[\\/][\w-]+|scripts))[\\/]test[\\/]/.exec(expect.getState().testPath!)!;
process.chdir(folder!);
