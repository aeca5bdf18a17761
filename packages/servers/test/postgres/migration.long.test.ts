/** Tests errors from migration commands. `npm run test:applications` covers real migration tools. */
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import { beforeEach, expect, it, onTestFinished } from 'vitest';
import { nodeProcess } from '@barksim/services';
import { maskText } from '@barksim/wire';
import { postgresServer } from '../../src/index.ts';
import { describePostgres } from '../../src/postgres/setup.ts';
import { needPostgres } from '../installed-servers.ts';
import { printedBy, scenarioOf, writeFiles } from './run-sql.ts';

beforeEach(needPostgres);

/** Prepares a scenario whose migration runs the statement, and fails without a message. */
function migrateSilently(url: string, statement: string): void {
  const program = `const client = new (require('pg').Client)(${JSON.stringify(url)});
    client.connect().then(() => client.query(${JSON.stringify(statement)})).catch(() => process.exit(1));`;
  const file = path.join(writeFiles({ 'migrate.cjs': program }), 'migrate.cjs');
  const db = postgresServer({ migrate: { command: `node ${file}`, inputs: [file] } });
  scenarioOf('', { nodes: { db } }).prepare!();
}

it('serves a command that uses localhost:5432, and shows the error that the command hides', () => {
  expect(() => migrateSilently('postgres://postgres@localhost:5432', 'drop table item')).toThrow(
    'exit status 1. The last statement that failed: drop table item -> error 42P01: table "item" does not exist',
  );
});

it('serves a command that requires TLS', () => {
  expect(() => migrateSilently('postgres://postgres@localhost?sslmode=require', 'drop table item')).toThrow('42P01');
});

it('names the package that a Prisma schema needs', () => {
  const db = postgresServer({ sql: writeFiles({ 'schema.prisma': '' }) });
  expect(() => scenarioOf('', { nodes: { db } }).prepare!()).toThrow('needs the package @prisma/schema-engine-wasm');
});

it('names the option that creates a missing user', () => {
  expect(() => migrateSilently('postgres://shop@localhost:5432/postgres', 'select 1')).toThrow(
    'The user "shop" was rejected. If it does not exist, set it in the server\'s `user` option',
  );
});

it('stops a service once it says that it has migrated, and keeps its tables', () => {
  const folder = writeFiles({
    'service.cjs': `const client = new (require('pg').Client)(process.env.DATABASE_URL);
      client.connect().then(() => client.query('create table item ()')).then(() => console.log('listening'));`,
    'after.sql': 'insert into item default values;',
  });
  const migrate = { command: `node ${folder}/service.cjs`, inputs: [folder], stopAfter: 'listening' };
  const db = postgresServer({ migrate, sql: `${folder}/after.sql` });
  expect(() => scenarioOf('', { nodes: { db } }).prepare!()).not.toThrow();
});

it('masks values from a .env file that only the migration reads, both in its error and later', () => {
  const cwd = writeFiles({ '.env': 'COLOR=mauve-of-cwd' });
  const beside = writeFiles({ '.env': 'HUE=ochre-of-input', schema: '' });
  const migrate = { command: `cat .env ${beside}/.env; exit 1`, cwd, inputs: [`${cwd}/.env`, `${beside}/schema`] };
  expect(() => scenarioOf('', { nodes: { db: postgresServer({ migrate }) } }).prepare!()).toThrow(
    /COLOR=\*{12}HUE=\*{14}/,
  );
  expect(maskText('mauve-of-cwd ochre-of-input')).toBe('************ **************');
});

it('explains that a command cannot download its components', () => {
  const command = 'echo request to https://tool.example/engine.gz failed: getaddrinfo EAI_AGAIN; exit 1';
  const db = postgresServer({ migrate: { command, inputs: ['test/postgres/schema.sql'] } });
  expect(() => scenarioOf('', { nodes: { db } }).prepare!()).toThrow(
    'If it downloads components on first use, run it once outside barksim',
  );
});

it('runs numbered files in order, without their down sections', () => {
  const sql = writeFiles({
    'V2.sql': '-- migrate:up\ncreate table item ();\n-- migrate:down\ndrop table item;',
    'V10.sql': 'alter table item add name text',
  });
  expect(() => scenarioOf('', { nodes: { db: postgresServer({ sql }) } }).prepare!()).not.toThrow();
});

