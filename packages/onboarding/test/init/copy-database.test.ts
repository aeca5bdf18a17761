/** `barksim init --data 'copy …'`. */
import { execFileSync, spawnSync } from 'node:child_process';
import { beforeEach, expect, it } from 'vitest';
import { filesIn, skipForMissing, SLOW, writeProject } from '../../../../test-kit.ts';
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

it('shows the copy, and saves nothing unless the user agrees', async () => {
  const { stdout } = await expectNoChange(() => runInit({}, new FakeTerminal(['copy dev.db', false])));
  expect(stdout).toContain("users  1  ('ann',");
  expect(stdout).not.toContain(KEY);
  expect(filesIn('.')).not.toContain('sim');
});

it('starts the service from a copy without private values, and never replaces that', SLOW, async () => {
  const options = { data: 'copy dev.db', isYes: true };
  expect((await runInit(options)).stdout).toContain('come from sim/data.sql. The service listens');
  expect(read('sim/data.sql')).not.toContain(KEY);
  await expect(runInit(options)).rejects.toThrow('sim/data.sql exists');
});

it.each([
  ['copy', 'expected a PostgreSQL, MySQL or MongoDB URL'],
  ['copy server.js', 'not a database'],
])('refuses `%s`', async (data, message) => {
  await expect(runInit({ data })).rejects.toThrow(message);
});
