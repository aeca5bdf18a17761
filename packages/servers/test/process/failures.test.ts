/** Tests the `failures` option. The node injects these failures, so a scripted server is enough. */
import { expect, it, onTestFinished, vi } from 'vitest';
import { redisServer } from '../../src/index.ts';
import * as launch from '../../src/redis/launch.ts';
import { printedBy } from '../run-client.ts';
import { answering, output, scriptedSetup } from '../scripted/scripted-server.ts';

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
  const pong = answering(() => '+PONG\r\n');
  const setup = scriptedSetup(() => (request) => ({ listens: [6379], ...pong(request) }));
  const spy = vi.spyOn(launch, 'describeRedis').mockReturnValue(setup);
  onTestFinished(() => spy.mockRestore());
  const failures = failure === 'no failure' ? {} : { [failure]: 1 };
  expect(await printedBy(CLIENT, redisServer({ failures }), 6379)).toEqual([seen]);
});

it('delivers a delayed reply even if the server has closed the connection', async () => {
  const setup = scriptedSetup(() => ({ operation, connection }) => ({
    listens: [6379],
    ...(operation === 'send' && output(connection!, '+OK\r\n', true)),
  }));
  const spy = vi.spyOn(launch, 'describeRedis').mockReturnValue(setup);
  onTestFinished(() => spy.mockRestore());
  expect(await printedBy(CLIENT, redisServer({ failures: { delay: 1 } }), 6379)).toEqual(['+OK late']);
});
