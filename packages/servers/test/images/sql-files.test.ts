import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { extractSql, listFiles, listSqlAroundCommand, listSqlFiles, withIncludes } from '../../src/images/sql-files.ts';
import { describePostgres } from '../../src/postgres/setup.ts';
import { writeFiles } from '../write-files.ts';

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
])('decides whether %s next to %s is part of the schema: %s', (file, other, isPart) => {
  const digestWith = (text: string): string =>
    describePostgres({ sql: '.' }, writeFiles({ [file]: text, [other]: '' })).digest;
  expect(digestWith('select 1') !== digestWith('select 2')).toBe(isPart);
});

it('runs Flyway files in version order, with repeatable ones last', () => {
  const names = ['0-roles.sql', 'V1__a.sql', 'V1.1__b.sql', 'V1_2__c.sql', 'V2__d.sql', 'V10__e.sql', 'R__view.sql'];
  expect(listSqlFiles(writeFiles(Object.fromEntries(names.map((name) => [name, '']))), '.')).toEqual(names);
});

it.each([
  [['20260212202940_a/migration.sql', '20260216_b/migration.sql'], undefined],
  [['schema.prisma', 'tables.sql'], ['tables.sql']],
  [['schema.prisma', 'user.prisma', 'sql/query.sql'], ['.']],
])('reads a Prisma folder with %j', (names, expected = names) => {
  expect(listSqlFiles(writeFiles(Object.fromEntries(names.map((name) => [name, '']))), '.')).toEqual(expected);
});

it.each([
  '-- migrate:down transaction:false',
  '-- +goose Down',
  '-- +migrate Down',
  '-- Down Migration',
  '---- create above / drop below ----',
])('omits everything after %s', (marker) => {
  expect(extractSql(writeFiles({ '1.sql': `up;\r\n${marker}\r\ndown;` }), '1.sql')).toBe('up;\r\n');
});

it('notices a change to an included file', () => {
  const folder = writeFiles({ 'main.sql': '\\ir part.sql', 'part.sql': 'select 1' });
  const digest = (): string => describePostgres({ sql: 'main.sql' }, folder).digest;
  const before = digest();
  fs.writeFileSync(path.join(folder, 'part.sql'), 'select 2');
  expect(digest()).not.toBe(before);
});

it('lists files in numeric order, skipping packages and hidden files', () => {
  const folder = writeFiles({ '10.sql': '', '2/a.sql': '', '.old.sql': '', 'node_modules/a.sql': '' });
  expect(listFiles(folder, '.')).toEqual(['2/a.sql', '10.sql']);
});

it('runs an explicitly listed file with any name, but rejects a folder without SQL', () => {
  const folder = writeFiles({ 'down.sql': '', dump: '', 'code/1.js': '' });
  const migrate = { command: 'seed', inputs: [], sql: 'dump' };
  expect(listSqlAroundCommand(folder, { migrate, sql: 'down.sql' })).toEqual([['dump'], ['down.sql']]);
  expect(() => listSqlFiles(folder, 'code')).toThrow('the directory code has no .sql files');
});

it('resolves \\i from the project, and \\ir from the including file', () => {
  const folder = writeFiles({ 'db/main.sql': '\\i a.sql\n\\ir b.sql\n\\i gone.sql', 'a.sql': '', 'db/b.sql': '' });
  expect([...withIncludes(folder, ['db/main.sql'])]).toEqual(['db/main.sql', 'a.sql', 'db/b.sql']);
});

it.each([
  ['db', 'db/1.sql'],
  ['db/local.sql', 'db/local.sql'],
  ['dist/db', 'dist/db/1.sql'],
])('only runs git-ignored files that are listed explicitly: %s', (name, file) => {
  const folder = writeFiles({ '.gitignore': 'local*\ndist', 'db/1.sql': '', 'db/local.sql': '', 'dist/db/1.sql': '' });
  execFileSync('git', ['init', '--quiet', folder]);
  expect(listSqlFiles(folder, name)).toEqual([file]);
});
