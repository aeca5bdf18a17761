/** Tests turning logged writes into fixtures, using mocked databases. The long `record` tests use real ones. */
import path from 'node:path';
import type { MysqlAdministrator } from '@barksim/servers/internal';
import type { BsonDocument, MongoCommand } from '@barksim/wire/mongo';
import { describe, expect, it } from 'vitest';
import { applyUpdates, type RowWrite } from '../../src/temporary-servers/fixtures.ts';
import { writesOf } from '../../src/temporary-servers/mongo-fixtures.ts';
import * as mysql from '../../src/temporary-servers/mysql-fixtures.ts';
import * as postgres from '../../src/temporary-servers/postgres-fixtures.ts';
import { projectWith } from '../support/project-folder.ts';

/** Session 7 belongs to process 1. */
const PIDS = new Map([[7, 1]]);

function write(table: string, after: string, before: string | null = null): RowWrite {
  return { pid: 1, atMillis: 5, table, before, after };
}

it('keeps each inserted row once with its final values and omits updates to other rows', () => {
  const writes = [
    write('users', 'a'),
    write('users', 'x'),
    write('users', 'b', 'a'),
    write('users', 'c', 'b'),
    write('users', 'x'),
    write('carts', 'y', 'x'),
  ];
  expect(applyUpdates(writes)).toEqual({
    rows: [
      { table: 'users', after: 'c' },
      { table: 'users', after: 'x' },
    ],
    omitted: [{ table: 'carts', omission: 'update' }],
  });
});

describe('PostgreSQL', () => {
  it("reads the clients' writes from the server log", async () => {
    const lines = [7, 8].map(
      (session) => `LOG:  barksim-write ${JSON.stringify({ ...write('users', 'é'), pid: undefined, session })}`,
    );
    const folder = projectWith({ log: ['LOG:  ready', ...lines].join('\n') });
    expect(await postgres.readWrites(path.join(folder, 'log'), PIDS)).toEqual([write('users', 'é')]);
  });

  it.each([
    [[], ''],
    [['insert;'], 'set session_replication_role = replica;\ninsert;\nsetval;\n'],
  ])('saves the accepted statements %j', (inserts, text) => {
    const run = (): string => JSON.stringify({ inserts, sequences: ['setval;'], omitted: [] });
    expect(postgres.exportFixtures([write('users', 'b', 'a')], run)).toEqual({
      option: 'sql',
      text,
      rowCount: inserts.length,
      omitted: [{ table: 'users', omission: 'update' }],
    });
  });
});

