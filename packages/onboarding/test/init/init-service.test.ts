/** Tests `barksim init` in projects that have a service. */
import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { filesIn, linkPackages, SLOW, workingDirectory, writeProject } from '../../../../testing/test-kit.ts';
// oxlint-disable-next-line eslint/no-restricted-imports -- both packages share this logic for skipping tests
import { needMongo, needMysql, needPostgres } from '../../../servers/test/installed-servers.ts';
import type { Outcome } from '../../src/terminal.ts';
import { runInit, runScenario } from '../support/commands.ts';
import { read } from '../support/project-folder.ts';

const SCENARIO = 'sim/service.sim.mjs';
const LISTEN = "require('node:http').createServer((_, response) => response.end()).listen(4000, 'localhost');";

function writeService(code: string, packages: string[] = [], scripts: object = {}): void {
  const dependencies = Object.fromEntries(packages.map((name) => [name, '*']));
  writeProject({
    'package.json': { dependencies, scripts: { start: 'node server.js', ...scripts } },
    'server.js': code,
  });
  linkPackages(packages);
}

/** Runs `init`, checks its outcome, and returns its output as a single line. */
async function init(expected: Outcome, data?: string): Promise<string> {
  const { outcome, stdout } = await runInit({ isYes: true, data });
  expect({ outcome, stdout }).toEqual({ outcome: expected, stdout });
  return stdout.replaceAll(/\s+/g, ' ');
}

it('shows the error and writes only the scenario if the service fails to start', SLOW, async () => {
  writeService("console.error('no license'); try { process.exit(1); } catch (error) { console.error(error); }");
  const output = await init('inconclusive');
  expect(output).toContain('no license');
  expect(output).not.toContain('ProcessEnded');
  expect(read(SCENARIO)).toContain('// TODO: The service never started listening');
  expect([...filesIn('.'), ...filesIn('sim')]).toEqual(['package.json', 'server.js', 'sim', 'service.sim.mjs']);
});

it.each([
  "require('./generated.cjs');",
  "import './generated.cjs';",
  "import('./generated.cjs').catch(console.error);",
])('runs the build script if a module is missing in %s', SLOW, async (code) => {
  writeService(code, [], { build: 'cp template.cjs generated.cjs' });
  writeProject({ 'template.cjs': LISTEN });
  expect(await init('inconclusive')).toContain('listens on port 4000');
  expect(read(SCENARIO)).toContain('npm run build');
});

it('does not write the example into a project that has code but no service', async () => {
  writeProject({ 'package.json': {}, 'lib/sum.js': '' });
  expect(await init('inconclusive')).toContain('init --example');
  expect(filesIn('.')).not.toContain('sim');
});

it('supplies the variables and hosts that a service needs without using its secrets', SLOW, async () => {
  writeService(`process.env.JWT_SECRET.trim();
    fetch('https://api.bank.example/rates').then(() => { ${LISTEN} });`);
  writeProject({ '.env': 'JWT_SECRET=real-secret' });
  expect(await init('inconclusive')).toContain('listens on port 4000');
  expect(read(SCENARIO)).not.toContain('real-secret');
  expect(filesIn('sim/stubs')).toEqual(['api.bank.example.mjs']);
});

it('does not pass an edited scenario that does not start, even if another scenario exists', SLOW, async () => {
  writeService("throw new Error('no license');");
  await init('inconclusive');
  const text = read(SCENARIO).replace(/.*\n/, '');
  writeProject({ [SCENARIO]: text, 'sim/other.sim.mjs': text.replace("name: 'service'", "name: 'other'") });
  expect(await init('inconclusive')).toContain('does not start');
  expect(read(SCENARIO)).toBe(text);
});

it('passes a read-only workload once the scenario declares it read-only', SLOW, async () => {
  writeService(LISTEN);
  await init('inconclusive');
  const reading = read(SCENARIO).replace(/\.\.\.recordedRequests[^]*?}\),/, '');
  writeProject({ [SCENARIO]: reading });
  expect(await init('inconclusive')).toContain('Setup is not finished');
  writeProject({ [SCENARIO]: reading.replace('workload:', "rules: { disable: ['writes/succeed'] }, workload:") });
  await init('pass');
});

