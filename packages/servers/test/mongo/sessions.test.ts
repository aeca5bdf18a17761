/** Tests how barksim reads MongoDB commands and sends its own queries, using a scripted server. */
import { describe, expect, it } from 'vitest';
import { SECOND } from '@barksim/sim-core';
import { encodeMessage, readMessage, type BsonDocument } from '@barksim/wire/mongo';
import { mongoServer, type MongoOptions } from '../../src/index.ts';
import type { LiveServer } from '../../src/live/live-server.ts';
import { renamingMember } from '../../src/mongo/member-name.ts';
import { MONGO_MIGRATION } from '../../src/mongo/main.ts';
import type { MongoProtocol } from '../../src/mongo/mongo-protocol.ts';
import { parseQuery } from '../../src/mongo/shell-query.ts';
import { recipeOf } from '../scripted/recipe-of.ts';
import { recordingHost } from '../scripted/recording-host.ts';
import { answering, scriptedLink } from '../scripted/scripted-server.ts';

const found = (...firstBatch: BsonDocument[]): BsonDocument => ({ cursor: { firstBatch, id: 0 }, ok: 1 });
const failed = (code: number): BsonDocument => ({ ok: 0, code, codeName: 'Bad', errmsg: 'no' });
const TRANSACTION = { lsid: { id: 'a' }, txnNumber: 1, autocommit: false };
const INSERT = { insert: 'jobs', documents: [{ _id: 1 }] };
const BEGIN = { ...INSERT, ...TRANSACTION, startTransaction: true };

/** `answer` replies to barksim's own commands, which are collected in `asked`. `run` simulates a client command. */
function start(
  answer: (command: BsonDocument) => BsonDocument | undefined = () => found(),
  options: MongoOptions = {},
) {
  const asked: BsonDocument[] = [];
  const { link } = scriptedLink(
    answering((bytes) => {
      asked.push(readMessage(bytes).body);
      const reply = answer(asked.at(-1)!);
      return reply && encodeMessage(reply);
    }),
  );
  const { host, node } = recordingHost();
  const protocol = recipeOf(() => mongoServer(options)).createProtocol(link, host, undefined, {}) as MongoProtocol;
  const session = protocol.openSession('app');
  const run = (command: BsonDocument, reply: BsonDocument = { ok: 1 }, $db = 'test'): void => {
    session.fromClient!(encodeMessage({ ...command, $db }));
    session.fromServer!(encodeMessage(reply));
    protocol.afterInput();
  };
  return { protocol, link, node, asked, run };
}

describe('a session', () => {
  it.each<[BsonDocument, BsonDocument, object, boolean]>([
    [{ find: 'jobs' }, found(), { isFailed: false }, true],
    [{ find: 'jobs' }, found({ a: 1 }), { returned: { count: 1 } }, true],
    [INSERT, { n: 1, ok: 1 }, { accesses: [{}] }, true],
    [{ ping: 1 }, { ok: 1 }, { isFailed: false }, false],
    [{ createIndexes: 'jobs' }, { ok: 1 }, { isFailed: false }, false],
    [{ createIndexes: 'jobs' }, failed(2), { isFailed: true }, true],
    [{ getMore: 1, collection: 'jobs' }, found(), { isFailed: false }, false],
  ])('describes %j with the reply %j', (command, reply, fact, isInStory) => {
    const { run, node } = start();
    run({ hello: 1 });
    run(command, reply);
    expect([node.facts, node.notes.length > 0]).toMatchObject([[fact], isInStory]);
  });

  it('runs the checks after a commit, and not after a read or an abort', () => {
    const { protocol, run, node } = start(() => found({ _id: 1 }), { always: { none: 'db.jobs.find()' } });
    for (const command of [
      BEGIN,
      { abortTransaction: 1, ...TRANSACTION },
      { find: 'jobs' },
      BEGIN,
      { commitTransaction: 1, ...TRANSACTION },
    ])
      run(command);
    expect(node.violations.map(({ seen }) => seen)).toEqual([
      'db1 returns { _id: 1 }',
      'db1 returns { _id: 1 } after transaction 3 from app commits',
    ]);
    expect(protocol.watch.sessions.size).toBe(1);
  });

  it.each([
    [SECOND - 1, [], []],
    [SECOND, [TRANSACTION], []],
    [SECOND, [], ['transaction 1 from app rolls back because its session ends']],
  ])('after %i µs, while the server has the transactions %j, shows %j', (micros, open, notes) => {
    const { protocol, run, node } = start(() => found(...open));
    run(BEGIN);
    node.nowMicros = micros;
    protocol.afterInput();
    expect(node.notes.slice(1)).toEqual(notes);
  });
});

