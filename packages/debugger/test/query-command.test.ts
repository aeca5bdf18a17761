/** Tests how `query` picks a database. `servers/test/postgres/failure.long.test.ts` queries a real one. */
import { looksLikeSql } from '@barksim/wire';
import { expect, it } from 'vitest';
import type { CommandContext } from '../src/session/command.ts';
import { query } from '../src/session/commands/query.ts';

/** Each database replies with its name and the query that it received. */
function ask(databases: Readonly<Record<string, string>>, text: string): unknown {
  const nodes = Object.entries(databases).map(([name, language]) => {
    const isQuery = (asked: string): boolean => looksLikeSql(asked) === (language === 'sql');
    const inspector = { isQuery, query: (_state: unknown, asked: string) => [`${name}: ${asked}`] };
    return { name, isUp: true, nodeKind: { inspector } };
  });
  const context = { cursor: { world: { nodes, results: { secrets: { mask: String } } } } } as unknown as CommandContext;
  return query.run(context, text.split(' '), `query ${text}`);
}

it.each([
  ['SELECT * from account', 'db: SELECT * from account'],
  ['set search_path = shop; table account', 'db: set search_path = shop; table account'],
  ['GET user:1', 'cache: GET user:1'],
  ['cache select 1', 'cache: select 1'],
])('routes %s by its query language, unless a node is given', (text, reply) => {
  expect(ask({ cache: 'redis', db: 'sql' }, text)).toEqual([reply]);
});

it('sends every query to the database if there is only one', () => {
  expect(ask({ db: 'sql' }, 'call report()')).toEqual(['db: call report()']);
});

it('asks for a node if two databases use the same language', () => {
  expect(() => ask({ cache: 'redis', db1: 'sql', db2: 'sql' }, 'select 1')).toThrow('one of the nodes db1, db2 before');
});
