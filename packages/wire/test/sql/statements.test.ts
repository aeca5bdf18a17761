import { describe, expect, it } from 'vitest';
import { formatSql } from '../../src/sql-sessions/shown-calls.ts';
import { secretsOfStatement } from '../../src/sql/secret-values.ts';
import { kindOfStatement } from '../../src/sql/statement-kind.ts';
import { describeStatement } from '../../src/sql/statement-text.ts';
import { SqlStatement } from '../../src/sql/statement.ts';
import { accessOf, conflicts } from '../../src/sql/table-access.ts';

describe('a sensitive column value', () => {
  it.each([
    ['update "a" set "name" = $1, "api_key" = $2 where a.password = crypt($3, salt)', ['b', 'c']],
    ['select 1 from a where api_key in ($1, $3) and password_changed_at = $2', ['a', 'c']],
    ['insert into "a" ("name", "password") values (f($1, 1), $2), (\'x,)\', \'y\') returning ($1, $3)', ['b', 'y']],
    ["create role shop login password 'hunter2'", ['hunter2']],
  ])('is found in %s', (text, secrets) => {
    expect([...new Set(secretsOfStatement({ text, values: ['a', 'b', 'c'] }))]).toEqual(secrets);
  });

  it('is masked in its statement, however short it is', () => {
    const statement = { text: 'insert into a (id, password) values ($1, $2)', values: ['1', 'abc'] };
    expect(describeStatement(statement)).toBe("insert into a (id, password) values (1, '***')");
  });
});

it.each([
  ['select * from "public"."Account" where id = $1 for update', 'SELECT Account', false],
  ['/* delete from a */ SELECT pg_advisory_lock(1)', 'SELECT pg_advisory_lock', false],
  ["select 'update b set' from a for no key update skip locked", 'SELECT a', false],
  ['insert into job values (1) on conflict (id) do update set n = 1', 'INSERT job', true],
  ['with next as (select id from job for update) update only job set n = 1', 'UPDATE job', true],
  ['START TRANSACTION ISOLATION LEVEL SERIALIZABLE', 'BEGIN', false],
  ['end', 'COMMIT', false],
  ['create trigger t after update on job execute function f()', 'CREATE', false],
  ['create function f() returns void as $$ select 1; delete from job; $$ language sql', 'CREATE', false],
  ['with q as (update queue set n = 1) update job set n = 1', 'UPDATE job', true],
  ['with gone as (delete from job returning *) select count(*) from gone', 'DELETE job', true],
  ['select worker.add_job($1)', 'SELECT add_job', true],
  ['select v from "public"."move_money"($1) as v', 'SELECT move_money', true],
  ['call close_day()', 'CALL close_day', true],
  ["select set_config('role', $1, true)", 'SELECT set_config', false],
  ['begin; set local lock_timeout = 1; select create_queue(1); commit;', 'SELECT create_queue', true],
])('classifies `%s` as %s', (text, name, isWrite) => {
  const [verb, table] = name.split(' ');
  expect(kindOfStatement(text)).toEqual({ verb, table, name, isWrite });
});

it('fills in parameters, except inside string literals', () => {
  const text = `update "public"."item"\n  set note = '$1', name = $1, price = $2 -- comment\n where tag is $3`;
  expect(describeStatement({ text, values: ["it's", '1.5', null] })).toBe(
    "update item set note = '$1', name = 'it''s', price = 1.5 where tag is NULL",
  );
});

it('shortens a long statement to its start, its kind and its values', () => {
  const text = `with next as (select id from job where ${'n > 0 and '.repeat(50)}name = $1) update job set n = $2`;
  expect(describeStatement({ text, values: ['mail', '2'] })).toMatch(
    /^with next as \(select .{100,130} … \(UPDATE job with 'mail', 2\)$/,
  );
});

it.each([
  ['insert into "item" ("id", "name") values (default, $1)', "insert into item (name) values ('a.b')"],
  ['select "item"."id" from "item" where "item"."name" = $1', "select id from item where name = 'a.b'"],
  ['select a.id from a join b on a.id = b.id', 'select a.id from a join b on a.id = b.id'],
  ['select pg_catalog.now() from shop.item', 'select pg_catalog.now() from shop.item'],
])('omits only redundant parts of %s', (text, short) => {
  expect(describeStatement({ text, values: ['a.b'] })).toBe(short);
});

it('puts each SQL clause on its own line, ignoring keywords inside quotes', () => {
  expect(formatSql("select a from t left join u on x where note = 'far from home' order by a\n-- $1 = 7")).toBe(
    "select a\nfrom t\nleft join u on x\nwhere note = 'far from home'\norder by a\n-- $1 = 7",
  );
});

describe('two statements', () => {
  const access = (text: string, columns: string[] = [], ...rows: string[][]) =>
    accessOf(new SqlStatement(text, ['1', '2']), { tag: '', columns, rows })!;
  const update = access('UPDATE "public"."Stock" SET "count" = $2 WHERE "id" IN ($1)');

  it.each([
    ['select * from stock where id = 1', true],
    ['select * from stock where id = $2', false],
    ['select * from shelf where id = 1', false],
    ['select sum(count) from stock', true],
    ['select * from stock s join shelf on true where shelf.id = 1', false],
    ["insert into stock (name, id) values ('a, b', $1)", true],
    ['update stock set count = 0 where id in (3, 1) and count = 5', true],
  ])('conflict if one writes a row that the other touches: %s', (text, isConflict) => {
    expect(conflicts(update, access(text))).toBe(isConflict);
  });

  it('conflict based on the rows that a query returns, even with ORM aliases', () => {
    const query = `SELECT "S"."id" AS "S_id" FROM "Stock" "S" WHERE "S"."name" = 'tea'`;
    expect(['1', '2'].map((id) => conflicts(update, access(query, ['S_id'], [id])))).toEqual([true, false]);
  });

  it('do not conflict if both read', () => {
    expect(conflicts(access('select * from stock'), access('select * from stock'))).toBe(false);
  });

  it('are analyzed even if a long list ends with an unsupported operand', () => {
    const list = Array.from({ length: 100 }, (_, n) => 1_700_000_000_000 + n).join(', ');
    expect(access(`select * from a where t in (${list}, null) and id in ( 1 ,'it''s' )`).known).toEqual([
      { column: 'id', values: ['1', "it''s"] },
    ]);
  });

  it.each([
    [`select * from a where "passwordHash" = 'abc'`, []],
    [`insert into a ("passwordHash") values ('abc')`, []],
    ['select * from a', ['passwordHash']],
    ['select a."passwordHash" as "p" from a', ['p']],
    ['select p as "passwordHash" from a', ['passwordHash']],
  ])('do not retain values from a sensitive camelCase column: %s', (text, columns) => {
    expect(access(text, columns, ['abc']).known).toEqual([]);
  });

  it('do not retain values from a sensitive column', () => {
    expect(access("update a set n = 1 where password = 'abc' and id = $1").known).toEqual([
      { column: 'id', values: ['1'] },
    ]);
  });
});

it.each([
  ['"createdAt", id', '…'],
  ['id', 'id'],
  ['id, n + 1', 'id, n + 1'],
])('shows the RETURNING list %s as %s', (list, shown) => {
  const start = 'delete from job returning';
  expect(describeStatement({ text: `${start} ${list}`, values: [] })).toBe(`${start} ${shown}`);
});
