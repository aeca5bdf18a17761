/** Tests PostgreSQL parsing on handwritten bytes. The `servers` package tests it against the real server. */
import { describe, expect, it } from 'vitest';
import { PostgresConversation } from '../../src/postgres/conversation.ts';
import { encodeLogin, encodeMessage, isPostgresStart } from '../../src/postgres/messages.ts';
import type { SqlBatch } from '../../src/sql-sessions/conversation.ts';
import { eventsOf, linesOf, type Step } from '../connection.ts';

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

/** Feeds in a conversation one byte at a time, and returns the batches after the login. */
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

describe('a sensitive column value', () => {
  it('is reported as soon as its statement or row arrives', () => {
    const secrets: string[] = [];
    const conversation = new PostgresConversation({ onSecret: (value) => void secrets.push(value) });
    conversation.fromClient(LOGIN + parse('select api_key from a where password = $1') + execute('sent'));
    expect(secrets).toEqual(['sent']);
    const columns = encodeMessage('T', `\0\x01api_key\0${'\0'.repeat(18)}`);
    conversation.fromServer(ready('I') + columns + encodeMessage('D', oneValue('returned')));
    expect(secrets).toEqual(['sent', 'returned']);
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
      id: expect.stringMatching(/\/3$/),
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

  it('expects a reply to a Sync after a COPY, but not during one', () => {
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

it('names a COMMIT after the first write of its transaction, and marks the calls that commit writes', () => {
  const call = (bytes: string, status: 'I' | 'T'): Step[] => [
    ['client', bytes],
    ['server', ready(status)],
  ];
  const steps = [
    call(LOGIN, 'I'),
    call(simple('delete from item'), 'I'),
    call(simple('begin'), 'T'),
    call(simple('commit'), 'I'),
    call(simple('begin'), 'T'),
    call(parse('insert into payment values ($1)') + execute('1') + SYNC, 'T'),
    call(simple('delete from item'), 'T'),
    call(simple('commit'), 'I'),
  ].flat();
  const calls = eventsOf(steps).flatMap((event) => (event.type === 'call' ? event.call : []));
  expect(calls.map(({ kind, isCommit }) => (isCommit === true ? `${kind}!` : kind))).toEqual([
    'login to peer',
    'DELETE item to peer!',
    'BEGIN to peer',
    'COMMIT to peer',
    'BEGIN to peer',
    'INSERT payment to peer',
    'DELETE item to peer',
    'COMMIT (after INSERT payment) to peer!',
  ]);
});

it('gives each statement in a batch its own reply, and all statements in a transaction the same id', () => {
  const error = encodeMessage('E', 'SERROR\0C23505\0Mduplicate key\0\0');
  const steps: Step[] = [
    ['client', LOGIN],
    ['server', encodeMessage('K', '\0\0\0\x07\0\0\0\0') + ready('I')],
    ['client', simple('begin')],
    ['server', complete('BEGIN') + ready('T')],
    ['client', parse('insert into item values ($1)') + execute('1') + execute('1') + execute('2') + SYNC],
    ['server', complete('INSERT 0 1') + error + ready('E')],
    ['client', simple('commit') + simple('select 1')],
    ['server', complete('ROLLBACK') + ready('I') + complete('SELECT 0') + ready('I')],
  ];
  expect(linesOf(steps).filter((line) => line.startsWith('reply'))).toEqual([
    'reply log in to postgres -> done',
    'reply begin -> done',
    'reply insert into item values (1) -> 1 row',
    'reply insert into item values (1) -> error 23505: duplicate key!',
    'reply insert into item values (2) -> skipped after an error!',
    'reply commit -> rolled back!',
    'reply select 1 -> no rows',
  ]);
  const members = eventsOf(steps).flatMap((event) =>
    event.type === 'transaction' ? `${event.id} ${event.call.statement!.kind.name}` : [],
  );
  expect([...new Set(members)]).toEqual(['7/2 BEGIN', '7/2 INSERT item', '7/2 COMMIT']);
});