it('lists missing variables and files, and starts the service once they are added', SLOW, async () => {
  writeService(`try { require('node:fs').readFileSync(__dirname + '/rates.csv'); } catch {}
    if (!{ ...process.env }.BANK_URL) throw new Error('BANK_URL is required');
    ${LISTEN}`);
  const output = await init('inconclusive');
  expect(output).toContain('Set them in .env.example, for example: BANK_URL=http://localhost:3000');
  expect(output).toContain("didn't find rates.csv");
  writeProject({ '.env.example': 'BANK_URL=http://localhost:3000' });
  expect(await init('inconclusive')).toContain('listens on port 4000');
});

it('starts a service with the .env that git tracks', SLOW, async () => {
  writeService("process.loadEnvFile(); require('node:http').createServer().listen(process.env.PORT);");
  writeProject({ '.env': 'PORT=5005' });
  execFileSync('git', ['init', '--quiet'], { cwd: workingDirectory() });
  execFileSync('git', ['add', '--force', '.env'], { cwd: workingDirectory() });
  expect(await init('inconclusive')).toContain('listens on port 5005');
});

it('migrates SQLite only in a copy, even if a PostgreSQL client is installed', SLOW, async (context) => {
  needPostgres(context);
  writeProject({
    'package.json': {
      dependencies: { pg: '*', sqlite3: '*' },
      scripts: { start: 'node server.js', migrate: 'node migrate.js' },
    },
    'server.js': `if (!require('node:fs').existsSync('data.db')) throw new Error('no such table'); ${LISTEN}`,
    'migrate.js': "require('node:fs').writeFileSync('data.db', '');",
  });
  expect(await init('inconclusive', 'npm run migrate')).toContain('listens on port 4000');
  expect(filesIn('.')).not.toContain('data.db');
});

it('migrates a service that uses SQLite without a dependency', SLOW, async () => {
  const code = `if (!require('node:fs').existsSync('data.db')) throw new Error('no such table'); ${LISTEN}`;
  writeService(`const open = () => require('node:sqlite'); ${code}`, [], {
    migrate: 'node --env-file=.env.dev migrate.js',
  });
  writeProject({ 'migrate.js': "require('node:fs').writeFileSync('data.db', '');" });
  expect(await init('inconclusive', 'npm run migrate')).toContain('The tables come from `npm run migrate`');
});

it('moves a SQLite file from a container volume into the project', SLOW, async () => {
  writeService(
    `const open = () => require('node:sqlite'); require('node:fs').statSync(process.env.DB_FILE); ${LISTEN}`,
  );
  writeProject({ '.env.example': 'DB_FILE=/data/app.db', 'migrations/1.sql': 'create table notes (id)' });
  expect(await init('inconclusive', 'migrations')).toContain('listens on port 4000');
  expect(read(SCENARIO)).toContain("DB_FILE: './app.db', // in place of '/data/app.db'");
});

it('reports an unsupported server', SLOW, async () => {
  writeService("require('node:net').connect(5672).on('error', () => {});");
  expect(await init('inconclusive')).toContain('needs RabbitMQ, which barksim cannot run');
});

it('finds the service in a workspace and the source of an unbuilt sibling package', SLOW, async () => {
  writeProject({
    'package.json': { workspaces: ['apps/*', 'packages/*'], scripts: { start: 'npm start -w apps/api' } },
    'apps/api/package.json': { dependencies: { shared: '*' }, scripts: { start: 'node server.js' } },
    'apps/api/server.js': `require('shared'); ${LISTEN}`,
    'packages/shared/package.json': { name: 'shared', main: 'dist/index.js' },
    'packages/shared/src/index.ts': 'export const answer: number = 42;',
  });
  expect(await init('inconclusive')).toContain('listens on port 4000');
  expect(read(SCENARIO)).toContain("nodeProcess('./apps/api/server.js'");
});

it('discovers routes from the running service and adds a workflow once a write succeeds', SLOW, async () => {
  writeService(
    `const express = require('express');
    const router = express.Router();
    for (const method of ['get', 'post']) router[method]('/counts', (_, response) => response.json({}));
    const app = express().use('/api', router);
    // Mimic packages that wrap handlers to catch their errors.
    (app._router ?? app.router).stack.at(-1).handle = Object.assign((...args) => router(...args), router);
    app.listen(4000, 'localhost');`,
    ['express'],
  );
  expect(await init('pass')).toContain('POST /api/counts, GET /api/counts');
  expect(filesIn('sim')).toEqual(['service.sim.mjs']);
  expect(read('.github/workflows/barksim.yml')).toContain('scenario: ["service"]');
});

