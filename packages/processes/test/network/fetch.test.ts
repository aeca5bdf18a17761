import { expect, it } from 'vitest';
import { SECOND } from '@barksim/sim-core';
import { runPrograms } from '../support/run-programs.ts';

/** A server that responds with the connection number and the request length. */
const COUNTING_SERVER = `
  import http from 'node:http';
  let connections = 0;
  const server = http.createServer((request, response) => {
    response.end(request.socket.number + ' ' + request.headers['content-length']);
  });
  server.on('connection', (socket) => (socket.number = ++connections)).listen(80);
`;

it('reuses a connection until it has been idle for a few seconds', async () => {
  const { output } = await runPrograms({
    server: COUNTING_SERVER,
    client: `
      import { setTimeout as sleep } from 'node:timers/promises';
      const send = async () => (await fetch('http://server/', { method: 'POST' })).text();
      for (const idleMillis of [0, 2_900, 4_100]) {
        await sleep(idleMillis);
        console.log(await send());
      }
    `,
  });
  expect(output['client']).toEqual(['1 0', '1 0', '2 0']);
});

it('gives up connecting after ten seconds', async () => {
  const { output } = await runPrograms(
    {
      server: COUNTING_SERVER,
      client: `
        const start = performance.now();
        const seconds = () => Math.round((performance.now() - start) / 1_000);
        fetch('http://server/').catch(({ message, cause }) => console.log(message, cause.code, seconds()));
      `,
    },
    { faults: [{ kind: 'partition', groups: [[0], [1]], at: 0, until: 11 * SECOND }], durationMicros: 12 * SECOND },
  );
  expect(output['client']).toEqual(['fetch failed UND_ERR_CONNECT_TIMEOUT 10']);
});

it('reads bodies in every way that a Response offers', async () => {
  const { output } = await runPrograms({
    server: `
      import http from 'node:http';
      http.createServer((request, response) => {
        response.setHeader('content-type', 'application/x-www-form-urlencoded');
        response.write('name=');
        setTimeout(() => response.end('b\u00e4r'), 10);
      }).listen(80);
    `,
    client: `
      const get = () => fetch('http://server/');
      console.log(await (await get()).text(), (await (await get()).formData()).get('name'));
      console.log((await (await get()).blob()).size, (await (await get()).arrayBuffer()).byteLength);
      const response = await get();
      const copy = response.clone();
      console.log(response instanceof Response, await copy.text() === await response.text(), response.bodyUsed);
      const parts = [];
      for await (const part of (await get()).body) parts.push(part.length);
      console.log(parts);
      await response.text().catch(({ message }) => console.log(message));
      const read = await get();
      await read.json().catch(({ name }) => console.log(name));
      await read.text().catch(({ message }) => console.log(message));
      console.log(await (await fetch('data:,no%20network')).text());
    `,
  });
  expect(output['client']).toEqual([
    'name=bär bär',
    '9 9',
    'true true true',
    '[ 5, 4 ]',
    'Body is unusable: Body has already been read',
    'SyntaxError',
    'Body is unusable: Body has already been read',
    'no network',
  ]);
});

it('cancels a request when its signal is aborted, before or during the response', async () => {
  const { output } = await runPrograms({
    server: `
      import http from 'node:http';
      http.createServer((request, response) => {
        if (request.url === '/half') response.write('half');
        response.on('close', () => console.log('closed', request.url));
      }).listen(80);
    `,
    client: `
      await fetch('http://server/none', { signal: AbortSignal.timeout(500) }).catch(({ name }) => console.log(name));
      const controller = new AbortController();
      const response = await fetch(new Request('http://server/half', { signal: controller.signal }));
      setTimeout(() => controller.abort(new Error('enough')), 100);
      await response.text().catch(({ message }) => console.log(message));
    `,
  });
  expect(output).toMatchObject({ server: ['closed /none', 'closed /half'], client: ['TimeoutError', 'enough'] });
});

it('rejects if the server closes the connection or does not speak HTTP', async () => {
  const { output } = await runPrograms({
    server: `
      import net from 'node:net';
      net.createServer((socket) => socket.on('error', () => {}).on('data', () => socket.end())).listen(80);
      net.createServer((socket) => socket.on('error', () => {}).write('hello\\r\\n\\r\\n')).listen(81);
    `,
    client: `
      const attempt = (url) => fetch(url).catch(({ message, cause }) => console.log(message + ': ' + cause.message));
      await attempt('http://server/');
      await attempt('http://server:81/');
      await attempt('http://server:82/');
      await attempt('file:///etc/hosts');
    `,
  });
  expect(output['client']).toEqual([
    'fetch failed: other side closed',
    'fetch failed: Response does not match the HTTP/1.1 protocol (Expected HTTP/, RTSP/ or ICE/)',
    'fetch failed: connect ECONNREFUSED 10.0.0.1:82',
    'fetch failed: not implemented... yet...',
  ]);
});
