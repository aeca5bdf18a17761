/** `barksim init` in a temporary directory, with the built package in `node_modules`. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { skipUnlessLongRun } from '../../../test-kit.ts';
// oxlint-disable-next-line eslint/no-restricted-imports -- the tests of both packages skip in the same way
import { needPostgres, needRedis } from '../../servers/test/installed-servers.ts';
import { findServers } from '../src/init/find-servers.ts';
import { firstTestOf } from '../src/init/first-test.ts';
import { findStartCommand } from '../src/init/start-command.ts';
import type { UserProject } from '../src/init/user-project.ts';
import { installPackages } from './support/install-packages.ts';
import { barksim, filesIn, inShell, parsed, workingDirectory } from './support/spawn-barksim.ts';

const at = (file: string): string => path.join(workingDirectory(), file);
const read = (file: string): string => fs.readFileSync(at(file), 'utf8');
const COUNTER = fs.readFileSync(new URL('../templates/counter.sim.ts', import.meta.url), 'utf8');

describe('init', () => {
  it('writes a test that passes, and a scenario with a bug that a campaign finds', async (context) => {
    skipUnlessLongRun(context);
    fs.writeFileSync(at('package.json'), '{"devDependencies":{"barksim":"*","vitest":"*"}}');
    installPackages();
    const stdout = expect.stringContaining('npx vitest run sim/counter.test.ts');
    expect(await barksim(['init'])).toMatchObject({ status: 0, stdout, stderr: '' });
    const test = spawnSync(process.execPath, ['node_modules/vitest/vitest.mjs', 'run', 'sim'], {
      cwd: workingDirectory(),
      encoding: 'utf8',
    });
    expect(test.stdout).toMatch(/Tests .*1 passed/);
    const fuzz = await barksim(['fuzz', 'counter', '--bug', 'answers-before-saving', '--bail', '--json']);
    expect(parsed(fuzz).failures).toMatchObject([{ property: 'linearizable' }]);
  });

  it('uses the package manager and the test runner of the project', async () => {
    fs.writeFileSync(at('package.json'), '{"packageManager":"pnpm@10.0.0","scripts":{"test":"node --test"}}');
    fs.mkdirSync(at('bin'));
    fs.writeFileSync(at('bin/pnpm'), '#!/bin/sh\necho "$@" > installed\n', { mode: 0o755 });
    const { stdout } = await barksim(['init'], {
      env: { PATH: `${at('bin')}${path.delimiter}${process.env['PATH']}` },
    });
    expect(stdout).toMatch(/Add it with `pnpm add .*-D path\/to\/barksim\.tgz`/);
    expect(filesIn('.')).not.toContain('installed');
    expect(read('sim/counter.test.js')).toContain("require('node:test')");
    expect(read('.github/workflows/barksim.yml')).toMatch(
      /npm install --global pnpm@10\.0\.0 && pnpm i --frozen-lockfile\n.* pnpm exec barksim fuzz .* pnpm exec barksim fuzz /s,
    );
    expect(stdout).toMatch(/ node --test sim\/counter\.test\.js .*\n +pnpm exec barksim fuzz counter --bug /);
  });

  it('writes JavaScript into a JavaScript project, with the same runs as in TypeScript', async () => {
    const fingerprint = async (): Promise<string> => {
      await barksim(['init']);
      return parsed(await barksim(['run', 'counter', '--seed', '1', '--strict', '--json'])).fingerprint;
    };
    fs.writeFileSync(at('package.json'), '{"devDependencies":{"barksim":"*"},"scripts":{"test":"node --test"}}');
    const inTypeScript = await fingerprint();
    expect(filesIn('sim')).toEqual(['counter.sim.ts', 'counter.test.js']);
    fs.rmSync(at('sim'), { recursive: true });
    fs.writeFileSync(at('index.js'), '');
    expect(await fingerprint()).toBe(inTypeScript);
    expect(filesIn('sim')).toEqual(['counter.sim.mjs', 'counter.test.js']);
  });

  it('prints a command that works if the test runner would not find the test', async () => {
    fs.writeFileSync(at('package.json'), '{"devDependencies":{"barksim":"*","vitest":"*"}}');
    fs.writeFileSync(at('vitest.config.mjs'), "export default { test: { include: ['src/*.spec.ts'] } };");
    installPackages();
    const { stdout } = await barksim(['init']);
    expect(stdout).toContain('does not match sim/counter.test.mjs');
    expect(stdout).toMatch(/Next:\n +npx barksim fuzz counter --seeds 200 /);
  });

  it('says that the workflow cannot install a tarball from outside of the repository', async () => {
    const manifest = { devDependencies: { barksim: 'file:../barksim.tgz' }, scripts: { test: 'node --test' } };
    fs.writeFileSync(at('package.json'), JSON.stringify(manifest));
    expect((await barksim(['init'])).stdout).toContain('The workflow cannot install ../barksim.tgz.');
  });

  it('does not change existing files', async () => {
    fs.writeFileSync(at('package.json'), '{"devDependencies":{"barksim":"*"},"scripts":{"test":"node --test"}}');
    fs.mkdirSync(at('sim'));
    fs.writeFileSync(at('sim/counter.test.js'), 'mine');
    const { stdout } = await barksim(['init']);
    expect(stdout).toMatch(/counter\.sim\.\w+ +written\n +sim\/counter\.test\.js +exists, not changed\n/);
    expect(read('sim/counter.test.js')).toBe('mine');
  });

  it('writes only a workflow in a project that has scenarios, and it is for those', async () => {
    fs.writeFileSync(at('package.json'), '{"devDependencies":{"barksim":"*"}}');
    fs.mkdirSync(at('sim'));
    for (const name of ['raft', 'store'])
      fs.writeFileSync(at(`sim/${name}.sim.ts`), COUNTER.replace("name: 'counter'", `name: 'my/${name}'`));
    expect(await barksim(['init'])).toMatchObject({ status: 0, stdout: expect.stringContaining('my/store') });
    expect(filesIn('sim')).toEqual(['raft.sim.ts', 'store.sim.ts']);
    expect(read('.github/workflows/barksim.yml')).toContain('scenario: ["my/raft", "my/store"]');
    expect(read('.github/workflows/barksim.yml')).not.toContain('counter');
  });

  it('gives a pull request fixed seeds and the saved failures, and a night new seeds', async (context) => {
    skipUnlessLongRun(context);
    fs.writeFileSync(at('package.json'), '{"devDependencies":{"barksim":"*"},"scripts":{"test":"node --test"}}');
    await barksim(['init']);
    // Saves a failure of a bug, and then fixes the bug.
    const broken = "export default { ...correct, build: (plan) => correct.build(plan, 'answers-before-saving') };";
    fs.writeFileSync(at('sim/counter.sim.ts'), COUNTER.replace('export default', 'const correct =') + broken);
    await barksim(['fuzz', 'counter', '--bail', '--workers', '1']);
    fs.writeFileSync(at('sim/counter.sim.ts'), COUNTER);
    const workflow = read('.github/workflows/barksim.yml');
    const [pullRequest, night] = ['==', '!='].map(
      (test) =>
        new RegExp(`event_name ${test} 'pull_request'\\n +run: npx barksim (.*) --reporter github`).exec(workflow)![1]!,
    ) as [string, string];
    const run = (line: string, number: number): any =>
      JSON.parse(inShell(`SCENARIO=counter GITHUB_RUN_NUMBER=${number}; $BARKSIM ${line} --workers 1 --json`).stdout);
    const first = run(pullRequest, 1);
    expect(first).toMatchObject({ seedsRun: 100, fingerprint: run(pullRequest, 2).fingerprint });
    expect(first.recorded).not.toEqual([]);
    const [failure] = run(`${night} --bug answers-before-saving --bail --no-shrink`, 7).failures;
    expect(failure).toMatchObject({
      seed: expect.stringMatching(/^7\d{6}$/),
      file: expect.stringMatching(/^barksim-failures/),
    });
    expect(workflow).toMatch(/path: \|\n +barksim-failures\n +sim\/failures\n$/);
  });

  it('writes only a dev container file with --devcontainer, and never replaces one', async () => {
    const file = '.devcontainer/devcontainer.json';
    fs.writeFileSync(at('package.json'), '{"packageManager":"pnpm@10.0.0"}');
    expect(await barksim(['init', '--devcontainer'])).toMatchObject({ status: 0 });
    expect(filesIn('.')).toEqual(['.devcontainer', 'package.json']);
    expect(JSON.parse(read(file).replaceAll(/^ *\/\/.*/gm, ''))).toMatchObject({
      onCreateCommand: expect.stringContaining('postgresql redis-server gcc'),
      postCreateCommand: expect.stringMatching(/pnpm i$/),
    });
    fs.writeFileSync(at(file), 'mine');
    expect((await barksim(['init', '--devcontainer'])).stdout).toContain('exists, not changed');
    expect(read(file)).toBe('mine');
  });
});

