/** Triggers each error listed in docs/guides/scenario-by-hand.md, then applies the fix that the page suggests. */
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import { expect, it } from 'vitest';
import { linkPackages, workingDirectory, writeProject } from '../../../../testing/test-kit.ts';
// oxlint-disable-next-line eslint/no-restricted-imports -- the tests of both packages skip in the same way
import { needPostgres, needRedis } from '../../../servers/test/installed-servers.ts';
import { installPackages } from '../support/install-packages.ts';
import { barksim } from '../support/run-barksim.ts';

/** Source code snippets that trigger an error. */
interface Mistake {
  /** Runs before the service listens. It can set the `status` for `/notes`, and a `handle` callback for requests. */
  readonly start?: string;
  /** Additional nodes. `$NAME` is a placeholder for the options passed to the function NAME. */
  readonly nodes?: string;
}

const PAGE = fs.readFileSync(new URL('../../../../docs/guides/scenario-by-hand.md', import.meta.url), 'utf8');
const ROW = /^\| `(?<error>.+?)`.*? \| .+? \| `(?<option>.+?)`.*? \| `(?<place>\w+)` \|$/gm;
const ROWS = Array.from(PAGE.matchAll(ROW), ({ groups }) => groups as Record<'error' | 'option' | 'place', string>);

const FILES = {
  'package.json': JSON.stringify({ scripts: { build: 'echo > generated.cjs' } }),
  '.gitignore': 'node_modules\nconfig.local.json',
  'config.local.json': '{}',
  'migrations/1.sql': 'create table notes (title text);',
  'node_modules/thumbnails/index.js': "require('./addon.node').resize();",
  'node_modules/thumbnails/addon.node': '',
  'sim/thumbnails.cjs': '',
  'sim/bank.mjs': `import https from 'node:https';
    setTimeout(() => https.createServer((_, response) => response.end()).listen(443), process.argv[2] ?? 0);`,
};
const SQLITE = "const db = new (require('better-sqlite3'))('notes.db');";
const INSERT = `"insert into notes values ('a')"`;

function usingPostgres(login: string, sql = "'select 1'"): Mistake {
  return {
    start: `const pool = new (require('pg').Pool)({ host: 'db', user: 'postgres', database: 'postgres', ${login} });
      handle = () => pool.query(${sql});`,
    nodes: 'db: postgresServer({ $postgresServer })',
  };
}

const MISTAKES: Readonly<Record<string, Mistake>> = {
  'API_KEY is not set': { start: "if (!process.env.API_KEY) throw new Error('API_KEY is not set');" },
  'barksim refused to read': { start: "require('fs').readFileSync('config.local.json');" },
  'Cannot find module': { start: "require('./generated.cjs');" },
  'native addon': { start: "require('thumbnails');" },
  'ENOTFOUND cache': { start: "handle = () => require('net').connect(6379, 'cache').end('PING\\r\\n').resume();" },
  'ENOTFOUND api.bank.com': { start: "handle = () => fetch('https://api.bank.com');" },
  'ECONNREFUSED 127.0.0.1:5432': usingPostgres("host: '127.0.0.1'"),
  'ECONNREFUSED 10.0.0.2:443': {
    start: "fetch('https://bank');",
    nodes: "bank: stub('sim/bank.mjs', { args: ['2000'] })",
  },
  'role "ann" does not exist': usingPostgres("user: 'ann'"),
  'database "shop" does not exist': usingPostgres("database: 'shop'"),
  'does not support SSL': usingPostgres('ssl: true'),
  'relation "notes" does not exist': usingPostgres('', INSERT),
  'no such table: notes': { start: `${SQLITE} handle = () => db.exec(${INSERT});` },
  'wrong version number': {
    start: "handle = () => require('nodemailer').createTransport('smtps://mail:587').verify();",
    nodes: 'mail: smtpServer({ $smtpServer })',
  },
  'never succeeds (status 401)': { start: "status = 401; handle = (url) => url === '/signup' && (status = 200);" },
  'never succeeds (status 403)': { start: 'status = 403;' },
  'No step changes any data': { start: `${SQLITE} db.exec('create table notes (title)');` },
};

function serviceOf({ start = '' }: Mistake): string {
  return `let status = 200;
    let handle = () => {};
    ${start}
    require('http').createServer(async ({ url }, response) => {
      await handle(url);
      response.writeHead(url === '/notes' ? status : 200).end();
    }).listen(80);`;
}

function scenarioOf(name: string, { nodes = '' }: Mistake, options: Readonly<Record<string, string>>): string {
  return `import { defineScenario, nodeProcess, stub } from 'barksim';
    import { cachedBuild, postgresServer, redisServer, smtpServer } from 'barksim/servers';
    export default defineScenario({
      name: '${name}',
      nodes: { api: nodeProcess('api.cjs', { $nodeProcess }), ${nodes} $nodes },
      workload: { health: () => fetch('http://api/health'), read: () => fetch('http://api/notes') },
      test: { steps: 3 },
      $defineScenario
    });`.replaceAll(/\$(\w+)/g, (_, place) => options[place] ?? '');
}

it('has a mistake for each row', () => {
  expect(PAGE.match(/^\| /gm)).toHaveLength(ROWS.length + 1);
  expect(ROWS.map(({ error }) => error)).toEqual(Object.keys(MISTAKES));
});

it.for(ROWS)('$option fixes $error', async ({ error, option, place }, context) => {
  const mistake = MISTAKES[error]!;
  const cured = scenarioOf('cured', mistake, { [place]: option });
  if (cured.includes('postgresServer(')) needPostgres(context);
  if (cured.includes('redisServer(')) needRedis(context);
  installPackages();
  linkPackages(['better-sqlite3'], '../processes');
  linkPackages(['nodemailer', 'pg'], '../onboarding');
  writeProject({
    ...FILES,
    'api.cjs': serviceOf(mistake),
    'sim/broken.sim.mjs': scenarioOf('broken', mistake, {}),
    'sim/cured.sim.mjs': cured,
  });
  execFileSync('git', ['init', '--quiet'], { cwd: workingDirectory() });

  const broken = await barksim(['run', 'broken', '--seed', 'no-faults']);
  expect((broken.stdout + broken.stderr).replaceAll(/\s+/g, ' ')).toContain(error);
  expect(broken.status).not.toBe(0);
  const { status, stdout, stderr } = await barksim(['run', 'cured', '--seed', 'no-faults']);
  expect(status, `the cured scenario prints:\n${stdout}${stderr}`).toBe(0);
});
