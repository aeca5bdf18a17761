/** How the servers fail if a scenario says so. */
import { beforeEach, expect, it } from 'vitest';
import { redisServer } from '../../src/index.ts';
import { needRedis } from '../installed-servers.ts';
import { printedBy } from '../run-client.ts';

beforeEach(needRedis);

const CLIENT = `
  import net from 'node:net';
  const ask = () => new Promise((resolve) => {
    const socket = net.connect(6379, 'server');
    let reply = '';
    socket.write('PING\\r\\n');
    socket.on('data', (bytes) => {
      reply += bytes;
      if (reply.endsWith('\\n')) resolve(reply.trim());
    });
    socket.on('end', () => resolve('end after ' + reply));
    socket.on('error', ({ code }) => resolve(code));
    socket.setTimeout(4_000, () => resolve('no reply'));
  });
  const start = performance.now();
  console.log(await ask(), performance.now() - start > 50 ? 'late' : 'at once');
`;

it.each([
  ['no failure', '+PONG at once'],
  ['stall', 'no reply late'],
  ['delay', '+PONG late'],
  ['truncate', 'end after +PO at once'],
  ['refuse', 'ECONNREFUSED at once'],
])('%s: a client sees "%s"', async (failure, seen) => {
  expect(await printedBy(CLIENT, redisServer({ failures: { [failure]: 1 } }), 6379)).toEqual([seen]);
});