/** Starts Node.js with the library, without it, and with the library but without its variables. */
const NODES = ['', 'env -u LD_PRELOAD', 'env -u BARKSIM_CONFINE_MODE'].map(
  (prefix) => `${prefix} "${process.execPath}"`,
);

/** Starts a server on the host machine that never replies. */
async function listenAt(options: net.ListenOptions): Promise<net.Server> {
  const server = net.createServer((socket) => socket.destroy()).listen(options);
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  return server;
}

it('gives a command and the service the same hosts, port and login, even if a host server uses that port', async () => {
  const { port } = (await listenAt({ host: '127.0.0.1', port: 0 })).address() as net.AddressInfo;
  const folder = writeFiles({
    'visit.mjs': `import pg from 'pg';
      for (const host of ['shop_db-1', 'localhost', '127.0.0.1']) {
        const client = new pg.Client(process.env.SHOP_URL.replace('HOST', host));
        await client.connect();
        await client.query('create table if not exists visit (id serial)');
        console.log('>', (await client.query('insert into visit default values returning id')).rows[0].id);
        await client.end();
      }`,
    'after.sql': 'insert into visit default values;',
  });
  const env = { SHOP_URL: `postgres://Shop-user:secret@HOST:${port}/shop-dev` };
  const command = NODES.map((node) => `${node} visit.mjs`).join(' && ');
  const migrate = { command, inputs: [folder], cwd: folder, env };
  const nodes = {
    'shop_db-1': postgresServer({ port, user: 'Shop-user', database: 'shop-dev', migrate, sql: folder }),
    app: nodeProcess(`${folder}/visit.mjs`, { env, waitFor: [`localhost:${port}`] }),
  };
  expect(await printedBy('', { nodes, localhost: { [port]: 'shop_db-1' } })).toEqual(['11', '12', '13']);
});

it('keeps a command away from host ports and Unix sockets, but not from its own socket', async () => {
  const { port } = (await listenAt({ host: '127.0.0.1', port: 0 })).address() as net.AddressInfo;
  await listenAt({ path: `\0real-${port}` });
  const cwd = writeFiles({
    'escape.mjs': `import { once } from 'node:events';
      import net from 'node:net';
      net.createServer().listen('\\0own-${port}');
      const attempt = (target) => once(net.connect(target), 'connect').then(() => 'open', ({ code }) => code);
      console.log(...(await Promise.all([${port}, '\\0real-${port}', '\\0own-${port}'].map(attempt))));
      process.exit();`,
  });
  const command = NODES.map((node) => `${node} escape.mjs`).join('; ');
  const db = postgresServer({ migrate: { command, inputs: [cwd], cwd } });
  expect(() => scenarioOf('', { nodes: { db } }).prepare!()).toThrow(
    /EACCES EACCES open(?:\n.* EACCES EACCES EACCES){2}/,
  );
});

it('lets a command change only a copy of its folder', () => {
  const cwd = writeFiles({ data: 'rows' });
  const command = `echo reset > data; cat data; echo reset > "${cwd}/data"; touch new`;
  const db = postgresServer({ migrate: { command, inputs: [cwd], cwd } });
  expect(() => scenarioOf('', { nodes: { db } }).prepare!()).toThrow(/\| reset[^]*Permission denied/);
  expect([fs.readdirSync(cwd), fs.readFileSync(path.join(cwd, 'data'), 'utf8')]).toEqual([['data'], 'rows']);
});

it('reruns a command when any visible file changes, and hides git-ignored files', () => {
  const base = writeFiles({
    '.gitignore': 'local.cjs',
    'local.cjs': '',
    'model.cjs': '',
    'migrate.cjs': `require('./model.cjs');
      new (require('pg').Client)(process.env.DATABASE_URL).connect().then(() => process.exit());`,
  });
  execFileSync('git', ['init', '--quiet', base]);
  const prepare = () => describePostgres({ migrate: { command: 'node migrate.cjs' } }, base).prepare();
  prepare();
  fs.writeFileSync(path.join(base, 'model.cjs'), "require('./local.cjs');");
  expect(prepare).toThrow('unless you list them in `migrate.inputs`');
});
