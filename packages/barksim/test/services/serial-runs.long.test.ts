/** Whole campaigns with trials: SQLite, Redis, SMTP, GraphQL and tRPC, in workers and in shards. */
import fs from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { beforeEach, expect, it } from 'vitest';
// oxlint-disable-next-line no-restricted-imports -- test support has no entry
import { filesIn, workingDirectory } from '../../../../test-kit.ts';
import { needRedis } from '../../../servers/test/installed-servers.ts';
import { installPackages } from '../support/install-packages.ts';
import { barksim } from '../support/run-barksim.ts';

const SQLITE = createRequire(new URL('../../../processes/', import.meta.url)).resolve('better-sqlite3');
const TIMEOUT_MILLIS = 600_000;

const fuzz = (...args: string[]) => barksim(['fuzz', ...args, '--no-shrink']);

beforeEach((context) => {
  needRedis(context);
  installPackages();
  const folder = path.join(workingDirectory(), 'test/services/serial-runs');
  fs.mkdirSync(folder, { recursive: true });
  fs.writeFileSync(path.join(workingDirectory(), 'package.json'), '{"type":"module"}');
  for (const name of ['club.mjs', 'club.sim.ts']) {
    const text = fs
      .readFileSync(new URL(`serial-runs/${name}`, import.meta.url), 'utf8')
      .replaceAll(/@barksim\/(authoring|services)|@barksim/g, 'barksim')
      .replace(/'[^']*better-sqlite3'/, JSON.stringify(SQLITE));
    fs.writeFileSync(path.join(folder, name), text);
  }
});

it(
  'passes a single instance, and counts the trials of all shards',
  async () => {
    for (const shard of ['1', '2'])
      await fuzz('single-club', '--seeds', '2', '--workers', '1', '--shard', `${shard}/2`, '--out', shard);
    expect(await barksim(['merge', '1', '2'])).toMatchObject({
      status: 0,
      stdout: expect.stringContaining('5 of 5 pairs'),
    });
  },
  TIMEOUT_MILLIS,
);

it(
  'finds the race of each operation with two workers',
  async () => {
    const { stdout } = await fuzz('double-club', '--seeds', '1', '--workers', '2');
    expect(stdout).toMatch(/double-club: \d of \d trials and \d of 1 seed failed\n/);
    for (const route of ['/graphql mutation join', '/trpc/member.join'])
      expect(stdout).toContain(`POST ${route} twice at once (club.members, mail.mails, redis.joins:*)`);
  },
  TIMEOUT_MILLIS,
);

it(
  'keeps the survey for later commands, until the service changes',
  async () => {
    const run = async () => {
      const { stdout } = await barksim(['run', 'single-club', '--seed', 'trial-0', '--json'], {
        env: { BARKSIM_CACHE: 'cache' },
      });
      const files = filesIn('cache/profiles').filter((name) => name.startsWith('survey-'));
      // A survey writes a new file.
      const inodes = files.map((name) => fs.statSync(path.join(workingDirectory(), 'cache/profiles', name)).ino);
      return { fingerprint: JSON.parse(stdout).fingerprint, inodes };
    };
    const first = await run();
    expect(await run()).toEqual(first);
    fs.appendFileSync(path.join(workingDirectory(), 'test/services/serial-runs/club.mjs'), '\n');
    expect((await run()).inodes).not.toEqual(first.inodes);
  },
  TIMEOUT_MILLIS,
);

it(
  'says what a fault has left written and missing',
  async () => {
    const { stdout } = await barksim(['run', 'disturbed-club', '--seed', 'trial-0']);
    expect(stdout).toContain('written: a new row in redis.joins:*');
    expect(stdout).toContain('missing: a new row in mail.mails');
  },
  TIMEOUT_MILLIS,
);
