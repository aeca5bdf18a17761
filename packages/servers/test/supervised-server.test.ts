/** The scheduler, with Redis as its server. */
import fs from 'node:fs';
import { expect, it, onTestFinished, type TestContext } from 'vitest';
import { ScheduledServer, type ServerRequest } from '../src/real/scheduled-server.ts';
import { needRedis } from './installed-servers.ts';

const CLOCK = { monotonicMicros: 0, wallMicros: 1e15, syncMicros: 0 };

/** Returns a server that has the connection 0. */
function start(context: TestContext): ScheduledServer {
  const args = ['--port', '0', '--unixsocket', '../redis'];
  const server = new ScheduledServer({ installation: needRedis(context), args, socket: '../redis' }, new Map());
  onTestFinished(() => {
    server.close();
    if (!server.isUsable) fs.rmSync(server.directory, { recursive: true, force: true });
  });
  server.exchange({ ...CLOCK, operation: 'boot' });
  server.exchange({ ...CLOCK, operation: 'open', connection: 0 });
  return server;
}

it.for<Pick<ServerRequest, 'operation' | 'connection'>>([
  { operation: 'close', connection: -1 },
  { operation: 'close', connection: 1 },
  { operation: 'signal', connection: 65_536 },
])('refuses $operation for the connection $connection, which does not exist', (request, context) => {
  const server = start(context);
  expect(() => server.exchange({ ...CLOCK, ...request })).toThrow('lockstep cannot find the connection');
});

it('ends a server that finds the disk full', (context) => {
  const server = start(context);
  // Redis saves to a file with its process id.
  fs.symlinkSync('/dev/full', `${server.directory}/data/temp-5000000.rdb`);
  const save = { ...CLOCK, operation: 'send', connection: 0, bytes: 'SAVE\r\n' } as const;
  expect(() => server.exchange(save)).toThrow(/^the temporary folder .* is full/);
});
