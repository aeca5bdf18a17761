/** Tests what `init` tries and reports, using mocked dry runs. See `init-service.test.ts` for real ones. */
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import { describe, expect, it, vi } from 'vitest';
import { filesIn, workingDirectory, writeProject } from '../../../../testing/test-kit.ts';
import * as dryRuns from '../../src/init/dry-run.ts';
import type { InitOptions } from '../../src/init/init.ts';
import { runInit, type Ended } from '../support/commands.ts';
import { dryRunWith, prismaFiles, reportWith, stopped } from '../support/drafts.ts';
import { read } from '../support/project-folder.ts';

type Seen = Partial<dryRuns.DryRun>;
type Files = Record<string, string | object>;

const SCENARIO = 'sim/service.sim.mjs';
const WRITES: Seen = { ...answering({ 'POST /orders': 201 }), lacksWrites: false };
const LACKS_MODULE: Seen = { ...stopped('Cannot find module'), errorCodes: ['MODULE_NOT_FOUND'] };

function answering(statuses: Record<string, number>, port = 4000): Seen {
  const routes = Object.keys(statuses);
  return { routes, requests: routes, responses: routes.map((route) => ({ route, port, status: statuses[route]! })) };
}

function broken(error: string): Seen {
  return { ...stopped(error), report: undefined };
}

function manifest(packages: string[], scripts: object = {}): Files {
  const dependencies = Object.fromEntries(['barksim', ...packages].map((name) => [name, '*']));
  return { 'package.json': { dependencies, scripts: { start: 'node server.js', ...scripts } } };
}

function recordingOf(...paths: string[]): Files {
  const entries = paths.map((each) => ({ startedDateTime: '2026-01-01', request: { url: `http://localhost${each}` } }));
  return { 'sim/service.har': { log: { entries } } };
}

/** Runs `init` with mocked dry runs. `seen` is their result, or a function that derives it from the scenario source. */
function init(files: Files, seen: Seen | ((scenario: string) => Seen), options: InitOptions = {}): Promise<Ended> {
  writeProject({ ...manifest([]), 'server.js': '', ...files });
  vi.spyOn(dryRuns, 'tryFile').mockImplementation(async (_base, file) =>
    dryRunWith(typeof seen === 'function' ? seen(fs.readFileSync(file, 'utf8')) : seen),
  );
  return runInit({ isYes: true, ...options });
}

