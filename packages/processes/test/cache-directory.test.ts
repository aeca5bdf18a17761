/** Tests the cache's location, and its size limit with sparse files that take up no space. */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { temporaryFolder } from '../../../testing/test-kit.ts';
import { findCache, markUsed, removeLeastUsed } from '../src/cache-directory.ts';

const DIGEST = '0123456789abcdef';
const OLD = `servers/old-${DIGEST}.image`;
const PROFILE = `profiles/profile-${DIGEST}.json`;
const NEW = `servers/new-${DIGEST}.bin`;
let cache: string;

beforeEach(({ skip }) => {
  if (process.platform === 'win32') skip();
  cache = temporaryFolder('cache-');
  vi.stubEnv('BARKSIM_CACHE', cache);
});

afterEach(() => void vi.unstubAllEnvs());

function add(name: string, megabytes: number, usedSeconds?: number): string {
  const file = path.join(cache, name);
  fs.mkdirSync(path.dirname(file), { recursive: true });
  fs.writeFileSync(file, '');
  fs.truncateSync(file, megabytes * 2 ** 20);
  if (usedSeconds !== undefined) fs.utimesSync(file, usedSeconds, usedSeconds);
  return file;
}

const existing = (...names: string[]): string[] => names.filter((name) => fs.existsSync(path.join(cache, name)));

it('evicts the least recently used file across all folders once the cache exceeds 1 GiB', () => {
  markUsed(add(OLD, 400, 1));
  add(PROFILE, 400, 2);
  removeLeastUsed(add(NEW, 200));
  expect(existing(OLD, PROFILE, NEW)).toEqual([OLD, PROFILE, NEW]);
  removeLeastUsed(add(NEW, 400));
  expect(existing(OLD, PROFILE, NEW)).toEqual([OLD, NEW]);
});

it("keeps the newest file, the user's files, and a file that another process is writing", () => {
  const others = ['servers/notes.txt', `profiles/report-${DIGEST}.json`, `${OLD}.backup`];
  for (const name of others) add(name, 2_000, 1);
  const unfinished = `${OLD}.7-0`;
  const abandoned = `${OLD}.8-0`;
  add(unfinished, 1);
  add(abandoned, 1, 1);
  removeLeastUsed(add(NEW, 2_000, 1));
  expect(existing(...others, unfinished, abandoned, NEW)).toEqual([...others, unfinished, NEW]);
});

describe.skipIf(process.platform === 'win32')('without a home directory', () => {
  beforeEach(() => {
    for (const name of ['BARKSIM_CACHE', 'XDG_CACHE_HOME']) vi.stubEnv(name, undefined);
    vi.stubEnv('TMPDIR', cache);
    vi.spyOn(os, 'homedir').mockImplementation(() => {
      throw new Error('uv_os_homedir returned ENOENT');
    });
    return () => void vi.restoreAllMocks();
  });

  it('uses a private temporary folder', () => {
    const folder = path.join(cache, `barksim-cache-${process.getuid!()}`);
    expect(findCache('servers')).toBe(path.join(folder, 'servers'));
    expect(fs.statSync(folder).mode & 0o777).toBe(0o700);
  });

  it("doesn't use that folder if it belongs to another user", () => {
    const other = process.getuid!() + 1;
    vi.spyOn(process, 'getuid').mockReturnValue(other);
    expect(findCache('servers')).toBe('/dev/null/servers');
  });
});
