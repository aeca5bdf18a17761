/** barksim's requests to Redis and Sentinel, and how it reads their replies. Each server is a script. */
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { redisSentinel, redisServer, type RedisOptions } from '../../src/index.ts';
import * as launch from '../../src/redis/launch.ts';
import { createProtocol, query } from '../../src/redis/redis-protocol.ts';
import { followRole } from '../../src/redis/replication.ts';
import { tablesOfKeys } from '../../src/redis/tables.ts';
import { recipeOf } from '../scripted/recipe-of.ts';
import { placeOf, recordingHost } from '../scripted/recording-host.ts';
import { answering, scriptedLink } from '../scripted/scripted-server.ts';

type Value = string | readonly Value[];

function encode(value: Value): string {
  return typeof value === 'string'
    ? `$${value.length}\r\n${value}\r\n`
    : `*${value.length}\r\n${value.map(encode).join('')}`;
}

const replying = (reply: string) => scriptedLink(answering(() => reply)).link;

it.each<[RedisOptions, string]>([
  [{}, '--save  --appendonly yes --appendfsync always'],
  [
    { persistence: 'never', settings: { hz: 5, activerehashing: false } },
    '--save  --hz 5 --activerehashing no --appendonly no',
  ],
])('turns the options %j into arguments', (options, args) => {
  const spy = vi.spyOn(launch, 'describeRedis');
  onTestFinished(() => spy.mockRestore());
  redisServer(options);
  expect(spy.mock.lastCall![3].join(' ')).toBe(args);
});

describe('a session', () => {
  const commandOf = (text: string): string => encode(text.split(' '));

  /** Returns what the server receives when the bytes arrive all together, and when they arrive one by one. */
  function relay(bytes: string): string[] {
    const session = createProtocol(replying('')).openSession!('client');
    return [[bytes], bytes.split('')].map((pieces) => pieces.map((piece) => session.adaptInput!(piece)).join(''));
  }

  it.each([
    ['auth secret', 'AUTH default secret'],
    ['AUTH ann secret', 'AUTH default secret'],
    ['HELLO 3 AUTH ann secret', 'HELLO 3 AUTH default secret'],
  ])('sends %s as %s', (command, sent) => {
    expect(relay(commandOf(command))).toEqual([commandOf(sent), commandOf(sent)]);
  });

  it.each([
    commandOf('GET auth'),
    encode(['SET', 'log', commandOf('AUTH secret')]),
    encode(['SET', 'log', commandOf('HELLO 3 AUTH ann secret')]),
    'SET a "b c"\r\n*0\r\nPING\n\n',
  ])('does not change %j', (bytes) => {
    expect(relay(bytes)).toEqual([bytes, bytes]);
  });
});

it.each([
  [':1\r\n', ['1']],
  ['$-1\r\n', ['(nil)']],
  [encode(['\xc3\xa4', []]), ['"ä"', '(empty)']],
  ['', ['no reply: the server is busy, or the command would block']],
])('shows the reply %j in the debugger', (reply, lines) => {
  expect(query(replying(reply), 'GET a')).toEqual(lines);
});

describe('a snapshot', () => {
  it.each([
    ['list', ['\xc3\xa4', '\xff'], [{ value: 'ä' }, { value: '\xff' }]],
    [
      'zset',
      ['ann', '1', 'bob', '2'],
      [
        { member: 'ann', score: '1' },
        { member: 'bob', score: '2' },
      ],
    ],
    ['hash', ['name', 'ann', 'age', '7'], [{ value: { name: 'ann', age: '7' } }]],
    ['hash', ['name', 'ann', 'id7', 'b'], [{ value: { name: 'ann' } }, { field: 'id7', value: 'b' }]],
    ['stream', ['task', 'a', 'task', 'b'], [{ value: { task: 'a' } }, { value: { task: 'b' } }]],
  ])('converts a %s with %j to rows', (type, words, rows) => {
    expect(tablesOfKeys([{ database: 0, key: 'cart:7', type, words }])).toEqual({
      'cart:*': rows.map((row) => ({ key: 'cart:7', ...row })),
    });
  });

  it('omits stream entry ids, and passes errors on', () => {
    const keys = encode([['1', 'jobs', 'stream', [['17-0', ['task', 'a']]]]]);
    expect(createProtocol(replying(keys)).readTables!(0)).toEqual({
      jobs: [{ key: 'jobs', database: 1, value: { task: 'a' } }],
    });
    expect(createProtocol(replying('-LOADING\r\n')).readTables!(0)).toBe('LOADING');
  });
});

describe('replication', () => {
  const replica = (state: string): string[] => ['slave', '10.0.0.1', '6379', state];

  function follow(role: string[]) {
    const server = { role };
    const { host, node } = recordingHost(placeOf(1, 2));
    const { link } = scriptedLink(answering(() => encode(server.role)));
    return { server, node, protocol: followRole({ readTables: () => ({ own: [] }) }, link, host, 6379) };
  }

  it.each([
    [['master'], true, true],
    [replica('connected'), true, true],
    [replica('sync'), true, false],
    [replica('sync'), false, true],
    [[], false, false],
  ])('with the role %j (no fault so far: %s), a server is ready: %s', (role, isUndisturbed, isReady) => {
    const { protocol, node } = follow(role);
    node.isUndisturbed = isUndisturbed;
    expect(protocol.isReady!()).toBe(isReady);
  });

  it('reports each role change, and only reads tables from a primary', () => {
    const { server, protocol, node } = follow(replica('connected'));
    protocol.isReady!();
    const become = (role: string[]): unknown[] => {
      server.role = role;
      protocol.openSession!('sentinel').fromClient!('REPLICAOF');
      protocol.afterInput!(false);
      return [protocol.isReplica(), protocol.readTables!(0), node.notes.splice(0), node.coverage.splice(0)];
    };
    expect(become(['master'])).toEqual([false, { own: [] }, ['is now a primary'], ['database/promotion']]);
    expect(become(['master'])).toEqual([false, { own: [] }, [], []]);
    expect(become(replica('sync'))).toEqual([true, {}, ['is now a replica of db1, whose data replaces its own'], []]);
  });

  it('makes the other nodes follow the first one', () => {
    const setup = recipeOf(() => redisServer({ replication: true })).describe();
    expect([0, 1].map((index) => setup.forNode!(placeOf(index, 2)).files!['redis.conf'])).toEqual([
      'repl-diskless-sync-delay 0\n',
      'repl-diskless-sync-delay 0\nreplicaof 10.0.0.1 6379\n',
    ]);
  });

  it('tells a Sentinel about all nodes, with a majority as its quorum', () => {
    const setup = recipeOf(() =>
      redisSentinel('redis:6380', { name: 'main', settings: { 'failover-timeout': 9 } }),
    ).describe();
    const place = { ...placeOf(1, 5), peers: ['db1', 'db2', 'db3'], hosts: { redis: ['db4', 'db5'] } };
    const zeros = '0'.repeat(39);
    expect(setup.forNode!(place).files!['redis.conf']!.trim().split('\n')).toEqual([
      `sentinel myid ${zeros}2`,
      'sentinel monitor main 10.0.0.4 6380 2',
      'sentinel down-after-milliseconds main 1500',
      'sentinel failover-timeout main 9',
      'sentinel known-replica main 10.0.0.5 6380',
      `sentinel known-sentinel main 10.0.0.1 26379 ${zeros}1`,
      `sentinel known-sentinel main 10.0.0.3 26379 ${zeros}3`,
    ]);
    expect(() => setup.forNode!(placeOf())).toThrow('cannot watch redis:6380');
  });
});