describe('the report', () => {
  const violation = reportWith({ verdict: 'violation' });
  const warned = reportWith({
    remarks: [
      { kind: 'warning', title: 'leak', seen: '9 sockets' },
      { kind: 'note', title: 'other' },
    ],
  });
  const gaps = ['POST /gifts', 'POST /carts'].map((subject) => ({
    rule: 'steps/succeed' as const,
    subject,
    text: `${subject} fails.`,
  }));
  const lookup = { rule: 'requests/succeed' as const, subject: 'service to bank', text: 'The bank never replies.' };
  const nodes = { service: { service: { requests: { bank: {} } } } };
  const unreplayed = { unreplayed: true };

  const CASES: Record<string, [Files, Seen | ((scenario: string) => Seen), data?: string]> = {
    'a write succeeds': [{ '.env.example': 'A=1\nJWT_SECRET=' }, { ...WRITES, output: ['ready'], report: warned }],
    'writes need a login': [
      manifest([], { test: 'jest' }),
      answering({ 'GET /': 200, 'GET /docs': 200, 'GET /slow': 0, 'POST /orders': 401 }),
    ],
    'Yarn 1 runs the scripts': [{ 'yarn.lock': '', ...manifest([], { test: 'echo no test specified' }) }, {}],
    'each request fails': [{}, { ...answering({ 'GET /': 500 }), output: ['oops at a.js:1 at b.js:2 at c.js:3'] }],
    'a request crashes the service': [{}, { requests: ['GET /crash'], report: violation, output: ['TypeError'] }],
    'a module is missing': [{ ...manifest([], { generate: 'codegen' }), '.env.example': 'PORT=8080' }, LACKS_MODULE],
    'the scenario cannot run': [{}, broken('no compiler')],
    'the service calls other hosts': [
      manifest(['amqplib']),
      { connections: [443, 5672].map((port) => ({ host: 'bank', port, packages: [] })) },
    ],
    'PostgreSQL has no schema': [{ ...manifest(['pg']), ...recordingOf('/orders'), 'sim/service.sql': '' }, {}, 'none'],
    'the service creates its tables, and demands TLS': [manifest(['pg']), { output: ['does not support SSL'] }, 'none'],
    'MongoDB needs no schema': [manifest(['mongodb']), {}, 'none'],
    'SQLite has no tables': [manifest(['sqlite3']), { output: ['no such table: orders'] }, 'none'],
    'nobody says where the data comes from': [
      { ...manifest(['pg'], { migrate: 'a', lint: 'b' }), 'db/tables.sql': '' },
      {},
    ],
    'the migration fails': [
      { ...manifest(['pg'], { migrate: 'a' }), 'seed.js': 'env.ADMIN_EMAIL, env.DATABASE_URL' },
      (text) => (text.includes('npm run') ? broken('it must use DATABASE_URL\n  | no ADMIN_EMAIL') : {}),
      'npm run migrate',
    ],
    'variables and files are missing': [
      { '.env.sample': 'DISK_KIND=tape', 'server.js': 'check(env, { BANK_URL: url })' },
      { ...stopped('no BANK_URL, bad DISK_KIND, SELECT TABLE_NAME'), unset: ['TITLE'], missingFiles: ['keys/jwt.pem'] },
    ],
    'a column is missing': [{}, { output: ['column "total" of relation "orders" does not exist'] }],
    'half of the recorded routes fail, and a host is unknown': [
      recordingOf('/orders'),
      (text) => ({
        ...WRITES,
        routes: ['POST /api/orders'],
        gaps: text.includes('disable:') ? [] : [gaps[0]!, lookup],
        report: reportWith({ tested: { nodes, steps: { 'POST /orders': {}, 'POST /gifts': unreplayed } } }),
      }),
    ],
    'most recorded routes fail': [
      recordingOf('/orders'),
      {
        gaps,
        report: reportWith({
          tested: { steps: { 'POST /orders': {}, 'POST /gifts': unreplayed, 'POST /carts': unreplayed } },
        }),
      },
    ],
    'a step hits a rate limit': [
      {},
      {
        ...WRITES,
        gaps,
        output: ['limited'],
        report: reportWith({ tested: { steps: { 'POST /gifts': { responses: { any: { 429: 1 } } } } } }),
      },
    ],
    'an edited scenario lacks a variable': [
      { [SCENARIO]: "env: { TITLE: 'a' }", 'server.js': "process.env.TITLE, process.env['CIPHER_KEY']" },
      stopped('TypeError'),
    ],
    'an edited scenario passes': [
      { [SCENARIO]: '// sim/service.har', ...recordingOf('/orders') },
      { ...WRITES, output: ['ready'] },
    ],
    'an edited scenario lacks a table and the recording': [
      { [SCENARIO]: '', ...recordingOf('/orders') },
      { output: ['no such table'] },
    ],
    'there is a second service': [
      { 'jobs/package.json': { scripts: { start: 'node main.js' } }, 'jobs/main.js': '' },
      {},
    ],
    'Prisma is too old': [prismaFiles('4.9.0', 'postgresql'), {}],
    'Prisma lacks its adapter': [prismaFiles('6.19.0', 'mysql'), {}],
  };

  it.each(Object.entries(CASES))('says what to do if %s', async (name, [files, seen, data]) => {
    const { outcome, stdout, stderr } = await init(files, seen, { data });
    const file = `golden/reports/${name.toLowerCase().replaceAll(/\W+/g, '-')}.txt`;
    await expect(`${stderr}${stdout}\nOutcome: ${outcome}\n`).toMatchFileSnapshot(file);
    expect(filesIn('.').includes('.github')).toBe(outcome === 'pass');
  });
});

describe('the workload', () => {
  it.each([
    [{ 'POST /orders': 201, 'GET /admin': 401 }, false],
    [{ 'POST /logout': 200, 'POST /orders': 401 }, true],
    [{ 'GET /orders': 200 }, true],
  ])('for a service that responds with %j needs a recording: %s', async (statuses, needsRecording) => {
    await init({}, answering(statuses));
    expect(read(SCENARIO).includes('recordedRequests')).toBe(needsRecording);
  });

  it.each([
    ['PORT=9000', 9000],
    ['PORT=1', 4000],
  ])('with %s picks port %i when two are open', async (template, port) => {
    await init({ '.env.example': template }, { ...answering({ 'GET /': 200 }), ports: [9000, 4000] });
    expect(read(SCENARIO)).toContain(`ready: ${port},`);
  });

  it.each([
    [200, '/openapi.json'],
    [404, 'docs/swagger.yml'],
  ])('after status %i, takes the OpenAPI document from %s', async (status, source) => {
    await init({ 'docs/swagger.yml': '' }, answering({ 'GET /openapi.json': status }));
    expect(read(SCENARIO)).toContain(`openApi: '${source}',`);
  });
});

