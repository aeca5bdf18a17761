import { describe, expect, it } from 'vitest';
import { CLOSED } from '../../src/calls/call.ts';
import { summarizePacket } from '../../src/detector.ts';
import { maskText } from '../../src/masks/mask.ts';
import { encodeLogin } from '../../src/mysql/login.ts';
import { encodePacket, encodeQuery, encodeRefusal } from '../../src/mysql/packets.ts';
import { PasswordRemover } from '../../src/mysql/password-remover.ts';
import { toStandardForm } from '../../src/mysql/standard-form.ts';
import { secretsOfStatement } from '../../src/sql/secret-values.ts';
import { kindOfStatement } from '../../src/sql/statement-kind.ts';
import { eventsOf, linesOf, type Step } from '../connection.ts';
import { CAPTURES } from './captures.ts';

const stepsOf = (turns: readonly string[]): Step[] =>
  turns.map((bytes, turn) => [turn % 2 === 0 ? 'client' : 'server', bytes]);

describe.each(Object.entries(CAPTURES))('%s', (_name, turns) => {
  const steps = stepsOf(turns);
  const login = turns[2]!;

  it.each([1, Infinity])('parses statements and their results, in %d-byte chunks', (pieceBytes) => {
    expect(linesOf(steps, { pieceBytes }).filter((line) => /^reply (?!SET)/.test(line))).toEqual([
      'reply log in to shop -> done',
      'reply start transaction -> done',
      "reply insert into t (id, note) values (-1, 'it''s ü?') -> 1 row",
      "reply update t set password = '********' where id = -1 -> 1 row",
      expect.stringContaining('values (-1) -> error 1062: Duplicate entry'),
      'reply commit -> done',
      "reply select id, NULL a, timestamp '2020-01-02 03:04:05' b from t -> 1 row",
      'reply select note from t; delete from t -> 1 row',
    ]);
  });

  it('decodes binary and text rows', () => {
    const bodies = eventsOf(steps).flatMap((event) => (event.type === 'reply' && event.describe().reply?.body) || []);
    expect(bodies).toEqual(["(id -1, a NULL, b '2020-01-02 03:04:05')", "(note 'it''s ü?')"]);
  });

  it('identifies the calls that commit, even after a failed statement', () => {
    const commits = eventsOf(steps).flatMap((event) =>
      event.type === 'call' && event.call.isCommit ? event.call.kind : [],
    );
    expect(commits).toEqual(['COMMIT (after INSERT t) to peer', 'DELETE t to peer']);
  });

  it('finds sensitive column values and the password hash', () => {
    expect(eventsOf(steps)).toContainEqual({ type: 'secret', value: 'hunter22' });
    expect(maskText(login)).toContain(`${'*'.repeat(20)}shop`);
  });

  it('summarizes individual packets', () => {
    const lines = steps.map(([from, bytes]) => summarizePacket(bytes, from === 'client' ? 'server' : 'client'));
    expect(lines).toEqual(expect.arrayContaining(['greeting', 'log in', 'commit', 'OK', 'a result with note']));
  });

  it('strips the password from byte-by-byte input, and leaves commands unchanged', () => {
    const remover = new PasswordRemover();
    const filter = (bytes: string): string => Array.from(bytes, (byte) => remover.filter(byte)).join('');
    expect(filter(login)).toContain('shop\0\0shop\0');
    expect(filter(encodePacket(3, 'the hash of another method'))).toBe(encodePacket(3, ''));
    expect(filter(turns.at(-2)!)).toBe(turns.at(-2));
  });
});

it('asks the client for a hash if the server wants an encrypted password', () => {
  expect(new PasswordRemover().filterReply(encodePacket(2, '\xfesha256_password\0salt'))).toBe(
    encodePacket(2, '\xfecaching_sha2_password\0salt'),
  );
});

it('does not treat a write as a commit if autocommit is off', () => {
  const greeting = Object.values(CAPTURES)[0]![1]!;
  const turns = ['', greeting, encodeLogin('root', ''), encodePacket(2, '\0'.repeat(7)), encodeQuery('delete from t')];
  expect(eventsOf(stepsOf(turns)).at(-1)).toMatchObject({ call: { kind: 'DELETE t to peer', isCommit: false } });
});

it('treats an error sent instead of the greeting as a refusal', () => {
  const events = eventsOf([
    ['server', encodeRefusal(1040, 'Too many connections')],
    ['end', CLOSED],
  ]);
  expect(events).toContainEqual({ type: 'refusal', reason: 'error 1040: Too many connections' });
});

it.each([
  ['select `shop`.`User`.`id` from `shop`.`User` where a = ?;', 'select "User"."id" from "User" where a = $1'],
  [String.raw`select 'a\'?', 'b''c', "d""'", ? # why?`, `select 'a''?', 'b''c', 'd"''', $1 -- why?`],
])('normalizes %s', (sql, text) => {
  expect(toStandardForm(sql, 'shop')).toEqual({ text, parameterCount: 1 });
});

it.each([
  ['insert ignore into t values (1) on duplicate key update a = 1', 'INSERT t', true],
  ['replace into t values (1)', 'REPLACE t', true],
  ['select replace (a, 1, 2) from t', 'SELECT t', false],
  ['select get_lock($1, 5)', 'SELECT get_lock', false],
])('classifies %s', (sql, name, isWrite) => {
  expect(kindOfStatement(sql)).toMatchObject({ name, isWrite });
});

it.each([
  "insert low_priority users (name, `password`) value ('Ann', 'abc')",
  "create user ann identified with 'caching_sha2_password' by 'abc'",
  "set password for 'ann'@'%' = 'abc'",
])('finds the password in %s', (sql) => {
  expect(secretsOfStatement({ text: toStandardForm(sql).text, values: [] })).toContain('abc');
});

it('passes compressed traffic through unchanged after the login', () => {
  const remover = new PasswordRemover();
  const loginWith = (hash: string): string => encodePacket(1, `\x20${'\0'.repeat(31)}shop\0${hash}`);
  const pieces = [`${loginWith('\x04hash')}\x05\0`, '\0\0\0', '\x01'];
  expect(pieces.map((piece) => remover.filter(piece))).toEqual([loginWith('\0'), '\x05\0\0\0\0', '\x01']);
});
