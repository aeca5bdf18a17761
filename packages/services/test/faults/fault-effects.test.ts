import { describe, expect, it } from 'vitest';
import { defineScenario } from '@barksim/authoring';
import { callFromEventLoop, MILLISECOND, runSeed, SECOND, type Fault } from '@barksim/sim-core';
import { SLOW } from '../../../../testing/test-kit.ts';
import { processOf } from '../support/run-programs.ts';

const WINDOW = { at: 0, until: 2 * SECOND };

/** Returns the values that the client passes to `show`. The client starts once the fault is active. */
async function shownWith(fault: Fault | Fault[] | undefined, client: string, server = ECHO): Promise<unknown[]> {
  const prelude = `import net from 'node:net'; import { once } from 'node:events';
    import { setTimeout as sleep } from 'node:timers/promises';
    const show = (value) => console.log('shown', JSON.stringify(value), 'end');
    setInterval(() => {}, 1000);
    await sleep(100);`;
  const nodes = { server: processOf('server', server), client: processOf('client', prelude + client) };
  const scenario = defineScenario({ name: 'effects', nodes, faults: [fault ?? []].flat() });
  const shown: unknown[] = [];
  const { violations } = await callFromEventLoop(() =>
    runSeed(scenario, '1', {
      strict: true,
      trace({ kind, data }) {
        const [, json] = (kind === 'note' && /^shown (.*) end/.exec(data as string)) || [];
        if (json !== undefined) shown.push(JSON.parse(json));
      },
    }),
  );
  expect(violations).toEqual([]);
  return shown;
}

const ECHO = `import net from 'node:net';
  net.createServer((socket) => socket.on('error', () => {}).pipe(socket)).listen(80);`;

it('a handler stalls once between two clock reads, and only while the fault is active', async () => {
  const client = `const gaps = () => { const [a, b, c] = [Date.now(), Date.now(), Date.now()]; return [b - a, c - b]; };
    show(gaps().map((gap) => Math.round(gap / 100)));
    await sleep(3000);
    show(gaps().map((gap) => Math.round(gap / 100)));`;
  const fault: Fault = { kind: 'stalls', nodes: ['client'], ppm: 1_000_000, stallMicros: SECOND, ...WINDOW };
  expect(await shownWith(fault, client)).toEqual([
    [10, 0],
    [0, 0],
  ]);
});

it('a stall without `ppm` rotates among call sites, ends in the next second, and only hits date reads', async () => {
  const client = `const seconds = () => Math.floor(Date.now() / 1000);
    for (let turn = 0; turn < 4; turn += 1) {
      const a = seconds(), b = seconds(), c = seconds();
      show([b - a, c - b]);
      await sleep(10);
    }
    show(Math.round(-performance.now() + performance.now()));`;
  const fault: Fault = { kind: 'stalls', nodes: ['client'], stallMicros: 2 * SECOND, at: 0, until: 6 * SECOND };
  expect(await shownWith(fault, client)).toEqual([[1, 0], [0, 1], [1, 0], [0, 0], 0]);
});

it("a datagram that waits for a stalled process doesn't reach its next boot", async () => {
  const client = `import dgram from 'node:dgram';
    dgram.createSocket('udp4', () => show('received')).bind(53);
    Date.now(), Date.now();`;
  const server = `import dgram from 'node:dgram';
    setTimeout(() => dgram.createSocket('udp4').send('old', 53, 'client'), 200);`;
  const faults: Fault[] = [
    { kind: 'stalls', nodes: ['client'], ppm: 1_000_000, stallMicros: SECOND, at: 0, until: 150 * MILLISECOND },
    { kind: 'crash', nodes: ['client'], at: 300 * MILLISECOND, until: 400 * MILLISECOND },
  ];
  expect(await shownWith(faults, client, server)).toEqual([]);
});

it('a slow thread pool delays asynchronous file operations, but not synchronous ones', async () => {
  const client = `import fs from 'node:fs';
    for (const stat of [fs.statSync, fs.promises.stat]) {
      const start = Date.now();
      await stat('.');
      show(Math.round((Date.now() - start) / 100));
    }`;
  const fault: Fault = { kind: 'slow-thread-pool', nodes: ['client'], delayMicros: 300 * MILLISECOND, ...WINDOW };
  expect(await shownWith(fault, client)).toEqual([0, 3]);
});

it('a dead connection stays silent after its fault, while a new one works', async () => {
  const client = `const open = () =>
      net.connect(80, 'server').on('data', (data) => show(String(data))).on('close', () => show('closed'));
    const socket = open();
    for (const text of ['first', 'lost']) { socket.write(text); await sleep(100); }
    open().write('new');
    await sleep(3000);
    socket.write('still lost');`;
  const fault: Fault = { kind: 'dead-connection', nodes: ['client'], peers: ['server'], occurrence: 3, ...WINDOW };
  expect(await shownWith(fault, client)).toEqual(['first', 'new']);
});