describe('the search for a scenario that starts', () => {
  const NUXT = manifest(['nuxt'], { start: 'nuxt start', build: 'codegen && nuxt build' });

  it('shows both the missing module and the output of a build script that fails', async () => {
    const seen = (text: string): Seen => (text.includes('cachedBuild') ? broken('no schema') : LACKS_MODULE);
    const { stdout } = await init(manifest([], { build: 'codegen' }), seen);
    expect(stdout).toMatch(/Cannot find module\s+no schema/);
  });

  it("does not list an edited scenario's variables if its service is healthy", async () => {
    const { stdout } = await init({ [SCENARIO]: '// edited', 'server.js': 'process.env.LOG_LEVEL' }, {});
    expect(stdout).not.toContain('LOG_LEVEL');
  });

  it.each([true, false])('keeps the build script only if it creates a missing module: %s', async (helps) => {
    const seen = (text: string): Seen => (helps && text.includes('cachedBuild') ? {} : LACKS_MODULE);
    await init(manifest([], { build: 'codegen' }), seen);
    expect(read(SCENARIO).includes("command: 'npm run build'")).toBe(helps);
  });

  it.each([
    [{ build: 'bundle' }, "command: 'npm run build'"],
    [{}, "visibleFiles: ['dist']"],
  ])('for a git-ignored program with scripts %j, generates %s', async (scripts, option) => {
    execFileSync('git', ['init', '--quiet', workingDirectory()]);
    const files = { 'package.json': { scripts: { start: 'node dist/all.js', ...scripts } }, '.gitignore': 'dist' };
    await init({ ...files, 'dist/all.js': '' }, () => ({}));
    expect(read(SCENARIO)).toContain(option);
  });

  it('reverts a sample value that stops the service from starting', async () => {
    await init({}, (text) => (text.includes('JWT_SECRET') ? stopped('failed') : { unset: ['JWT_SECRET'] }));
    expect(read(SCENARIO)).not.toContain('JWT_SECRET');
  });

  it.each([
    ['a service', {}, stopped],
    ['a build', manifest(['nuxt'], { start: 'nuxt start' }), broken],
  ])('stops after one attempt if %s is missing a variable', async (_what, files, fail) => {
    let count = 0;
    await init(files, () => fail(`no SETTING_${(count += 1)}`));
    expect(count).toBe(1);
  });

  it("runs the build script if the framework's own command fails", async () => {
    const { stderr } = await init(NUXT, (text) => (text.includes('npm run build') ? {} : broken('failed')));
    expect(stderr).toContain('Starting Nuxt in a simulation.');
    expect(read(SCENARIO)).toContain("command: 'npm run build',");
  });

  it('pins the build variables so that adding more does not trigger a rebuild', async () => {
    await init({ ...NUXT, '.env.example': 'SHOP_NAME=a' }, { unset: ['JWT_SECRET'] });
    expect(read(SCENARIO)).toMatch(/SHOP_NAME[^}]*};\nconst env = {\n +\.\.\.buildEnv,\n +JWT_SECRET.*\n};/);
  });

  it('tries only the workload after a recording, unless a source file changed', async () => {
    const files = manifest(['pg'], { migrate: 'a' });
    const seen = vi.fn<() => Seen>(() => ({
      unset: ['JWT_SECRET'],
      connections: [{ host: 'pg', port: 5432, packages: [] }],
    }));
    await init(files, seen, { data: 'npm run migrate' });
    seen.mockClear();
    await init({ ...files, ...recordingOf('/orders') }, seen);
    expect(seen).toHaveBeenCalledTimes(1);
    const recalled = read(SCENARIO);
    seen.mockClear();
    await init({ ...files, 'server.js': '// changed' }, seen);
    expect(seen).toHaveBeenCalledTimes(4);
    expect(read(SCENARIO)).toBe(recalled);
  });

  it.each([
    ["didn't find a database", {}],
    ['only applies when `init` generates a service scenario', { [SCENARIO]: '' }],
    ["--data 'a.sql into app.db'", manifest(['sqlite3'])],
  ])('refuses data that it cannot use: %s', async (message, files) => {
    await expect(init({ ...files, 'a.sql': '' }, {}, { data: 'a.sql' })).rejects.toThrow(message);
  });

  it('runs a migration only after the user approves it, and remembers the approval', async () => {
    const files = manifest(['pg'], { migrate: 'a' });
    const data = 'npm run migrate';
    expect((await init(files, {}, { data, isYes: false })).stdout).toContain('did not run `npm run migrate`, because');
    for (const options of [{ data }, { isYes: false }])
      expect((await init(files, {}, options)).stdout).toContain('The tables come from');
  });

  it.each<[string, string[], Seen, string]>([
    ['a SQLite file inside the project', ['sqlite3'], {}, "sql: { 'app.db': ['migrations'] }"],
    ['SQLite if PostgreSQL is idle', ['sqlite3', 'pg'], {}, "sql: { 'app.db': ['migrations'] }"],
    [
      'PostgreSQL if it is in use',
      ['sqlite3', 'pg'],
      { connections: [{ host: 'db', port: 5432, packages: [] }] },
      "sql: ['migrations'] }",
    ],
  ])('loads SQL files into %s', async (_claim, packages, seen, option) => {
    await init({ ...manifest(packages), '.env.example': 'FILE=/data/app.db', 'migrations/1.sql': '' }, seen, {
      data: 'migrations',
    });
    expect(/sql: .*}/.exec(read(SCENARIO))?.[0]).toBe(option);
  });

  it("loads Prisma's migrations and then runs its seed script", async () => {
    const files = {
      ...manifest([], { seed: 'a' }),
      ...prismaFiles('7.1.0', 'sqlite'),
      'prisma/migrations/1/migration.sql': '',
    };
    expect((await init(files, {}, { data: 'prisma/migrations && npm run seed' })).stdout).toContain(
      'from prisma/migrations, and their rows from `npm run seed`.',
    );
    await expect(read(SCENARIO)).toMatchFileSnapshot('golden/prisma.txt');
  });
});
