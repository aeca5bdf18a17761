/** The errors of migration commands. `npm run test:applications` runs the commands of real tools. */
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { postgresServer } from '../../src/index.ts';
import { describeOutput, describeWait } from '../../src/postgres/command-output.ts';
import { describeMissingText } from '../../src/postgres/migration.ts';
import { describePostgres } from '../../src/postgres/setup.ts';
import { listSqlFiles, readUpSection } from '../../src/postgres/sql-files.ts';
import { needPostgres } from '../installed-servers.ts';
import { scenarioOf, writeFiles } from './run-sql.ts';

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
    'exit status 1. The last statement that has failed: drop table item -> error 42P01: table "item" does not exist',
  );
});

it('names the option that creates a missing user', () => {
  expect(() => migrateSilently('postgres://shop@localhost:5432/postgres', 'select 1')).toThrow(
    'The role "shop" does not exist: name it in the option `user`',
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

it('gives up on the text of `stopAfter` after five minutes', () => {
  expect(describeMissingText('ready', 299)).toBeUndefined();
  expect(describeMissingText('ready', 300)).toContain('has not printed "ready" in 300 s');
});

it('shows what a service prints in place of the text of `stopAfter`', () => {
  expect(describeWait('ready', 'a\nb\nc\nReady\n')).toMatch(/"ready".*printed:\n.* b\n.* c\n.* Ready$/);
  expect(describeWait('ready', '')).toContain('has printed nothing');
});

it('says that a command cannot download a part of itself', () => {
  const command = 'echo request to https://tool.example/engine.gz failed: getaddrinfo EAI_AGAIN; exit 1';
  const db = postgresServer({ migrate: { command, inputs: ['test/postgres/schema.sql'] } });
  expect(() => scenarioOf('', { nodes: { db } }).prepare!()).toThrow(
    'If it downloads a part of itself, install that first',
  );
});

it('runs numbered files in their order, without the parts that undo them', () => {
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
  '-- migrate:down transaction:false',
  '-- +goose Down',
  '-- +migrate Down',
  '-- Down Migration',
  '---- create above / drop below ----',
])('leaves out the part of a file from %s on', (marker) => {
  expect(readUpSection(writeFiles({ '1.sql': `up;\r\n${marker}\r\ndown;` }), '1.sql')).toBe('up;\r\n');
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

it('keeps a command that escapes the library away from a real server', async () => {
  const real = net.createServer().listen(0, '127.0.0.1');
  await once(real, 'listening');
  const { port } = real.address() as net.AddressInfo;
  const program = `require('node:net').connect(${port}, '127.0.0.1', () => process.exit())`;
  const file = path.join(writeFiles({ 'escape.cjs': program }), 'escape.cjs');
  const db = postgresServer({ migrate: { command: `env -i ${process.execPath} ${file}`, inputs: [file] } });
  expect(() => scenarioOf('', { nodes: { db } }).prepare!()).toThrow('EACCES');
  real.close();
});
