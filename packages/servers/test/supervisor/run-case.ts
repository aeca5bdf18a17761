/** Compiles the C programs in this folder, and runs their cases under the supervisor. */
import { execFileSync, spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { afterAll, beforeEach, onTestFinished } from 'vitest';
import { skipForMissing } from '../../../../testing/test-kit.ts';
import { createServerDirectory } from '../../src/supervised/server-directory.ts';
import { SupervisedCase } from './supervised-case.ts';

/** Compiles a program before the file's first test. Returns a getter for its path. */
export function useProgram(name: string): () => string {
  let binary: string | undefined;
  beforeEach((context) => {
    if (binary !== undefined) return;
    if (process.platform !== 'linux' || spawnSync('cc', ['--version']).status !== 0)
      skipForMissing(context, 'a C compiler for Linux', 'run `npm run install-test-tools` on Linux');
    binary = path.join(createServerDirectory(), name);
    execFileSync('cc', ['-pthread', '-o', binary, path.join(import.meta.dirname, `${name}.c`), '-lrt']);
  });
  afterAll(() => {
    if (binary !== undefined) fs.rmSync(path.dirname(binary), { recursive: true });
  });
  return () => binary!;
}

/** Returns a case whose supervisor lasts until the end of the test. */
export function superviseCase(...args: ConstructorParameters<typeof SupervisedCase>): SupervisedCase {
  const supervised = new SupervisedCase(...args);
  onTestFinished(() => supervised.server.close());
  return supervised;
}
