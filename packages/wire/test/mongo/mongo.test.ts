import { expect, it } from 'vitest';
import { CLOSED } from '../../src/calls/call.ts';
import { summarizePacket } from '../../src/detector.ts';
import { encodeDocument, encodeInt32, type BsonDocument } from '../../src/mongo/bson.ts';
import { accessOf } from '../../src/mongo/collection-access.ts';
import { commandOf } from '../../src/mongo/command.ts';
import { encodeMessage } from '../../src/mongo/messages.ts';
import { conflicts } from '../../src/sql/table-access.ts';
import { eventsOf, linesOf, type Step } from '../connection.ts';

const FIND = { find: 'accounts', filter: { _id: 1 }, limit: 1 };
const UPDATE = { update: 'accounts', updates: [{ q: { _id: 1 }, u: { $set: { balance: 90 } } }] };
const IN_TRANSACTION = { lsid: { id: 'a' }, txnNumber: 1, autocommit: false };

const found = (...firstBatch: BsonDocument[]): BsonDocument => ({ cursor: { firstBatch } });
const withMoreToCome = (message: string): string => `${message.slice(0, 16)}\x02${message.slice(17)}`;

function exchange(command: BsonDocument, reply: BsonDocument = {}): Step[] {
  return [
    ['client', encodeMessage({ ...command, $db: 'shop' })],
    ['server', encodeMessage({ ok: 1, ...reply })],
  ];
}

it.each([1, Infinity])('formats commands as driver method calls, in %d-byte chunks', (pieceBytes) => {
  const steps = [
    ...exchange(FIND, found({ _id: 1 })),
    ...exchange(UPDATE, { n: 1, nModified: 0 }),
    ...exchange({ insert: 'log', documents: [{}] }, { n: 0, writeErrors: [{ code: 11_000, errmsg: 'duplicate' }] }),
  ];
  expect(linesOf(steps, { pieceBytes })).toEqual([
    'find accounts to peer: accounts.findOne({ _id: 1 })',
    'reply accounts.findOne({ _id: 1 }) -> 1 document',
    'update accounts to peer: accounts.updateOne({ _id: 1 }, { $set: { balance: 90 } })',
    'reply accounts.updateOne({ _id: 1 }, { $set: { balance: 90 } }) -> 1 matched, 0 modified',
    'insert log to peer: log.insertOne({})',
    'reply log.insertOne({}) -> error 11000: duplicate!',
  ]);
});

it('reads a sequence of documents', () => {
  const sequence = `documents\0${encodeDocument({ a: 1 })}${encodeDocument({ a: 2 })}`;
  const rest = `${encodeMessage({ insert: 'log' }).slice(4)}\x01${encodeInt32(4 + sequence.length)}${sequence}`;
  expect(summarizePacket(encodeInt32(4 + rest.length) + rest)).toBe('log.insertMany([{ a: 1 }, { a: 2 }])');
});

it('treats a write as a commit only outside a transaction', () => {
  const commands = [FIND, UPDATE, { ...UPDATE, ...IN_TRANSACTION }, { commitTransaction: 1, ...IN_TRANSACTION }];
  const events = eventsOf(commands.flatMap((command) => exchange(command)));
  const commits = events.flatMap((event) => (event.type === 'call' ? event.call.isCommit : []));
  expect(commits).toEqual([false, true, false, true]);
});

it('emits no calls for heartbeats or unacknowledged commands', () => {
  const steps: Step[] = [
    ...exchange({ hello: 1 }),
    ['client', withMoreToCome(encodeMessage(UPDATE))],
    ['client', encodeMessage({ hello: 1, maxAwaitTimeMS: 10_000 })],
    ['server', withMoreToCome(encodeMessage({ ok: 1 })).repeat(2)],
    ['end', CLOSED],
  ];
  expect(linesOf(steps)).toEqual(['login to peer: hello', 'reply hello -> done']);
});

it('reports a refused login', () => {
  const steps = exchange({ saslStart: 1 }, { ok: 0, code: 18, codeName: 'AuthenticationFailed', errmsg: 'no' });
  expect(eventsOf([...steps, ['end', CLOSED]]).at(-1)).toEqual({
    type: 'refusal',
    reason: 'error AuthenticationFailed: no',
  });
});

it('masks and reports the values of sensitive fields', () => {
  const steps = exchange({ find: 'users', filter: { 'keys.apiKey': { $in: ['abc'] } } }, found({ password: 'defg' }));
  expect(eventsOf(steps).flatMap((event) => (event.type === 'secret' ? event.value : []))).toEqual(['abc', 'defg']);
  expect(summarizePacket(steps[0]![1])).toBe("users.find({ 'keys.apiKey': { $in: ['***'] } })");
  expect(summarizePacket(steps[1]![1], 'client')).toBe("{ password: '****' }");
});

it.each([
  [{ update: 'users', updates: [{ q: {}, u: { $set: { 'apiKeys.0': 'abc' } } }] }, { ok: 1 }],
  [{ update: 'users', updates: [{ q: {}, u: { $set: { 'apiKeys.$[old]': 'abc' } } }] }, { ok: 1 }],
  [
    { distinct: 'users', key: 'apiKey' },
    { ok: 1, values: ['abc'] },
  ],
])('reports the secret in %j', (command, reply) => {
  expect(eventsOf(exchange(command, reply))).toContainEqual({ type: 'secret', value: 'abc' });
});

it('reports a binary secret as bytes, in base64, and as programs print it', () => {
  const reported = (document: BsonDocument): string[] =>
    eventsOf(exchange(FIND, found(document))).flatMap((event) => (event.type === 'secret' ? event.value : []));
  const binary = { $binary: { base64: '/2Fi', subType: '00' } };
  const $uuid = '3b241101-e2bb-4255-8caf-4136c566a962';
  expect(reported({ passwordHash: binary, picture: binary })).toEqual(['\xffab', '/2Fi', 'ff6162']);
  expect(reported({ apiKey: { $uuid } })).toContain($uuid);
});

it('detects whether a read saw the document that an update changes', () => {
  const read = (_id: number) => accessOf(commandOf({ ...FIND, filter: { name: 'Ann' } }), found({ _id, balance: 5 }))!;
  expect([1, 2].map((id) => conflicts(read(id), accessOf(commandOf(UPDATE), {})!))).toEqual([true, false]);
});
