/** Checks that `init`, `record` and migrations never change the user's files, whatever the user's scripts do. */
import fs from 'node:fs';
import { beforeEach, expect, it } from 'vitest';
import { workingDirectory, writeProject } from '../../../testing/test-kit.ts';
// oxlint-disable-next-line no-restricted-imports -- test support files have no package entry point
import { needPostgres } from '../../servers/test/installed-servers.ts';
import type { InitOptions } from '../src/init/init.ts';
import { runInit, runRecord, runScenario, type Ended } from './support/commands.ts';
import { FakeTerminal } from './support/fake-terminal.ts';
import {
  createHostileProject,
  expectNoChange,
  IN_API,
  missCache,
  SCENARIO,
  writeScenario,
  writeScripts,
} from './support/hostile-project.ts';
import { at, read } from './support/project-folder.ts';

const data = 'npm run migrate && npm run seed';

beforeEach((context) => {
  needPostgres(context);
  createHostileProject();
});

function init(options?: InitOptions, terminal?: FakeTerminal): Promise<Ended> {
  return expectNoChange(() => runInit({ ...IN_API, ...options }, terminal));
}

function record(command: readonly string[]): Promise<Ended> {
  return expectNoChange(() => runRecord(command, IN_API));
}

it('without a terminal, shows the scripts but neither runs them nor writes a scenario', async () => {
  const { stdout, stderr } = await init({ data });
  expect(stderr).toContain('premigrate: sh damage.sh\n  migrate: node --env-file=.env migrate.js || rm -rf uploads');
  expect(stderr).toContain('seed: rm -rf uploads && node migrate.js');
  expect(stdout).toMatch(/did not run `npm run migrate && npm run seed`.*--yes/);
  expect(fs.existsSync(at(SCENARIO))).toBe(false);
});

it('runs only what the user allows, and asks again only about a script that has changed', async () => {
  writeScripts({ migrate: 'node migrate.js', seed: 'rm -rf uploads' });
  await init({}, new FakeTerminal(['npm run migrate', true]));
  expect(read(SCENARIO)).toContain("command: 'npm run migrate',");
  expect((await init()).stdout).not.toContain('did not run');
  writeScripts({ migrate: 'node migrate.js; true' });
  expect((await init()).stdout).toContain('did not run `npm run migrate`, because');
});

it('runs entire scripts without changing any files, both in `init` and on a later cache miss', async () => {
  missCache();
  const { stdout } = await init({ isYes: true, data });
  expect(stdout).toContain('The tables come from `npm run migrate && npm run seed`');
  // The service now starts only if the migration runs again.
  for (const file of ['repo/api/migrate.js', 'repo/api/server.js'])
    writeProject({ [file]: read(file).replace('notes', 'orders') });
  const { violations, processes } = await expectNoChange(() => runScenario('no-faults', IN_API));
  expect(violations).toEqual([]);
  expect(processes['service']!.ports).toEqual([expect.stringContaining('4000')]);
});

it('stops `psql` commands in a SQL file from changing any files', async () => {
  writeScripts({});
  writeProject({ 'repo/api/migrations/1.sql': `create table notes ();\n\\! sh damage.sh\n-- ${workingDirectory()}` });
  expect((await init({ data: 'migrations' })).stdout).toContain('The tables come from migrations.');
});

it('never runs just part of a SQLite migration script', async () => {
  writeProject({
    'repo/api/package.json': {
      dependencies: { sqlite3: '*' },
      scripts: { start: 'node server.js', migrate: 'node migrate.js || node server.js' },
    },
    'repo/api/server.js': "throw new Error('no such table');",
  });
  await init({ isYes: true, data: 'npm run migrate' });
  expect(read(SCENARIO)).not.toContain('node migrate.js');
});

it('makes the first recording in a copy that includes the databases, even symlinked ones', async () => {
  writeScenario("workload: recordedRequests('sim/service.har', { baseUrl: 'http://service:4000' })");
  writeProject({
    'repo/api/test.js': `const http = require('node:http');
    const server = http.createServer((_, response) => response.end()).listen(0, () =>
      fetch('http://localhost:' + server.address().port).then(() => process.exit()));`,
  });
  const script = `for file in dev.db data/app.db absolute/app.db ../sibling/notes; do echo ' and more' >> $file; done
    chmod +x test.js && cat dev.db data/app.db ../sibling/notes; node --env-file=.env test.js; sh damage.sh`;
  const { stdout, outcome } = await record(['sh', '-c', script]);
  expect(stdout).toMatch(/ rows and more\n.*linked rows and more\n and more\nmine and more\ndamage is done/);
  expect([outcome, fs.readdirSync(at('repo/api/sim'))]).toEqual(['pass', ['service.har', 'service.sim.mjs']]);
});

it('tolerates a missing file of recorded rows, but not any other missing SQL file', async () => {
  const recordWith = (sql: string): Promise<Ended> => {
    writeProject({
      [SCENARIO]: `import { defineScenario, nodeProcess } from 'barksim';
        import { postgresServer } from 'barksim/servers';
        const nodes = { db: postgresServer({ sql: '${sql}' }), service: nodeProcess('server.js') };
        export default defineScenario({ name: 'service', nodes });`,
    });
    return record(['echo', 'it runs']);
  };
  expect((await recordWith('sim/service.sql')).stdout).toContain('it runs');
  await expect(recordWith('db/service.sql')).rejects.toThrow('unknown SQL file db/service.sql');
});

it('copies the write-ahead log of a symlinked database when recording', async () => {
  writeScenario();
  writeProject({ 'elsewhere/app.db': '', 'elsewhere/app.db-wal': 'log', 'elsewhere/app.db-shm': 'index' });
  fs.symlinkSync('../../elsewhere/app.db', at('repo/api/linked.db'));
  const script = 'for end in wal shm; do file=$(realpath linked.db)-$end; echo " grows" >> "$file"; cat "$file"; done';
  expect((await record(['sh', '-c', script])).stdout).toContain('log grows\nindex grows');
});