describe('MySQL', () => {
  function administrator(run: (sql: string) => unknown[][], attempt?: (sql: string) => unknown): MysqlAdministrator {
    return { run, attempt } as unknown as MysqlAdministrator;
  }

  /** Returns the statements that watch the table `shop.users`, which has one column. */
  function watch(type: string, triggers: string[] = []): string[] {
    const statements: string[] = [];
    const catalog: Record<string, string[][]> = {
      tables: [['shop', 'users']],
      columns: [
        ['shop', 'users', 'a', type],
        ['shop', 'carts', 'other', type],
        ['blog', 'users', 'other', type],
      ],
      triggers: triggers.map((name) => ['shop', name]),
    };
    mysql.watchTables(
      administrator(
        (sql) => catalog[/information_schema\.(\w+)/.exec(sql)![1]!]!,
        (sql) => statements.push(sql),
      ),
    );
    return statements;
  }

  it.each([
    ['blob', 'hex(new.`a`)'],
    ['bit', 'new.`a` + 0'],
    ['timestamp', 'convert_tz(new.`a`'],
    ['text', 'convert(new.`a` using'],
  ])('logs a %s column with %s', (type, expression) => {
    const [onInsert, onUpdate] = watch(type);
    expect(onInsert).toContain(expression);
    expect(onInsert).not.toMatch(/old\.|other/);
    expect(onUpdate).toContain(expression.replace('new', 'old'));
  });

  it('replaces the triggers only if the columns have changed', () => {
    const triggers = watch('text').map((sql) => /barksim_\w+/.exec(sql)![0]);
    expect(watch('text', triggers)).toEqual([]);
    expect(watch('blob', triggers).map((sql) => sql.split(' ')[0])).toEqual([
      'drop',
      'drop',
      'drop',
      'create',
      'create',
      'create',
    ]);
  });

  it("reads the clients' writes as one line each", () => {
    const rows = [
      ['7', '5', 'users', null, '610A'],
      ['8', '5', 'users', null, '61'],
      ['7', '5', 'users', '61', '62'],
    ];
    expect(
      mysql.readWrites(
        administrator(() => rows),
        PIDS,
      ),
    ).toEqual([write('users', 'a\\n'), write('users', 'b', 'a')]);
  });

  it('inserts a row after the one that it refers to, and says why it omits the others', () => {
    const codes: Record<string, string | undefined> = {
      carts: '1452',
      users: undefined,
      gifts: '1452',
      tags: '1062',
      extra: '1146',
      logs: '1406',
    };
    const attempt = (sql: string): object => {
      const table = sql.split('`')[1]!;
      if (table === 'users') codes['carts'] = undefined;
      return codes[table] === undefined ? {} : { error: { code: codes[table] } };
    };
    const writes = Object.keys(codes).map((table) => write(table, 'id = 1'));
    const { text, rowCount, omitted } = mysql.exportFixtures(
      writes,
      administrator(() => [], attempt),
      'shop',
    );
    expect(text.split('\n').slice(1)).toEqual([
      'insert into `users` set id = 1;',
      'insert into `carts` set id = 1;',
      '',
    ]);
    expect(rowCount).toBe(2);
    expect(omitted.map(({ table, omission }) => `${table} ${omission}`)).toEqual([
      'gifts dangling',
      'tags conflict',
      'extra no-table',
      'logs invalid',
    ]);
  });
});

describe('MongoDB', () => {
  const documents = [{ _id: 0 }, { _id: 1 }, { _id: 2 }];
  const q = { name: 'ann' };
  const u = { $set: { age: 1 } };
  const insertOf = (_id: number): object => ({ insert: 'users', documents: [{ _id }] });
  const updateOf = (more: object): object => ({ update: 'users', updates: [{ q: { ...q, ...more }, u }] });

  it.each<[string, string, BsonDocument, BsonDocument, object[]]>([
    ['insert', 'replayed one document at a time', { documents }, {}, [0, 1, 2].map(insertOf)],
    ['insert', 'replayed up to its first error', { documents }, { writeErrors: [{ index: 1 }] }, [insertOf(0)]],
    [
      'insert',
      'replayed past an error if it is unordered',
      { documents, ordered: false },
      { writeErrors: [{ index: 1 }] },
      [0, 2].map(insertOf),
    ],
    ['insert', 'skipped if it failed', { documents }, { ok: 0 }, []],
    [
      'update',
      'replayed with the upserted id',
      {
        updates: [
          { q, u },
          { q, u },
        ],
      },
      { n: 2, upserted: [{ index: 1, _id: 9 }] },
      [updateOf({}), updateOf({ _id: 9 })],
    ],
    ['update', 'skipped if nothing matched', { updates: [{ q, u }] }, { n: 0 }, []],
    [
      'findAndModify',
      'replayed on the same document',
      { query: q, update: u },
      { lastErrorObject: { n: 1 }, value: { _id: 9 } },
      [updateOf({ _id: 9 })],
    ],
    ['findAndModify', 'skipped if nothing matched', { update: u }, { lastErrorObject: { n: 0 } }, []],
    ['findAndModify', 'skipped if it removes a document', { remove: true }, { lastErrorObject: { n: 1 } }, []],
    [
      'createIndexes',
      'replayed only for unique indexes',
      { indexes: [{ name: 'a' }, { unique: true }] },
      {},
      [{ createIndexes: 'users', indexes: [{ unique: true }] }],
    ],
  ])('`%s` is %s', (name, _claim, body, reply, writes) => {
    expect(writesOf({ name, collection: 'users', body } as MongoCommand, reply)).toEqual(writes);
  });
});
