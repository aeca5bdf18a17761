/** The `process/no-leak` rule distinguishes leaks from pools, caches and log files. */
import { SECOND, type Fault } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { sampled } from '../../../../testing/test-kit.ts';
import { reportOf, verdictOf } from '../support/check-programs.ts';

const ASKS = `await repeat(12, (at) => get('/' + at));`;
const BACKEND = `net.createServer((socket) => socket.on('error', () => {}).pipe(socket)).listen(90);`;
const EVENTS = `response.writeHead(200, { 'content-type': 'text/event-stream' });`;
const CLIENT_CRASHES: Fault = { kind: 'crash', nodes: [1], at: 2 * SECOND, until: 3 * SECOND };

interface Leak {
  /** The server's code, with `FIX` as a placeholder for the fix. */
  readonly server: string;
  readonly fix: string;
  readonly client: string;
  readonly faults?: readonly Fault[];
  readonly seen: string;
}

const LEAKS: Readonly<Record<string, Leak>> = {
  'a file left open on an error path': {
    server: `serve(async ({ url }, response) => {
      const file = await fs.promises.open('.' + url, 'w');
      if (url !== '/3') await file.close();
      else { response.statusCode = 500; FIX }
      response.end();
    });`,
    fix: 'await file.close();',
    client: ASKS,
    seen: 'still holds the file ./3 (server.ts:3) from the request GET /3, which got status 500',
  },
  'a stream heartbeat that outlives its client': {
    server: `serve((_, response) => { ${EVENTS} const timer = setInterval(() => response.write(':\\n'), 1000); FIX });`,
    fix: `response.on('close', () => clearInterval(timer));`,
    client: `await leave('/events', 1500);`,
    seen: 'is still writing to the response to GET /events (server.ts:2)',
  },
  'a socket that the client has closed': {
    server: `net.createServer({ allowHalfOpen: true }, (socket) => { socket.resume(); FIX }).listen(80);`,
    fix: `socket.on('end', () => socket.end());`,
    client: `net.connect(80, 'server').end();`,
    seen: 'still holds a connection from client (server.ts:2), which the client has closed',
  },
  'a WebSocket whose client vanished': {
    server: `serve().on('upgrade', (_, socket) => {
      socket.on('error', () => {}).resume();
      socket.write('HTTP/1.1 101 OK\\r\\nconnection: upgrade\\r\\nupgrade: websocket\\r\\n\\r\\n');
      FIX
    });`,
    fix: 'socket.setKeepAlive(true, 30_000);',
    client: `http.get('http://server', { headers: { connection: 'upgrade', upgrade: 'websocket' } })
      .on('upgrade', (_, socket) => socket.resume());`,
    faults: [CLIENT_CRASHES],
    seen: 'keeps a connection from client (server.ts:1) forever',
  },
  'a write queue for a client that never reads': {
    server: `net.createServer((socket) => {
      const chunk = Buffer.alloc(2 ** 21);
      setInterval(() => { FIX socket.write(chunk); }, 500);
    }).listen(80);`,
    fix: 'if (!socket.writableNeedDrain)',
    client: `net.connect(80, 'server').pause(); setInterval(() => {}, 60_000);`,
    seen: 'keeps writing to client (server.ts:4), which reads too slowly',
  },
};

it.each(sampled(Object.entries(LEAKS), 4))('reports %s, and passes its fix', async (_what, leak) => {
  const { server, fix, client, seen, faults = [] } = leak;
  const verdictWith = (text: string): Promise<string> =>
    verdictOf({ server: server.replace('FIX', text), client }, { faults });
  const expected = `process/no-leak: server ${seen}`;
  expect((await verdictWith('')).slice(0, expected.length)).toBe(expected);
  expect(await verdictWith(fix)).toBe('pass');
});

const NO_LEAKS: Readonly<Record<string, string>> = {
  'a file descriptor cache': `const files = new Map();
    serve(({ url }, response) => {
      const name = 'f' + (url.slice(1) % 9);
      if (!files.has(name)) files.set(name, fs.openSync(name, 'w'));
      fs.writeSync(files.get(name), '.');
      response.end();
    });`,
  'a cache with eviction': `const files = [];
    serve(({ url }, response) => {
      files.push(fs.openSync('.' + url, 'w'));
      if (files.length > 9) fs.closeSync(files.shift());
      response.statusCode = 500;
      response.end();
    });`,
  'a log file opened by the first error': `let log;
    serve(({ url }, response) => {
      if (url !== '/3') return response.end();
      (log ??= fs.createWriteStream('log', { flags: 'a' })).write('!');
      response.destroy();
    });`,
  'a rotated log file': `let log;
    serve(({ url }, response) => {
      if (log) fs.closeSync(log);
      log = fs.openSync('.' + url, 'w');
      response.statusCode = url === '/11' ? 500 : 200;
      response.end();
    });`,
  'a pool that fills up during the first requests': `const pool = [];
    serve(async ({ url }, response) => {
      const socket = (pool[url.slice(1) % 5] ??= net.connect(90, 'client'));
      socket.write('?');
      await once(socket, 'data');
      response.end();
    });`,
  'expiry timers and signal timeouts': `serve((_, response) => {
    setTimeout(() => {}, 3_600_000);
    AbortSignal.timeout(30_000);
    response.end();
  });`,
  'an interval cleared by a long timeout': `serve((_, response) => {
    const timer = setInterval(() => {}, 5000);
    setTimeout(() => clearInterval(timer), 600_000);
    response.end();
  });`,
  'one interval per key, for a few keys': `const timers = [];
    serve(({ url }, response) => {
      timers[url.slice(1) % 5] ??= setInterval(() => {}, 5000);
      response.end();
    });`,
};

it.each(sampled(Object.entries(NO_LEAKS), 3))('passes %s', async (_what, server) => {
  expect(await verdictOf({ server, client: BACKEND + ASKS })).toBe('pass');
});

it('can be turned off for one group', async () => {
  const { server, client } = LEAKS['a socket that the client has closed']!;
  const programs = { server: server.replace('FIX', ''), client };
  expect(await verdictOf(programs, { disable: ['process/no-leak:server'] })).toBe('pass');
  expect(await verdictOf(programs, { disable: ['process/no-leak:client'] })).toContain('process/no-leak');
});

it('is listed before a missing timeout that was found earlier in the run', async () => {
  const { server, client } = LEAKS['a file left open on an error path']!;
  const { violations } = await reportOf({
    silent: 'serve(() => {});',
    server: server.replace('FIX', ''),
    client: `http.get('http://silent'); ${client}`,
  });
  expect(violations.map(({ property }) => property)).toEqual(['process/no-leak', 'process/answers']);
});
