/** The errors of migration commands. `npm run test:applications` runs the commands of real tools. */
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import { beforeEach, expect, it, onTestFinished } from 'vitest';
import { nodeProcess } from '@barksim/services';
import { maskText } from '@barksim/wire';
import { SLOW } from '../../../../test-kit.ts';
import { postgresServer } from '../../src/index.ts';
import { describeOutput, describeWait } from '../../src/images/command-output.ts';
import { describeMissingText } from '../../src/images/migration.ts';
import { describePostgres } from '../../src/postgres/setup.ts';
import { listSqlFiles, extractSql } from '../../src/images/sql-files.ts';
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

it('serves a command that uses localhost:5432, and shows the error that the command hides', SLOW, () => {
  expect(() => migrateSilently('postgres://postgres@localhost:5432', 'drop table item')).toThrow(
    'exit status 1. The last statement that has failed: drop table item -> error 42P01: table "item" does not exist',
  );
});

it('serves a command that demands TLS', SLOW, () => {
  expect(() => migrateSilently('postgres://postgres@localhost?sslmode=require', 'drop table item')).toThrow('42P01');
});

it('names the package that a schema of Prisma needs', SLOW, () => {
  const db = postgresServer({ sql: writeFiles({ 'schema.prisma': '' }) });
  expect(() => scenarioOf('', { nodes: { db } }).prepare!()).toThrow('needs the package @prisma/schema-engine-wasm');
});

it('names the option that creates a missing user', SLOW, () => {
  expect(() => migrateSilently('postgres://shop@localhost:5432/postgres', 'select 1')).toThrow(
    'The user "shop" is refused. If it does not exist, name it in the option `user`',
  );
});

it('stops a service once it says that it has migrated, and keeps its tables', SLOW, () => {
  const folder = writeFiles({
    'service.cjs': `const client = new (require('pg').Client)(process.env.DATABASE_URL);
      client.connect().then(() => client.query('create table item ()')).then(() => console.log('listening'));`,
    'after.sql': 'insert into item default values;',
  });
  const migrate = { command: `node ${folder}/service.cjs`, inputs: [folder], stopAfter: 'listening' };
  const db = postgresServer({ migrate, sql: `${folder}/after.sql` });
  expect(() => scenarioOf('', { nodes: { db } }).prepare!()).not.toThrow();
});

it('masks the values of a file .env that only the migration reads, in its error and afterwards', SLOW, () => {
  const [cwd, beside] = [
    writeFiles({ '.env': 'COLOR=mauve-of-cwd' }),
    writeFiles({ '.env': 'HUE=ochre-of-input', schema: '' }),
  ];
  const migrate = { command: `cat .env ${beside}/.env; exit 1`, cwd, inputs: [`${beside}/schema`] };
  expect(() => scenarioOf('', { nodes: { db: postgresServer({ migrate }) } }).prepare!()).toThrow(
    /COLOR=\*{12}HUE=\*{14}/,
  );
  expect(maskText('mauve-of-cwd ochre-of-input')).toBe('************ **************');
});

it('gives up on the text of `stopAfter` after five minutes', () => {
  expect(describeMissingText('ready', 299)).toBeUndefined();
  expect(describeMissingText('ready', 300)).toContain('has not printed "ready" in 300 s');
});

it('shows what a service prints in place of the text of `stopAfter`', () => {
  expect(describeWait('ready', 'a\nb\nc\nReady\n')).toMatch(/"ready".*printed:\n.* b\n.* c\n.* Ready$/);
  expect(describeWait('ready', '')).toContain('has printed nothing');
});

it('says that a command cannot download a part of itself', SLOW, () => {
  const command = 'echo request to https://tool.example/engine.gz failed: getaddrinfo EAI_AGAIN; exit 1';
  const db = postgresServer({ migrate: { command, inputs: ['test/postgres/schema.sql'] } });
  expect(() => scenarioOf('', { nodes: { db } }).prepare!()).toThrow(
    'If it downloads a part of itself, install that first',
  );
});

it('runs numbered files in their order, without the parts that undo them', SLOW, () => {
  const sql = writeFiles({
    'V2.sql': '-- migrate:up\ncreate table item ();\n-- migrate:down\ndrop table item;',
    'V10.sql': 'alter table item add name text',
  });
  expect(() => scenarioOf('', { nodes: { db: postgresServer({ sql }) } }).prepare!()).not.toThrow();
});

