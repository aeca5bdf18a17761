/** Tests the conformance runner on two small files, because Node's own suite isn't in this repository. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { temporaryFolder } from '../../../testing/test-kit.ts';

it('counts a file that passes, and reports one that fails only in the simulation', () => {
  const suite = temporaryFolder('suite-');
  const folder = path.join(suite, 'test', 'parallel');
  fs.mkdirSync(folder, { recursive: true });
  fs.writeFileSync(path.join(folder, 'test-net-passes.js'), 'setTimeout(() => {}, 1);');
  fs.writeFileSync(path.join(folder, 'test-net-fails.js'), "if (require('os').hostname() === 'node') process.exit(7);");
  const { status, stdout } = spawnSync(process.execPath, ['conformance/run.mjs', suite], { encoding: 'utf8' });
  expect(stdout).toContain('test-net-fails.js: exits with code 7');
  expect(stdout).toContain('net: 1 of 2 pass');
  expect(status).toBe(1);
});
