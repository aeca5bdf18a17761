/** Runs each test file in its package's folder, wherever vitest was started, and cleans up after it. */
import { afterAll, expect } from 'vitest';
import { removeTemporaryFolders } from './test-kit.ts';

const [, folder] = /^(.*[\\/](?:packages[\\/][\w-]+|scripts))[\\/]test[\\/]/.exec(expect.getState().testPath!)!;
process.chdir(folder!);
// Printed commands name the package manager, but tests must pass with any.
delete process.env['npm_config_user_agent'];
afterAll(removeTemporaryFolders);