const SERVICE = `
require('node:http').createServer(({ method, url }, response) => {
  if (method === 'POST' && url === '/items') response.writeHead(201).end();
  else if (url === '/secret') response.writeHead(401).end();
  else response.writeHead(url === '/items' ? 200 : 404).end();
}).listen(process.env.PORT, HOST);`;

describe('init in a project with a service', () => {
  function writeProject(host: string): void {
    const scripts = { start: 'node server.js', test: 'node --test' };
    fs.writeFileSync(at('package.json'), JSON.stringify({ devDependencies: { barksim: '*' }, scripts }));
    fs.writeFileSync(at('server.js'), SERVICE.replace('HOST', host));
    installPackages();
  }

  it('writes a workload of the routes that work, which passes', async (context) => {
    skipUnlessLongRun(context);
    writeProject('undefined');
    expect((await barksim(['init'])).stdout).toContain('port 3000. The workload calls POST /items, GET /items.');
    expect(filesIn('sim')).toEqual(['service.sim.mjs', 'service.test.js']);
    expect(read('sim/service.sim.mjs')).toContain('status 401 without the right data: GET /secret');
    expect(read('.github/workflows/barksim.yml')).toContain('scenario: ["service"]');
    expect(await barksim(['fuzz', 'service', '--seeds', '10', '--workers', '1'])).toMatchObject({ status: 0 });
  });

  it('says why it writes the example, if other hosts cannot reach the service', async () => {
    writeProject("'localhost'");
    expect((await barksim(['init'])).stdout).toMatch(/it listens on\s+localhost:3000/);
    expect(filesIn('sim')).toContain('counter.sim.mjs');
  });

  it.each([
    ['tsc && PORT=80 node dist/api.js --quiet', { file: './src/api.ts', env: { PORT: '80' }, args: ['--quiet'] }],
    ['node --import tsx -r ./trace.js src/api.ts', { file: './src/api.ts', nodeOptions: ['--require', './trace.js'] }],
    ['tsx watch src/api.ts', { file: './src/api.ts', args: [] }],
    ['nest start', { file: './src/main.ts' }],
  ])('reads the start script %s', (script, command) => {
    fs.mkdirSync(at('src'));
    for (const file of ['src/api.ts', 'src/main.ts']) fs.writeFileSync(at(file), '');
    const project = { directory: workingDirectory(), startScripts: [script] } as Partial<UserProject>;
    expect(findStartCommand(project as UserProject)).toMatchObject(command);
  });
});

