/** Follows connections to PostgreSQL from their bytes. The tests of `servers` do so with the real server. */
import { describe, expect, it } from 'vitest';
import { SqlCalls } from '../../src/postgres/sql-calls.ts';
import { PostgresConversation, type SqlBatch } from '../../src/postgres/conversation.ts';
import { encodeLogin, encodeMessage, isPostgresStart } from '../../src/postgres/messages.ts';
import { secretsOfStatement } from '../../src/sql/secret-values.ts';
import { describeStatement, kindOfStatement } from '../../src/sql/statement-text.ts';

const LOGIN = encodeLogin({ user: 'postgres' });
const ENCRYPTION_REQUEST = '\0\0\0\x08\x04\xd2\x16\x2f';
const SYNC = encodeMessage('S', '');
const simple = (sql: string): string => encodeMessage('Q', `${sql}\0`);
const parse = (sql: string, name = ''): string => encodeMessage('P', `${name}\0${sql}\0\0\0`);
const complete = (tag: string): string => encodeMessage('C', `${tag}\0`);
const ready = (status: 'I' | 'T' | 'E'): string => encodeMessage('Z', status);
const oneValue = (text: string): string => `\0\x01\0\0\0${String.fromCharCode(Buffer.byteLength(text))}${text}`;
const execute = (value: string, name = ''): string =>
  encodeMessage('B', `\0${name}\0\0\0${oneValue(value)}\0\0`) + encodeMessage('E', '\0\0\0\0\0');

type Exchange = readonly [fromClient: string, fromServer: string];

/** Returns the batches after the login. Each byte arrives by itself. */
function batchesOf(...exchanges: readonly Exchange[]): SqlBatch[] {
  const batches: SqlBatch[] = [];
  const conversation = new PostgresConversation({ onBatch: (batch) => void batches.push(batch) });
  for (const [fromClient, fromServer] of [[ENCRYPTION_REQUEST, 'N'], [LOGIN, ready('I')], ...exchanges]) {
    for (const byte of fromClient) conversation.fromClient(byte);
    for (const byte of fromServer) conversation.fromServer(byte);
  }
  expect(conversation.pending).toEqual([]);
  return batches.slice(1);
}

describe('the value of a secret column', () => {
  it.each([
    ['update "a" set "name" = $1, "api_key" = $2 where a.password = crypt($3, salt)', ['b', 'c']],
    ['select 1 from a where api_key in ($1, $3) and password_changed_at = $2', ['a', 'c']],
    ['insert into "a" ("name", "password") values (f($1, 1), $2), (\'x,)\', \'y\') returning ($1, $3)', ['b', 'y']],
  ])('is found in %s', (text, secrets) => {
    expect([...new Set(secretsOfStatement({ text, values: ['a', 'b', 'c'] }))]).toEqual(secrets);
  });

  it('is reported with the bytes of its statement or row', () => {
    const secrets: string[] = [];
    const conversation = new PostgresConversation({ onSecret: (value) => void secrets.push(value) });
    conversation.fromClient(LOGIN + parse('select api_key from a where password = $1') + execute('sent'));
    expect(secrets).toEqual(['sent']);
    const columns = encodeMessage('T', `\0\x01api_key\0${'\0'.repeat(18)}`);
    conversation.fromServer(ready('I') + columns + encodeMessage('D', oneValue('returned')));
    expect(secrets).toEqual(['sent', 'returned']);
  });

  it('is masked in its statement, however short it is', () => {
    const statement = { text: 'insert into a (id, password) values ($1, $2)', values: ['1', 'abc'] };
    expect(describeStatement(statement)).toBe("insert into a (id, password) values (1, '***')");
  });
});

describe('a conversation', () => {
  it('is recognized by its first bytes', () => {
    expect([LOGIN, ENCRYPTION_REQUEST, 'GET / HTTP/1.1'].map(isPostgresStart)).toEqual([true, true, false]);
  });

  it('remembers the text and the columns of a prepared statement', () => {
    const columns = encodeMessage('T', `\0\x01name\0${'\0'.repeat(18)}`);
    const row = encodeMessage('D', oneValue('thé'));
    const batches = batchesOf(
      [parse('select $1 as name', 'first') + SYNC, columns + ready('I')],
      [execute('thé', 'first') + SYNC, row + complete('SELECT 1') + ready('I')],
    );
    expect(batches[1]).toEqual({
      statements: [{ text: 'select $1 as name', values: ['thé'] }],
      results: [{ tag: 'SELECT 1', columns: ['name'], rows: [['thé']] }],
    });
  });

  it('assigns replies to pipelined batches, and an error to the statement that cannot be prepared', () => {
    const error = encodeMessage('E', 'SERROR\0C42601\0Msyntax error\0P1\0\0');
    const replies = complete('BEGIN') + ready('T') + error + ready('E');
    expect(batchesOf([simple('begin') + parse('selct') + SYNC, replies])).toMatchObject([
      { statements: [{ text: 'begin' }], results: [{ tag: 'BEGIN' }] },
      { statements: [{ text: 'selct' }], error: { code: '42601', message: 'syntax error', position: 1 } },
    ]);
  });

  it('expects no reply to a Sync during a COPY, but to one after it', () => {
    const start = parse('copy item from stdin') + execute('') + SYNC;
    const end = encodeMessage('d', '1\n') + encodeMessage('c', '') + SYNC;
    const batches = batchesOf(
      [start, encodeMessage('G', '\0\0\0')],
      [end, complete('COPY 1') + ready('I')],
      [SYNC + simple('begin'), ready('I') + complete('BEGIN') + ready('T')],
    );
    expect(batches.map(({ results }) => results[0]?.tag)).toEqual(['COPY 1', undefined, 'BEGIN']);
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
])('names `%s` %s', (text, name, isWrite) => {
  expect(kindOfStatement(text)).toEqual({ name, isWrite });
});

it('puts the values into a statement, but not into its literals', () => {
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
])('leaves out only what says nothing: %s', (text, short) => {
  expect(describeStatement({ text, values: ['a.b'] })).toBe(short);
});

it('names a COMMIT after the first write of its transaction, and marks the calls that commit writes', () => {
  const calls = new SqlCalls('db');
  const call = (bytes: string, status: 'I' | 'T'): string => {
    const { kind, isCommit } = calls.onSent(bytes)!;
    calls.onReceived(ready(status));
    return isCommit === true ? `${kind}!` : kind;
  };
  expect([
    call(LOGIN, 'I'),
    call(simple('delete from item'), 'I'),
    call(simple('begin'), 'T'),
    call(simple('commit'), 'I'),
    call(simple('begin'), 'T'),
    call(parse('insert into payment values ($1)') + execute('1') + SYNC, 'T'),
    call(simple('delete from item'), 'T'),
    call(simple('commit'), 'I'),
  ]).toEqual([
    'login to db',
    'DELETE item to db!',
    'BEGIN to db',
    'COMMIT to db',
    'BEGIN to db',
    'INSERT payment to db',
    'DELETE item to db',
    'COMMIT of INSERT payment to db!',
  ]);
});