it.each([
  ['1_item_down.sql', '1_item_up.sql', false],
  ['1-item-down.sql', '1-item.sql', false],
  ['2.down.sql', '1.sql', false],
  ['down.sql', 'up.sql', false],
  ['U1.1__item.sql', 'V1.1__item.sql', false],
  ['001.undo.item.sql', '001.do.item.sql', false],
  ['1.item.rollback.sql', '1.item.sql', false],
  ['down/1.sql', '1.sql', false],
  ['v1/revert/item.sql', 'v1/deploy/item.sql', false],
  ['countdown/1.sql', '1.sql', true],
  ['Users__all.sql', '1.sql', true],
  ['2-cool-down.sql', '1-item.sql', true],
  ['2_countdown.sql', '1_item.sql', true],
])('decides whether %s beside %s is part of the schema: %s', (file, other, isPart) => {
  const digestWith = (text: string): string =>
    describePostgres({ sql: '.' }, writeFiles({ [file]: text, [other]: '' })).digest;
  expect(digestWith('select 1') !== digestWith('select 2')).toBe(isPart);
});

it('runs the files of Flyway by version, and the repeatable ones last', () => {
  const names = ['0-roles.sql', 'V1__a.sql', 'V1.1__b.sql', 'V1_2__c.sql', 'V2__d.sql', 'V10__e.sql', 'R__view.sql'];
  expect(listSqlFiles(writeFiles(Object.fromEntries(names.map((name) => [name, '']))), '.')).toEqual(names);
});

it.each([
  [['20260212202940_a/migration.sql', '20260216_b/migration.sql'], undefined],
  [['schema.prisma', 'tables.sql'], ['tables.sql']],
  [['schema.prisma', 'user.prisma', 'sql/query.sql'], ['.']],
])('reads the folder %j of Prisma', (names, expected = names) => {
  expect(listSqlFiles(writeFiles(Object.fromEntries(names.map((name) => [name, '']))), '.')).toEqual(expected);
});

it.each([
  '-- migrate:down transaction:false',
  '-- +goose Down',
  '-- +migrate Down',
  '-- Down Migration',
  '---- create above / drop below ----',
])('leaves out the part of a file from %s on', (marker) => {
  expect(extractSql(writeFiles({ '1.sql': `up;\r\n${marker}\r\ndown;` }), '1.sql')).toBe('up;\r\n');
});

it.each([
  ['{"level":50,"err":{"message":"no \\"item\\"","stack":"at a"},"msg":"failed"}', 'failed: no "item"'],
  ['{"level":"error","message":"failed","file":"2.sql"}', 'failed {"file":"2.sql"}'],
  ['{"event":"failed"}', '{"event":"failed"}'],
  ['Error: no item', 'Error: no item'],
])('shows the error %s without the routine lines around it', (line, shown) => {
  const routine = '{"level":30,"msg":"runs"}\n{"event":"step"}\n'.repeat(20);
  expect(describeOutput(`${routine}${line}\n${routine}`)).toBe(
    ` Its output, without the routine lines of its log:\n  | ${shown}`,
  );
  expect(describeOutput(routine)).toContain('"runs"');
});

it('notices a change of an included file', () => {
  const folder = writeFiles({ 'main.sql': '\\ir part.sql', 'part.sql': 'select 1' });
  const digest = (): string => describePostgres({ sql: 'main.sql' }, folder).digest;
  const before = digest();
  fs.writeFileSync(path.join(folder, 'part.sql'), 'select 2');
  expect(digest()).not.toBe(before);
});

/** Starts Node.js with the library, without it, and with the library but without its variables. */
const NODES = ['', 'env -u LD_PRELOAD', 'env -u BARKSIM_CONFINE_MODE'].map(
  (prefix) => `${prefix} "${process.execPath}"`,
);

/** Starts a server of this machine, which never replies. */
async function listenAt(options: net.ListenOptions): Promise<net.Server> {
  const server = net.createServer((socket) => socket.destroy()).listen(options);
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  return server;
}

it(
  'gives a command and the service the same hosts, port and login, although a real server has that port',
  SLOW,
  async () => {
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
  },
);

it(
  'keeps a command away from the ports and Unix sockets of this machine, but not from its own socket',
  SLOW,
  async () => {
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
  },
);

it('lets a command change only a copy of its folder', SLOW, () => {
  const cwd = writeFiles({ data: 'rows' });
  const command = `echo reset > data; cat data; echo reset > "${cwd}/data"; touch new`;
  const db = postgresServer({ migrate: { command, inputs: [cwd], cwd } });
  expect(() => scenarioOf('', { nodes: { db } }).prepare!()).toThrow(/\| reset[^]*Permission denied/);
  expect([fs.readdirSync(cwd), fs.readFileSync(path.join(cwd, 'data'), 'utf8')]).toEqual([['data'], 'rows']);
});
