/** Tests `barksim init --data 'copy …'`. */
import { execFileSync, spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { filesIn, skipForMissing, SLOW, writeProject } from '../../../../testing/test-kit.ts';
import { runInit } from '../support/commands.ts';
import { FakeTerminal } from '../support/fake-terminal.ts';
import { expectNoChange } from '../support/hostile-project.ts';
import { at, read } from '../support/project-folder.ts';

const KEY = 'k8Jq2mZx7Lw4Rt9v';

beforeEach((context) => {
  if (spawnSync('sqlite3', ['-version']).status !== 0)
    skipForMissing(context, 'sqlite3', 'run `npm run install-test-tools`');
  writeProject({
    'package.json': { dependencies: { 'better-sqlite3': '*' }, scripts: { start: 'node server.js' } },
    'server.js': `if (!require('node:fs').readFileSync(process.env.DB_FILE).includes('ann')) process.exit(1);
      require('node:http').createServer((_, response) => response.end()).listen(4000);`,
    '.env': `API_KEY=${KEY}`,
    '.env.example': 'DB_FILE=app.db',
  });
  const sql = `pragma journal_mode = wal; create table users (name, note); insert into users values ('ann', '${KEY}')`;
  execFileSync('sqlite3', [at('dev.db'), sql]);
});

it('previews the copy and saves it only if the user agrees', async () => {
  const { stdout } = await expectNoChange(() => runInit({}, new FakeTerminal(['copy dev.db', false])));
  expect(stdout).toContain("users  1  ('ann',");
  expect(stdout).not.toContain(KEY);
  expect(filesIn('.')).not.toContain('sim');
});

it('hides rows when there is no terminal and lists the masked variables', async () => {
  const { stdout } = await runInit({ data: 'copy dev.db' });
  expect(stdout).toContain('users  1\nbarksim masked the values of API_KEY in');
});

it("masks each registry's token in .npmrc", async () => {
  writeProject({ '.env': '', '.npmrc': `//a.example/:_authToken=${KEY}\n//b.example/:_authToken=other` });
  expect((await runInit({ data: 'copy dev.db' })).stdout).toContain('the values of _authToken in');
});

it("keeps the password out of pg_dump's arguments and shows its error on one line", async () => {
  fs.writeFileSync(at('pg_dump'), '#!/bin/sh\necho "$*\n\twith $PGPASSWORD" >&2; exit 1', { mode: 0o755 });
  vi.stubEnv('PATH', `${at('.')}:${process.env['PATH']}`);
  onTestFinished(() => void vi.unstubAllEnvs());
  const data = 'copy postgres://db/shop?password=a%26+&options=b%20c';
  await expect(runInit({ data })).rejects.toThrow('postgres://db/shop?options=b%20c with a&+');
});

it('starts the service from a masked copy and never overwrites it', SLOW, async () => {
  const options = { data: 'copy dev.db', isYes: true };
  expect((await runInit(options)).stdout).toContain('come from sim/data.sql. The service listens');
  expect(read('sim/data.sql')).not.toContain(KEY);
  await expect(runInit(options)).rejects.toThrow('sim/data.sql exists');
});

it('asks again after an invalid answer until the answer is empty', async () => {
  const { stdout, stderr } = await runInit({}, new FakeTerminal(['typo.sql', 'copy typo.db', '']));
  expect(stderr).toMatch(/cannot find typo\.sql.*\ncannot copy the database/);
  expect(stdout).toContain('Setup is not finished');
});

it.each([
  ['', '--data is empty'],
  ['copy', 'expected a PostgreSQL, MySQL or MongoDB URL'],
  ['copy server.js', 'not a database'],
])('refuses `%s`', async (data, message) => {
  await expect(runInit({ data })).rejects.toThrow(message);
});
