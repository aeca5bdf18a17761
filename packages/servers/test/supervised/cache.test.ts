/** Tests the cache for images and native binaries. */
import fs from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { temporaryFolder } from '../../../../testing/test-kit.ts';
import { cached } from '../../src/supervised/cache.ts';

let directory: string;
const get = (built: string): string => cached('image', () => Buffer.from(built)).toString();

beforeEach(({ skip }) => {
  if (process.platform !== 'linux') skip();
  vi.stubEnv('BARKSIM_CACHE', temporaryFolder('cache-'));
  directory = path.join(process.env['BARKSIM_CACHE']!, 'servers');
});

afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

it('builds a file once, and lets only its owner read it', () => {
  expect([get('first'), get('second')]).toEqual(['first', 'first']);
  expect([directory, `${directory}/image`].map((each) => fs.statSync(each).mode & 0o777)).toEqual([0o700, 0o600]);
});

it.each<[string, (bytes: Buffer) => Buffer]>([
  ['empty', () => Buffer.alloc(0)],
  ['truncated', (bytes) => bytes.subarray(0, -1)],
  ['changed', (bytes) => bytes.fill('x', 0, 1)],
])('rebuilds a file that is %s', (_name, damage) => {
  get('first');
  fs.writeFileSync(`${directory}/image`, damage(fs.readFileSync(`${directory}/image`)));
  expect([get('second'), get('third')]).toEqual(['second', 'second']);
});

it('rejects a folder owned by another user', () => {
  get('first');
  vi.spyOn(process, 'getuid').mockReturnValue(process.getuid!() + 1);
  expect(() => get('second')).toThrow(
    `cannot use the cache ${directory} (it belongs to another user): set BARKSIM_CACHE`,
  );
});

it('reports a folder that it cannot write to', () => {
  fs.writeFileSync(directory, '');
  expect(() => get('first')).toThrow(/^cannot use the cache \S+servers \(.*\): set BARKSIM_CACHE/);
});

it('reports a full folder, and leaves no partial file behind', () => {
  const { writeFileSync } = fs;
  vi.spyOn(fs, 'writeFileSync').mockImplementation((_file, content) => writeFileSync('/dev/full', content));
  expect(() => get('first')).toThrow(`the cache ${directory} is full`);
  expect(fs.readdirSync(directory)).toEqual([]);
});
