import { execFileSync } from 'node:child_process';
import path from 'node:path';
import { expect, it } from 'vitest';
import { writeFiles } from '../support/run-programs.ts';

/** Patches `fs` the way graceful-fs does. Both fs-extra and Playwright load that package. */
const PATCH = `
  const fs = require('node:fs');
  for (const name of ['close', 'closeSync']) {
    const previous = fs[name];
    fs[name] = (...args) => (Date.now(), previous(...args));
    fs[name][Symbol.for('graceful-fs.previous')] = previous;
  }`;

const PROGRAM = `
  const fs = require('node:fs');
  fs.writeFileSync('file', Buffer.from('text'));
  fs.closeSync(fs.openSync('file'));
  fs.close(fs.openSync('file'));
  console.log(performance.now());`;

it('a process sees the same time if graceful-fs was loaded before barksim', () => {
  const cwd = writeFiles({ 'patch.cjs': PATCH, 'main.cjs': PROGRAM });
  const args = [path.join(import.meta.dirname, 'run-files.mjs'), 'main.cjs'];
  const run = (...options: string[]): string[] =>
    JSON.parse(execFileSync(process.execPath, [...options, ...args], { cwd, encoding: 'utf8' }));
  const usual = run();
  expect(usual).toEqual([expect.stringMatching(/^[\d.]+$/)]);
  expect(run('--require', './patch.cjs')).toEqual(usual);
});
