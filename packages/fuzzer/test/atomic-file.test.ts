import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { temporaryFolder } from '../../../testing/test-kit.ts';
import { writeAtomically } from '../src/failure/atomic-file.ts';

const folder = temporaryFolder('atomic-');
const at = (name: string): string => path.join(folder, name);

it('replaces a symlink without changing or creating its target', () => {
  fs.writeFileSync(at('notes'), 'mine');
  for (const target of ['notes', 'missing']) {
    fs.symlinkSync(target, at(`to-${target}`));
    writeAtomically(at(`to-${target}`), 'report');
    expect(fs.readFileSync(at(`to-${target}`), 'utf8')).toBe('report');
  }
  expect([fs.readFileSync(at('notes'), 'utf8'), fs.existsSync(at('missing'))]).toEqual(['mine', false]);
});

it.skipIf(process.platform === 'win32')('keeps the permissions of the file that it replaces', () => {
  fs.writeFileSync(at('private'), 'old', { mode: 0o600 });
  writeAtomically(at('private'), 'new');
  expect(fs.statSync(at('private')).mode & 0o777).toBe(0o600);
});

it.skipIf(process.platform === 'win32')('writes to a descriptor that is redirected to a file', () => {
  const descriptor = fs.openSync(at('redirected'), 'w');
  writeAtomically(`/dev/fd/${descriptor}`, 'report');
  fs.closeSync(descriptor);
  expect(fs.readFileSync(at('redirected'), 'utf8')).toBe('report');
});