it('only one connection per node dies, even if the process restarts', async () => {
  const client = `net.connect(80, 'server').on('data', (data) => show(String(data))).write('ping');`;
  const dead: Fault = { kind: 'dead-connection', nodes: ['client'], peers: ['server'], ...WINDOW };
  const kill: Fault = { kind: 'kill', nodes: ['client'], at: SECOND / 2, until: SECOND };
  expect(await shownWith([dead, kill], client)).toEqual(['ping']);
});

describe('an HTTP server', () => {
  const server = `import http from 'node:http'; http.createServer((_, response) => response.end('body')).listen(80);`;
  const client = `const socket = net.connect(80, 'server');
    socket.write('GET / HTTP/1.1\\r\\nHost: server\\r\\n\\r\\n');
    const reply = String(await once(socket, 'data'));
    await sleep(100);
    show([/Connection: (\\S+)/.exec(reply)[1], reply.endsWith('body'), socket.readyState]);`;
  const fault = { kind: 'no-keep-alive', nodes: ['server'], ...WINDOW } as const;

  it.each([
    ['keeps the connection open if there is no fault', undefined, ['keep-alive', true, 'open']],
    ['announces that it is closing the connection', fault, ['close', true, 'closed']],
    ['closes silently', { ...fault, isSilent: true }, ['keep-alive', true, 'closed']],
  ])('%s', async (_claim, given, expected) => {
    expect(await shownWith(given, client, server)).toEqual([expected]);
  });
});

it('a slow reader blocks a large write without losing data', SLOW, async () => {
  const client = `const [socket, start] = [net.connect(80, 'server'), performance.now()];
    socket.end(Buffer.alloc(500_000), () => show(performance.now() - start > 400));
    show((await socket.toArray()).reduce((sum, { length }) => sum + length, 0));`;
  const fault: Fault = { kind: 'slow-reader', nodes: ['server'], delayMicros: 150 * MILLISECOND, ...WINDOW };
  expect(await shownWith(fault, client)).toEqual([true, 500_000]);
  expect(await shownWith(undefined, client)).toEqual([false, 500_000]);
});

it('a slow reader still receives data that arrived before a reset', async () => {
  const server = `import net from 'node:net';
    net.createServer((socket) => {
      socket.write('reply');
      setTimeout(() => socket.resetAndDestroy(), 40);
    }).listen(80);`;
  const client = `net.connect(80, 'server')
    .on('data', (data) => show(String(data))).on('error', ({ code }) => show(code));`;
  const fault: Fault = { kind: 'slow-reader', nodes: ['client'], delayMicros: 150 * MILLISECOND, ...WINDOW };
  expect(await shownWith(fault, client, server)).toEqual(['reply', 'ECONNRESET']);
});

it('ipv6first changes the order in which lookups and sockets use the addresses of a dual-stack host', async () => {
  const client = `const dns = await import('node:dns/promises');
    const familyWith = async (options) => (await dns.lookup('server', options)).family;
    show([await familyWith({ order: 'ipv6first' }), await familyWith({})]);
    dns.setDefaultResultOrder('ipv6first');
    show([await familyWith({}), await familyWith({ order: 'verbatim' }), await familyWith({ verbatim: false })]);
    await once(net.connect(80, 'server').resume().end(), 'connect');
    const [{ errors }] = await once(net.connect(81, 'server'), 'error');
    show(errors.map(({ code }) => code));
    const [{ code }] = await once(net.connect({ port: 80, host: 'server', autoSelectFamily: false }), 'error');
    show(code);`;
  expect(await shownWith({ kind: 'dual-stack', nodes: ['client'], ...WINDOW }, client)).toEqual([
    [6, 4],
    [6, 4, 4],
    ['ENETUNREACH', 'ECONNREFUSED'],
    'ENETUNREACH',
  ]);
});

it('a dual-stack host is reachable, and a failure throws an AggregateError with no message', async () => {
  const client = `const dns = await import('node:dns/promises');
    show((await dns.lookup('server', { all: true })).map(({ family }) => family));
    show((await dns.resolve6('server')).map(net.isIPv6));
    await once(net.connect(80, 'server').resume().end(), 'connect');
    const [{ name, message, errors }] = await once(net.connect(81, 'server'), 'error');
    show([name, message, ...errors.map(({ code }) => code)]);`;
  expect(await shownWith({ kind: 'dual-stack', nodes: ['client'], ...WINDOW }, client)).toEqual([
    [4, 6],
    [true],
    ['AggregateError', '', 'ECONNREFUSED', 'ENETUNREACH'],
  ]);
});
