/** The events that a process emits. */
import { expect, it } from 'vitest';
import type { GuestListener, SocketListener } from '../src/index.ts';
import { runPrograms } from './support/run-programs.ts';

type Log = (event: string) => void;

/** Returns what the listener logs. */
async function eventsOf(main: string, listen: (log: Log) => GuestListener): Promise<string[]> {
  const events: string[] = [];
  await runPrograms({ main }, { listen: () => listen((event) => void events.push(event)) });
  return events;
}

it("reports a process's lifecycle events in order", async () => {
  const events = await eventsOf(`console.log('hello'); setTimeout(() => process.exit(3), 5);`, (log) => ({
    onOutput: (text) => log(`prints ${text.trim()}`),
    onLoaded: () => log('is loaded'),
    onTimerFired: ({ delayMicros }) => log(`wakes up after ${delayMicros}`),
    onExitCall: () => log('calls exit'),
    onEnd: () => log('ends'),
  }));
  expect(events.slice(0, 5)).toEqual(['prints hello', 'is loaded', 'wakes up after 5000', 'calls exit', 'ends']);
});

it('reports output from `exit` listeners, but not from code after `process.exit`', async () => {
  const main = `
    process.on('exit', () => console.error('last'));
    Promise.resolve().then(() => console.error('reaction'));
    try { process.exit(0); } catch (error) { console.error(error); }`;
  expect(await eventsOf(main, (log) => ({ onOutput: log }))).toEqual(['last']);
});

it('reports what both ends of a connection send and receive', async () => {
  const main = `
    import net from 'node:net';
    net.createServer((socket) => socket.once('data', () => socket.end('pong!'))).listen(80);
    const client = net.connect(80, 'localhost', () => client.write('ping')).resume();`;
  const socket = (log: Log, side: string): SocketListener => ({
    onOpen: () => log(`${side} is open`),
    onTransmit: (bytes) => log(`${side} sends ${bytes}`),
    onData: (length) => log(`${side} gets ${length} bytes`),
    onBreak: (code) => log(`${side} gets ${code}`),
    onWriteCall: () => log(`${side} calls write`),
    onClose() {},
    onReplaced() {},
  });
  const events = await eventsOf(main, (log) => ({
    onConnect: () => socket(log, 'client'),
    onListen: () => () => socket(log, 'server'),
  }));
  expect(events).toEqual([
    'client is open',
    'client calls write',
    'client sends ping',
    'server gets 4 bytes',
    'server sends pong!',
    'client gets 5 bytes',
    'client gets EOF',
    'server gets EOF',
  ]);
});

it.each([
  ['http', `fetch('http://localhost/orders')`],
  ['http2', `http.connect('http://localhost').request({ ':path': '/orders' }).resume()`],
])('reports a node:%s request and its response', async (module, send) => {
  const main = `
    import http from 'node:${module}';
    http.createServer((request, response) => response.writeHead(201, { 'content-length': 2 }).end('ok')).listen(80);
    ${send};`;
  const events = await eventsOf(main, (log) => ({
    onRequest({ name }) {
      log(name);
      return {
        onHead: (status, length) => log(`${status} with ${length} bytes`),
        onWrite: (chunk) => log(`writes ${chunk}`),
        onEnd: () => log('ends'),
        onClose() {},
      };
    },
  }));
  expect([...new Set(events)]).toEqual(['GET /orders', '201 with 2 bytes', 'writes ok', 'ends']);
});

it('lets a listener fail a system call', async () => {
  const main = `
    import fs from 'node:fs';
    try { fs.writeFileSync('data', 'text'); } catch ({ code }) { console.log(code); }`;
  const { output } = await runPrograms(
    { main },
    { listen: () => ({ onFileCall: ({ syscall }) => (syscall === 'write' ? { code: 'ENOSPC' } : undefined) }) },
  );
  expect(output['main']).toEqual(['ENOSPC']);
});

it('lets a busy process continue unless its listener stops it', async () => {
  const main = `
    let count = 0;
    (function spin() { if (++count <= 100_001) process.nextTick(spin); else console.log('done'); })();`;
  const events = await eventsOf(main, (log) => ({
    onBusy(step, limit) {
      log(`${limit} ${step}`);
      return false;
    },
    onOutput: (text) => log(text.trim()),
  }));
  expect(events).toEqual(['100000 ticks', 'done']);
});
