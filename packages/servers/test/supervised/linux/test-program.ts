/** Compiles the small C programs that tests run as servers. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, type TestContext } from 'vitest';
import { skipForMissing } from '../../../../../testing/test-kit.ts';

/** `compile` builds `command` from `NAME.c` in this folder, or skips the test. */
export function testProgram(name: string): { command: string; compile: (context: TestContext) => void } {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'barksim-program-'));
  // The server's user must be able to access the folder.
  fs.chmodSync(folder, 0o755);
  afterAll(() => fs.rmSync(folder, { recursive: true }));
  const command = path.join(folder, name);
  const compile = (context: TestContext): void => {
    if (process.platform === 'linux' && !fs.existsSync(command))
      spawnSync('cc', ['-o', command, path.join(import.meta.dirname, `${name}.c`)]);
    if (!fs.existsSync(command)) skipForMissing(context, 'a C compiler', 'run `npm run install-test-tools` on Linux');
  };
  return { command, compile };
}