it('does not mistake a login redirect for a write', SLOW, async () => {
  writeService("require('express')().post('/orders', (_, response) => response.redirect('/login')).listen(4000);", [
    'express',
  ]);
  expect(await init('inconclusive')).not.toContain('The workload sends POST');
});

it('does not pass until a recording has a write, and keeps edits', SLOW, async () => {
  writeService(
    `require('express')()
      .post('/orders', (request, response) => response.status(request.get('x-user') ? 201 : 401).end())
      .listen(4000);`,
    ['express'],
  );
  expect(await init('inconclusive')).toContain('barksim record -- npm run start');
  expect(await runScenario('0')).toMatchObject({
    verdict: 'inconclusive',
    text: expect.stringContaining('The recording sim/service.har does not exist'),
  });
  const first = read(SCENARIO);
  const request = { method: 'POST', url: 'http://localhost:4000/orders', headers: [{ name: 'x-user', value: 'ann' }] };
  const entries = [
    { startedDateTime: '2026-01-01T00:00:00Z', request, response: { status: 201, headers: [], content: {} } },
  ];
  writeProject({ 'sim/service.har': { log: { entries } }, [SCENARIO]: `${first}// mine` });
  expect(await init('pass')).toContain('You have edited');
  expect(read(SCENARIO)).toBe(`${first}// mine`);
  writeProject({ [SCENARIO]: first });
  await init('pass');
  expect(read(SCENARIO)).toContain("startDate: '2026-01-01T00:00:00Z'");
});

it.for([
  [
    'a template',
    '{ host: process.env.DB_HOST, user: process.env.DB_USER }',
    'DB_HOST=pg\nDB_USER=shop\nADMIN_EMAIL=ann',
  ],
  ['the code', "{ port: 6543, user: 'shop', database: 'orders' }", 'ADMIN_EMAIL=ann'],
  ['no file', '{ connectionString: process.env.DATABASE_URL }', 'ADMIN_EMAIL=ann'],
] as const)('migrates a database whose address is in %s', SLOW, async ([, options, template], context) => {
  needPostgres(context);
  const pool = `const pool = new (require('pg').Pool)(${options});`;
  writeService(`${pool} pool.query('table notes').then(() => { ${LISTEN} });`, ['pg'], { migrate: 'node migrate.js' });
  writeProject({
    '.env.example': template,
    'migrate.js': `process.env.ADMIN_EMAIL.trim(); ${pool} pool.query('create table notes ()').then(() => pool.end());`,
  });
  expect(await init('inconclusive', 'npm run migrate')).toContain(
    'The tables come from `npm run migrate`. The service listens on port 4000',
  );
});

it('migrates the MySQL database that the service logs in to, even if it depends on pg', SLOW, async (context) => {
  needPostgres(context);
  needMysql(context);
  const pool = "const pool = require('mysql2/promise').createPool('mysql://shop:secret@sql:3307/orders');";
  writeService(`${pool} pool.query('select * from notes').then(() => { ${LISTEN} });`, ['pg', 'mysql2'], {
    migrate: 'node migrate.js',
  });
  writeProject({ 'migrate.js': `${pool} pool.query('create table notes (id int)').then(() => pool.end());` });
  expect(await init('inconclusive', 'npm run migrate')).toContain(
    'The tables come from `npm run migrate`. The service listens on port 4000',
  );
  expect(read(SCENARIO)).not.toMatch(/postgresServer|secret/);
});