describe('a check', () => {
  const query = parseQuery('db.jobs.find({ due: 1 })');

  it.each([
    ['no-reply', []],
    ['no-reply', [failed(11_600)]],
    ['data', [failed(2), { ok: 1 }]],
    ['invalid', [failed(2), failed(2)]],
    ['absent', [found(), found()]],
    ['no-rows', [found(), found({ name: 'jobs' }), found()]],
    ['rows', [found({ due: 1 }), found({ name: 'jobs' }), found()]],
  ])('returns %s after the replies %j', (type, replies) => {
    expect(start(() => replies.shift()).protocol.checkReader.answer(query).type).toBe(type);
  });

  it('keeps looking for each collection and field until it exists', () => {
    const { protocol, asked } = start((command) => ('listCollections' in command ? found({ name: 'jobs' }) : found()));
    protocol.checkReader.answer(query);
    protocol.checkReader.answer(query);
    expect(Object.fromEntries(protocol.checkReader.hasExisted)).toEqual({
      'the collection jobs': true,
      'the field jobs.due': false,
    });
    expect(asked.filter((command) => 'listCollections' in command)).toHaveLength(1);
  });

  it.each<[MongoOptions, BsonDocument, string]>([
    [{}, INSERT, 'majority'],
    [{}, { ...INSERT, writeConcern: { w: 1 } }, 'local'],
    [{}, { endSessions: [], writeConcern: { w: 0 } }, 'majority'],
    [{ replicaSet: false }, INSERT, 'local'],
  ])('with %j, after %j, reads at the level %s', (options, command, level) => {
    const { protocol, run, asked } = start(undefined, options);
    run(command);
    protocol.checkReader.answer(query);
    expect(asked[0]).toMatchObject({ readConcern: { level } });
  });
});

it('includes the collections from every database that clients use in a snapshot', () => {
  const $oid = 'ab'.repeat(12);
  const { protocol, run } = start((command) =>
    'listCollections' in command
      ? found({ name: 'jobs' }, { name: 'system.views' })
      : found({ owners: [{ id: { $oid } }, null] }),
  );
  for (const database of ['shop', 'local']) run(INSERT, undefined, database);
  run({ ping: 1 }, undefined, 'admin');
  const rows = [{ owners: [{ id: $oid }, null] }];
  expect(protocol.readTables()).toEqual({ jobs: rows, 'shop.jobs': rows });
});

it.each([
  [found({ a: 1 }), ['{ a: 1 }', '(1 document)']],
  [{ cursor: { firstBatch: [], id: 7 }, ok: 1 }, ['the result is larger than 16 MB']],
  [failed(2), ['error Bad: no']],
])('shows the reply %j in the debugger', (reply, lines) => {
  const { protocol, link, asked } = start(() => reply);
  expect(protocol.query(link, 'db.jobs.find()')).toEqual(lines);
  expect(asked).toMatchObject([{ aggregate: 'jobs' }]);
});

it("inserts the node's name only into the reply to hello", () => {
  const rename = (body: BsonDocument) => readMessage(renamingMember('db')(encodeMessage(body))).body;
  expect(rename({ me: '127.0.0.1:1', primary: '127.0.0.1:1' })).toEqual({
    me: 'db:1',
    primary: 'db:1',
    hosts: ['db:1'],
  });
  expect(rename({ address: '127.0.0.1' })).toEqual({ address: '127.0.0.1' });
});

it('sets up the replica set and the user, and inserts documents in batches of 100', () => {
  const documents = Array.from({ length: 200 }, (_, _id) => ({ _id }));
  const content = {
    port: 1,
    database: 'shop',
    replicaSet: 'rs0',
    user: 'ann',
    password: 'a',
    collections: [['jobs', documents]],
  } as const;
  const setUp = (codeOfCreate: number): BsonDocument[] => {
    const { link, asked } = start((command) => ('create' in command ? failed(codeOfCreate) : found()));
    const server = { link, waitUntil() {} } as unknown as LiveServer;
    MONGO_MIGRATION.begin!(server, content);
    MONGO_MIGRATION.end!(server, content);
    return asked;
  };
  // This error code means that the collection already exists.
  expect(setUp(48)).toMatchObject([
    { replSetInitiate: { _id: 'rs0' } },
    { createUser: 'ann', $db: 'admin' },
    { createUser: 'ann', $db: 'shop' },
    { create: 'jobs' },
    { documents: documents.slice(0, 100) },
    { documents: documents.slice(100) },
  ]);
  expect(() => setUp(2)).toThrow('mongoServer() cannot run');
});
