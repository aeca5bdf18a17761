import { expect, it } from 'vitest';
import { SECOND } from '@barksim/sim-core';
import { redisServer } from '../../src/index.ts';
import { printedBy } from '../run-client.ts';

const CLIENT = `
  import net from 'node:net';
  import { setTimeout as sleep } from 'node:timers/promises';
  const ask = (...lines) => new Promise((resolve) => {
    const socket = net.connect(6379, 'server');
    let replies = '';
    socket.on('data', (bytes) => (replies += bytes)).on('end', () => resolve(replies.replaceAll('\\r\\n', ' ')));
    socket.write([...lines, 'QUIT'].map((line) => line + '\\r\\n').join(''));
  });
  await ask('SET text a', 'SET short b PX 3000', 'RPUSH list a b', 'HSET hash a 1', 'SADD set a', 'ZADD zset 1.5 a', 'DEL none');
  await sleep(5_000);
  console.log(await ask('MGET text short', 'LRANGE list 0 -1', 'HGETALL hash', 'SMEMBERS set', 'ZRANGE zset 0 -1 WITHSCORES'));
`;

it('keeps values of all types, and their expiry, when the power fails', async () => {
  const printed = await printedBy(CLIENT, redisServer(), 6379, [
    { kind: 'crash', nodes: [0], at: 1 * SECOND, until: 2 * SECOND },
  ]);
  expect(printed).toEqual(['*2 $1 a $-1 *2 $1 a $1 b *2 $1 a $1 1 *1 $1 a *2 $1 a $3 1.5 +OK']);
});

it('confirms no write that its journal has only in part, and starts again without it', async () => {
  const client = `
    import net from 'node:net';
    import { setTimeout as sleep } from 'node:timers/promises';
    for (const command of ['SET a 1', 'SET b 2', 'MGET a b']) {
      await sleep(3_000);
      const replies = await net.connect(6379, 'server').end(command + '\\r\\n').toArray().catch(() => []);
      console.log(replies.join('').replaceAll('\\r\\n', ' ') || 'no reply');
    }`;
  const printed = await printedBy(client, redisServer(), 6379, [
    { kind: 'call-fault', nodes: [0], action: 'cut-write', at: 0, until: 5 * SECOND },
    { kind: 'crash', nodes: [0], at: 7 * SECOND, until: 8 * SECOND },
  ]);
  expect(printed).toEqual(['no reply', '+OK', '*2 $-1 $1 2']);
});