it('tests a service on MongoDB without a schema, and installs the server in its workflow', SLOW, async (context) => {
  needMongo(context);
  writeService(
    `const notes = new (require('mongodb').MongoClient)(process.env.DB_URI).db('shop').collection('notes');
    require('express')().post('/notes', async (_, response) => response.json(await notes.insertOne({}))).listen(4000);`,
    ['mongodb', 'express'],
  );
  await init('pass', 'none');
  expect(read(SCENARIO).match(/\S+ mongoServer\(.*/g)).toEqual(["mongo: mongoServer({ database: 'shop' }),"]);
  expect(read('.github/workflows/barksim.yml')).toContain('-p ~/.barksim/mongodb mongodb');
});

it('tells the service the port of its mail server', SLOW, async () => {
  writeProject({
    'package.json': { dependencies: { nodemailer: '*' } },
    'server.js': `console.log(process.env.SMTP_PORT ?? 587); ${LISTEN}`,
  });
  expect(await init('inconclusive')).toContain('listens on port 4000');
  expect(read(SCENARIO)).toContain("SMTP_PORT: '1025'");
});

it('makes up secrets that a service reads from a replaced process.env, or only after a login', SLOW, async () => {
  writeService(`process.env = { ...process.env, COOKIE_SECRET: 'own' };
    const { SESSION_SECRET } = process.env;
    const logIn = () => [process.env.JWT_SECRET, process.env.COOKIE_SECRET];
    ${LISTEN}`);
  expect(await init('inconclusive')).toMatch(/made up values for (?:(?:JWT|SESSION)_SECRET[,.] ){2}The/);
});

it('shows a migration error and does not ask for a recording', SLOW, async (context) => {
  needPostgres(context);
  writeService(LISTEN, ['pg'], { migrate: 'echo first; exit 1' });
  const { outcome, stdout } = await runInit({ isYes: true, data: 'npm run migrate' });
  expect(outcome).toBe('usage');
  expect(stdout).toMatch(/\| first[^]*Setup is not finished: the scenario cannot run/);
});

it('waives a recorded route that never succeeds, unless most of them fail', SLOW, async () => {
  writeService("require('express')().post('/orders', (_, response) => response.end()).listen(4000);", ['express']);
  const entries = ['orders', 'gifts', 'carts'].map((name) => ({
    request: { method: 'POST', url: `http://localhost:4000/${name}`, headers: [] },
    response: { status: 200, headers: [], content: {} },
  }));
  writeProject({ 'sim/service.har': { log: { entries } } });
  expect((await init('inconclusive')).split('To do').slice(1)).toEqual([
    expect.stringMatching(/POST \/gifts never.*In total, 2 routes fail/),
  ]);
  expect(read(SCENARIO)).not.toContain('steps/succeed');
  writeProject({ 'sim/service.har': { log: { entries: entries.slice(0, 2) } } });
  expect(await init('pass')).toContain('POST /gifts never succeeds');
  expect(read(SCENARIO)).toMatch(/Request 2 gets status 404[^]*'steps\/succeed:POST \/gifts'/);
});

it('keeps template values even if the service rejects them', SLOW, async () => {
  writeService(`if (process.env.JWT_SECRET.length < 32) throw new Error('JWT_SECRET is too short'); ${LISTEN}`, ['pg']);
  writeProject({ '.env.example': 'DB_CLIENT=better-sqlite3\nJWT_SECRET=short' });
  expect(await init('inconclusive', 'none')).toContain('JWT_SECRET is too short');
  expect(read(SCENARIO)).toContain("DB_CLIENT: 'better-sqlite3',\n  JWT_SECRET: 'short',\n");
  expect(read(SCENARIO)).not.toContain('postgresServer');
});

it('adds the prefix that the tests leave out, and waives a lookup that the service tolerates', SLOW, async () => {
  writeService(
    `require('express')().post('/api/v1/notes/:id', (_, response) =>
      require('node:dns').lookup('example.com', () => response.end())).listen(4000);`,
    ['express'],
  );
  const request = { method: 'POST', url: 'http://localhost:4000/notes/7', headers: [] };
  writeProject({ 'sim/service.har': { log: { entries: [{ request, response: { status: 200, headers: [] } }] } } });
  expect(await init('pass')).toContain('the recorded requests under /api/v1');
  expect(read(SCENARIO)).toContain("'requests/succeed:service to example.com'");
});

it('lets a service with an empty user send mail', SLOW, async () => {
  writeService(`const { MAIL_USER: user, MAIL_PASSWORD: pass } = process.env;
    require('nodemailer').createTransport({ port: 1025, ignoreTLS: true, auth: { user, pass } })
      .sendMail({ from: 'a@example.com', to: 'b@example.com' }).then(() => { ${LISTEN} });`);
  writeProject({ '.env.example': 'MAIL_USER=\nMAIL_PASSWORD=' });
  linkPackages(['nodemailer']);
  expect(await init('inconclusive')).toContain('listens on port 4000');
  expect(read(SCENARIO)).toContain('login: false');
});

it('writes nothing for a framework until the build is approved', async () => {
  writeProject({ 'package.json': { dependencies: { nuxt: '*' }, scripts: { dev: 'nuxt dev' } }, 'app.vue': '' });
  expect(await runInit()).toMatchObject({
    outcome: 'inconclusive',
    stdout: expect.stringContaining('did not run `nuxt build`'),
  });
  expect(filesIn('.')).not.toContain('sim');
});