const SERVICE_WITH_DATABASE = `
const pool = new (require('pg').Pool)({ connectionString: process.env.DATABASE_URL });
const redis = new URL(process.env.REDIS_URL);
require('node:net').connect(redis.port, redis.hostname).end('PING\\r\\n').resume();
require('node:http').createServer(async ({ url }, response) => {
  if (url === '/items') response.end(JSON.stringify((await pool.query('select * from item')).rows));
  else response.writeHead(404).end();
}).listen(3000);`;

describe('init in a project with a database', () => {
  function writeFiles(files: Record<string, string>): void {
    for (const [file, text] of Object.entries(files)) {
      fs.mkdirSync(path.dirname(at(file)), { recursive: true });
      fs.writeFileSync(at(file), text);
    }
  }

  it('writes a scenario with the real servers and the schema, and a workflow that installs them', async (context) => {
    skipUnlessLongRun(context);
    needPostgres(context);
    needRedis(context);
    const scripts = { start: 'node server.js', test: 'node --test' };
    writeFiles({
      'package.json': JSON.stringify({ dependencies: { barksim: '*', pg: '*', bullmq: '*' }, scripts }),
      'server.js': SERVICE_WITH_DATABASE,
      'db/schema.sql': 'create table item (id int);',
    });
    installPackages();
    fs.symlinkSync(fs.realpathSync(new URL('../../servers/node_modules/pg', import.meta.url)), at('node_modules/pg'));
    expect((await barksim(['init'])).stdout).toMatch(/The\s+workload\s+calls\s+GET\s+\/items/);
    expect(read('sim/service.sim.mjs')).toContain("db: postgresServer({ sql: 'db/schema.sql' }),");
    expect(read('sim/service.sim.mjs')).toContain('redis: redisServer({ real: true }),');
    expect(read('.github/workflows/barksim.yml')).toContain(
      'install --yes postgresql redis-server\n      - run: npm ci',
    );
    expect(await barksim(['run', 'service', '--seed', 'no-faults'])).toMatchObject({ status: 0 });
  });

  it('runs the migration once, and the scenario uses its result', async (context) => {
    skipUnlessLongRun(context);
    needPostgres(context);
    writeFiles({
      'package.json': JSON.stringify({
        dependencies: { barksim: '*', pg: '*', knex: '*' },
        scripts: { start: 'node server.js' },
      }),
      'server.js': SERVICE.replace('HOST', 'undefined'),
      'migrations/1.cjs': `const client = new (require('pg').Client)();
        client.connect().then(() => client.query('create table item (id int)')).then(() => client.end());`,
    });
    installPackages();
    fs.symlinkSync(fs.realpathSync(new URL('../../servers/node_modules/pg', import.meta.url)), at('node_modules/pg'));
    fs.mkdirSync(at('node_modules/.bin'), { recursive: true });
    fs.writeFileSync(at('node_modules/.bin/knex'), '#!/bin/sh\nnode migrations/1.cjs', { mode: 0o755 });
    const env = { BARKSIM_CACHE: at('cache') };
    expect((await barksim(['init'], { env })).stderr).toContain('Running `knex migrate:latest`');
    expect(await barksim(['run', 'service', '--seed', 'no-faults'], { env })).toMatchObject({ status: 0, stderr: '' });
  });

  it.each([
    ['express', 'schema.sql', undefined],
    ['pg', 'migrations/1.js', {}],
    ['postgres', 'migrations/1.sql', { sql: 'migrations' }],
    ['@prisma/adapter-pg', 'prisma/migrations/1/migration.sql', { sql: 'prisma/migrations' }],
    ['pg node-pg-migrate', 'migrations/1.sql', { migrate: { command: 'node-pg-migrate up', inputs: ['migrations'] } }],
  ])('finds the schema for the packages %s and the file %s', (names, file, schema) => {
    writeFiles({ [file]: '' });
    const packages = Object.fromEntries(names.split(' ').map((name) => [name, '*']));
    const project = { directory: workingDirectory(), packages } as Partial<UserProject>;
    expect(findServers(project as UserProject).postgres).toEqual(schema);
  });
});

describe('the first test', () => {
  it.each([
    ['jest', { jest: '30' }, false, 'sim/counter.test.js', "require('barksim/jest')"],
    ['jest', { jest: '30', vitest: '4' }, true, 'sim/counter.test.cjs', "require('barksim/jest')"],
    ['node --experimental-vm-modules jest.js', {}, true, 'sim/counter.test.js', "from 'barksim/jest'"],
    ['jest', { 'ts-jest': '29', '@types/jest': '30' }, false, 'sim/counter.test.ts', "from 'barksim/jest'"],
    ['vitest', { jsdom: '27' }, true, 'sim/counter.test.ts', '@vitest-environment node'],
    ['mocha', {}, true, 'sim/counter.test.js', '.timeout(0)'],
    ['ava', { ava: '6' }, true, 'sim/check-counter.js', "from 'node:test'"],
  ])('fits the test script %s with %j', (testScript, packages, isModule, file, text) => {
    const project = { testScript, packages, isModule, agent: 'npm' };
    const scenario = { name: 'counter', file: 'sim/counter.sim.ts', claim: 'it counts', seeds: 200 };
    expect(firstTestOf(project as UserProject, scenario)).toMatchObject({ file, text: expect.stringContaining(text) });
  });
});
