/** Node's own `net` and `http`, over simulated connections. */
import { createRequire } from 'node:module';
import { expect, it, vi } from 'vitest';
import { SECOND, type Fault } from '@barksim/sim-core';
import { runPrograms } from '../support/run-programs.ts';

interface Closable {
  close(): void;
}

const ECHO = `import net from 'node:net'; net.createServer((socket) => socket.pipe(socket)).listen(7);`;

it('transfers more data than fits in the window, in both directions', async () => {
  const { output } = await runPrograms({
    server: ECHO,
    client: `
      import net from 'node:net';
      const socket = net.connect(7, 'server');
      socket.end('x'.repeat(300_000));
      let length = 0;
      for await (const chunk of socket) length += chunk.length;
      console.log(length);
    `,
  });
  expect(output['client']).toEqual(['300000']);
});

it.each([
  [100_000, 100_000],
  [300_000, 128 * 1_024],
])('delivers what the send buffer held at an exit, even to a slow reader: of %i bytes, %i', async (sent, received) => {
  const { output } = await runPrograms({
    server: `
      import net from 'node:net';
      net.createServer((socket) => {
        socket.write('x'.repeat(${sent}));
        process.exit(0);
      }).listen(7);
    `,
    client: `
      import net from 'node:net';
      import { setTimeout as sleep } from 'node:timers/promises';
      let length = 0;
      for await (const chunk of net.connect(7, 'server')) length += await sleep(100, chunk.length);
      console.log(length);
    `,
  });
  expect(output['client']).toEqual([String(received)]);
});

it.each<[string, number, Fault[], string[]]>([
  ['delivers them when it heals', 3, [], ['100000']],
  ['delivers them although it has restarted', 3, [{ kind: 'kill', nodes: [0], at: 1e6, until: 1.1e6 }], ['100000']],
  ['loses them with the power', 3, [{ kind: 'crash', nodes: [0], at: 2 * SECOND, until: 2.1 * SECOND }], []],
  ['gives up after 100 seconds', 110, [], []],
])('a process that ends with unsent bytes during a partition %s', async (_claim, seconds, others, expected) => {
  const partition: Fault = { kind: 'partition', groups: [[0], [1]], at: SECOND / 2, until: seconds * SECOND };
  const { output } = await runPrograms(
    {
      server: `
        import net from 'node:net';
        net.createServer((socket) => {
          setTimeout(() => socket.end('x'.repeat(100_000)), 700);
          setTimeout(() => process.exit(0), 1_500);
        }).listen(7);
      `,
      client: `
        import net from 'node:net';
        import { text } from 'node:stream/consumers';
        console.log((await text(net.connect(7, 'server'))).length);
      `,
    },
    { faults: [partition, ...others], durationMicros: 300 * SECOND, strict: true },
  );
  expect(output['client']).toEqual(expected);
});

it.each<Fault>([
  { kind: 'duplication', ppm: 1_000_000, afterMicros: 2 * SECOND, at: 0, until: SECOND },
  { kind: 'duplication', ppm: 1_000_000, spreadMicros: 5 * SECOND, at: 0, until: SECOND },
])('does not open a second connection for a finished client under a $kind fault', async (fault) => {
  const { output } = await runPrograms(
    {
      server: `import net from 'node:net';
        net.createServer((socket) => { console.log('accepts'); socket.resume(); }).listen(7);`,
      client: `import net from 'node:net'; setTimeout(() => net.connect(7, 'server').end('pay'), 100);`,
    },
    { faults: [fault] },
  );
  expect(output['server']).toEqual(['accepts']);
});

it('delivers all data over a network that loses and reorders messages', async () => {
  const { report, output } = await runPrograms(
    {
      server: ECHO,
      client: `
        import net from 'node:net';
        import { randomBytes } from 'node:crypto';
        const sent = randomBytes(100_000);
        const socket = net.connect(7, 'server');
        socket.end(sent);
        const chunks = [];
        for await (const chunk of socket) chunks.push(chunk);
        console.log(Buffer.concat(chunks).equals(sent));
      `,
    },
    {
      faults: [
        { kind: 'loss', ppm: 100_000, at: 0, until: 9 * SECOND },
        { kind: 'reorder', ppm: 100_000, windowMicros: 5_000, at: 0, until: 9 * SECOND },
      ],
    },
  );
  expect(report.coverage['effect/loss']).toBeGreaterThan(0);
  expect(output['client']).toEqual(['true']);
});

it('reports the same errors as a real network', async () => {
  const { output } = await runPrograms({
    server: `import net from 'node:net'; net.createServer(() => {}).listen(7);
      setTimeout(() => process.exit(0), 3_000);`,
    client: `
        import net from 'node:net';
        const attempt = (port, host) => new Promise((resolve) => {
          const socket = net.connect(port, host);
          socket.on('error', ({ code }) => resolve(code)).on('end', () => resolve('end'));
        });
        console.log(await attempt(8, 'server'), await attempt(7, 'nowhere'), await attempt(7, 'server'));
      `,
  });
  expect(output['client']).toEqual(['ECONNREFUSED ENOTFOUND end']);
});

it('resets connections to a process that has restarted', async () => {
  const { output } = await runPrograms(
    {
      server: ECHO,
      client: `
        import net from 'node:net';
        const socket = net.connect(7, 'server');
        setInterval(() => socket.write('x'), 1_000);
        socket.on('error', ({ code }) => { console.log(code); process.exit(0); });
      `,
    },
    { faults: [{ kind: 'crash', nodes: [0], at: 1.5 * SECOND, until: 1.7 * SECOND }] },
  );
  expect(output['client']).toEqual(['ECONNRESET']);
});

it('closes connections when a process dies, but not when the power fails', async () => {
  const programs = {
    server: ECHO,
    client: `import net from 'node:net'; net.connect(7, 'server').on('end', () => console.log('end'));`,
  };
  const fault = { nodes: [0], at: SECOND, until: 9 * SECOND };
  const killed = await runPrograms(programs, { faults: [{ kind: 'kill', ...fault }] });
  const crashed = await runPrograms(programs, { faults: [{ kind: 'crash', ...fault }] });
  expect([killed.output['client'], crashed.output['client']]).toEqual([['end'], []]);
});

it('uses virtual time for HTTP timeouts and headers', async () => {
  const { output } = await runPrograms({
    server: `
      import http from 'node:http';
      http.createServer((request, response) => { if (request.url === '/') response.end('hello'); }).listen(80);
    `,
    client: `
      import http from 'node:http';
      const response = await fetch('http://server/');
      console.log(response.status, await response.text(), response.headers.get('date'));
      http.get('http://server/slow', { timeout: 2_000 })
        .on('timeout', () => console.log('timeout', Math.round(performance.now() / 1000)));
      await fetch('http://server/slow', { signal: AbortSignal.timeout(3_000) }).catch(({ name }) => console.log(name));
    `,
  });
  expect(output['client']).toEqual(['200 hello Tue, 14 Nov 2023 22:13:20 GMT', 'timeout 2', 'TimeoutError']);
});

it('follows redirects and reports a truncated response', async () => {
  const { output } = await runPrograms({
    server: `
      import http from 'node:http';
      http.createServer((request, response) => {
        if (request.url === '/old') response.writeHead(302, { location: '/new' }).end();
        else if (request.url === '/new') response.end(request.method);
        else response.writeHead(200, { 'content-length': 100 }).write('half', () => response.destroy());
      }).listen(80);
    `,
    client: `
      const response = await fetch('http://server/old', { method: 'POST', body: 'x' });
      console.log(response.url, response.redirected, await response.text());
      const half = await fetch('http://server/half');
      await half.text().catch(({ message }) => console.log(message));
    `,
  });
  expect(output['client']).toEqual(['http://server/new true GET', 'terminated']);
});

it('starts a program once the servers it depends on accept connections', async () => {
  const { output } = await runPrograms(
    {
      server: `import net from 'node:net'; setTimeout(() => net.createServer(() => {}).listen(7), 2_000);`,
      client: `console.log(Math.floor(Date.now() / 1_000) - 1_700_000_000);`,
    },
    { waitFor: ({ peers }) => (peers.includes('client') ? ['server:7'] : []) },
  );
  expect(output['client']).toEqual(['2']);
});

it("isolates each process's settings", async () => {
  const { output } = await runPrograms({
    first: `
      import http from 'node:http';
      import net from 'node:net';
      net.setDefaultAutoSelectFamily(false);
      http.globalAgent.maxSockets = 1;
    `,
    second: `
      import http from 'node:http';
      import net from 'node:net';
      setTimeout(() => console.log(net.getDefaultAutoSelectFamily(), http.globalAgent.maxSockets), 100);
    `,
  });
  expect(output['second']).toEqual(['true Infinity']);
});

const SILENT_SERVER = {
  server: `
    import http from 'node:http';
    const log = () => console.log(Math.round(performance.now() / 1_000));
    http.createServer(() => {}).setTimeout(2_000, log).listen(80);
  `,
  client: `import http from 'node:http'; http.get('http://server/', { timeout: 60_000 });`,
};

it('uses virtual time for the timeouts of accepted connections', async () => {
  expect((await runPrograms(SILENT_SERVER)).output['server']).toEqual(['2']);
});

it('frees the HTTP parsers of connections that are still open when the run ends', async () => {
  const { HTTPParser } = createRequire(import.meta.url)('_http_common') as { HTTPParser: { prototype: Closable } };
  const close = vi.spyOn(HTTPParser.prototype, 'close');
  await runPrograms(SILENT_SERVER);
  expect(close).toHaveBeenCalledTimes(2);
  close.mockRestore();
});

it('stops the real timer that Node.js starts for each HTTP server', async () => {
  const { output } = await runPrograms({
    server: `
      import http from 'node:http';
      const server = http.createServer().listen(80, () => {
        const isTimer = ({ description }) => description === 'http.server.connectionsCheckingInterval';
        console.log(server[Object.getOwnPropertySymbols(server).find(isTimer)]._destroyed);
      });
    `,
  });
  expect(output['server']).toEqual(['true']);
});

it('refuses new connections and resets old ones after the process was killed', async () => {
  const { output } = await runPrograms(
    {
      server: ECHO,
      client: `
        import net from 'node:net';
        const socket = net.connect({ port: 7, host: 'server', allowHalfOpen: true });
        socket.on('end', () => setInterval(() => socket.write('x'), 100)).on('error', ({ code }) => {
          console.log('old', code);
        });
        setTimeout(() => net.connect(7, 'server').on('error', ({ code }) => console.log('new', code)), 2_000);
      `,
    },
    { faults: [{ kind: 'kill', nodes: [0], at: SECOND, until: 9 * SECOND }] },
  );
  expect(output['client']).toEqual(['old EPIPE', 'new ECONNREFUSED']);
});

it('coalesces consecutive small writes and splits large ones', async () => {
  const { output } = await runPrograms({
    server: `
      import net from 'node:net';
      net.createServer((socket) => socket.on('data', ({ length }) => console.log(length))).listen(7);
    `,
    client: `
      import net from 'node:net';
      const socket = net.connect(7, 'server', () => {
        for (const text of ['a', 'b', 'c']) socket.write(text);
        setTimeout(() => socket.write('x'.repeat(2_000)), 100);
      });
    `,
  });
  expect(output['server']).toEqual(['1', '2', '1400', '600']);
});

it('accepts connections on the loopback address only from the same machine', async () => {
  const { output } = await runPrograms({
    server: `
      import net from 'node:net';
      net.createServer(() => {}).listen(7, '127.0.0.1', () => net.connect(7, () => console.log('connected')));
    `,
    client: `
      import net from 'node:net';
      setTimeout(() => net.connect(7, 'server').on('error', ({ code }) => console.log(code)), 1_000);
    `,
  });
  expect(output).toMatchObject({ server: ['connected'], client: ['ECONNREFUSED'] });
});

it('responds with 408 if the request headers do not arrive in time', async () => {
  const { output } = await runPrograms({
    server: `
      import http from 'node:http';
      http.createServer({ headersTimeout: 2_000, connectionsCheckingInterval: 500 }, () => {}).listen(80);
    `,
    client: `
      import net from 'node:net';
      const socket = net.connect(80, 'server', () => socket.write('GET / HTTP/1.1\\r\\n'));
      socket.on('data', (data) => console.log(Math.round(performance.now() / 500) / 2, String(data).split('\\r')[0]));
    `,
  });
  expect(output['client']).toEqual(['2.5 HTTP/1.1 408 Request Timeout']);
});

it('sends datagrams to one node, and to a multicast group', async () => {
  const receiver = `
    import dgram from 'node:dgram';
    const socket = dgram.createSocket('udp4').on('message', (message, { port }) => console.log(String(message), port));
    socket.bind(53, () => socket.addMembership('224.0.0.1'));
  `;
  const { output } = await runPrograms({
    first: receiver,
    second: receiver,
    sender: `
      import dgram from 'node:dgram';
      const socket = dgram.createSocket('udp4');
      socket.bind(99, () => setTimeout(() => {
        socket.send('one', 53, 'first');
        socket.send('all', 53, '224.0.0.1');
      }, 100));
    `,
  });
  expect([output['first']!.toSorted(), output['second']]).toEqual([['all 99', 'one 99'], ['all 99']]);
});

it.each([
  ['resets', {}, 'ECONNRESET'],
  ['closes', { closes: true }, 'end'],
])('lets a fault truncate a response, and then %s the connection', async (_what, closes, ending) => {
  const { output } = await runPrograms(
    {
      server: `
        import http from 'node:http';
        http.createServer((request, response) => setTimeout(() => response.end('x'.repeat(1_000)), 1_500)).listen(80);
      `,
      client: `
        import net from 'node:net';
        let received = '';
        const socket = net.connect(80, 'server', () => socket.write('GET / HTTP/1.1\\r\\nhost: server\\r\\n\\r\\n'));
        socket.on('data', (data) => (received += data));
        const log = (what) => console.log(what, received.length > 0 && received.length < 1_000);
        socket.on('error', ({ code }) => log(code)).on('end', () => log('end'));
      `,
    },
    { faults: [{ kind: 'connection-reset', nodes: [0], ...closes, at: SECOND }] },
  );
  expect(output['client']).toEqual([`${ending} true`]);
});

it('does not deliver a 400 response for a request that a fault truncated', async () => {
  const server = `import http from 'node:http'; http.createServer((_, response) => response.end()).listen(80);`;
  const client = `import http from 'node:http';
    const ask = () => http.get('http://server', ({ statusCode }) => console.log(statusCode));
    setTimeout(() => ask().on('error', ({ code }) => console.log(code)), 2000);`;
  const faults: Fault[] = [{ kind: 'connection-reset', nodes: [1], closes: true, at: SECOND }];
  expect((await runPrograms({ server, client }, { faults })).output['client']!.at(-1)).toBe('ECONNRESET');
});

it("closes the sender's side of a truncated connection too, even if the receiver never closes it", async () => {
  const server = `import net from 'node:net';
    net.createServer({ allowHalfOpen: true }, (socket) => socket.resume()).listen(80);`;
  const client = `import net from 'node:net';
    const socket = net.connect(80, 'server').on('end', () => console.log('end')).resume();
    setTimeout(() => socket.write('hello'), 2000);`;
  const faults: Fault[] = [{ kind: 'connection-reset', nodes: [1], closes: true, at: SECOND }];
  expect((await runPrograms({ server, client }, { faults })).output['client']!.at(-1)).toBe('end');
});

it('completes a write that was waiting for room when a fault closed its connection', async () => {
  const server = `import net from 'node:net'; net.createServer((socket) => socket.resume()).listen(80);`;
  const client = `import net from 'node:net';
    const socket = net.connect(80, 'server').on('close', () => console.log('closed')).resume();
    setTimeout(() => socket.write('x'.repeat(1_000_000)), 2000);`;
  const faults: Fault[] = [{ kind: 'connection-reset', nodes: [1], closes: true, at: SECOND }];
  expect((await runPrograms({ server, client }, { faults })).output['client']!.at(-1)).toBe('closed');
});

it('accepts connections while the process is paused, and responds later', async () => {
  const { output } = await runPrograms(
    {
      server: ECHO,
      client: `
        import net from 'node:net';
        const log = (text) => () => console.log(text, Math.round(performance.now() / 500) / 2);
        setTimeout(() => {
          const socket = net.connect(7, 'server', log('connected'));
          socket.write('x');
          socket.on('data', log('answer'));
          net.connect(8, 'server').on('error', log('refused'));
        }, 2_000);
      `,
    },
    { faults: [{ kind: 'pause', nodes: [0], at: SECOND, until: 5 * SECOND }] },
  );
  expect(output['client']!.toSorted()).toEqual(['answer 5', 'connected 2', 'refused 2']);
});

it('cannot look up host names during a DNS outage', async () => {
  const { output } = await runPrograms(
    {
      client: `
        import { lookup } from 'node:dns/promises';
        const attempt = () => lookup('client')
          .then(({ address }) => console.log(address), ({ code }) => console.log(code));
        setTimeout(attempt, 1_500);
        setTimeout(attempt, 3_000);
      `,
    },
    { faults: [{ kind: 'dns-failure', nodes: [0], at: SECOND, until: 2 * SECOND }] },
  );
  expect(output['client']).toEqual(['10.0.0.1', 'EAI_AGAIN']);
});

it('cannot look up host names during a DNS outage that began before the process started', async () => {
  const { output } = await runPrograms(
    {
      client: `import { lookup } from 'node:dns';
        lookup('client', (error) => console.log(error?.code)); setInterval(() => {}, 1_000);`,
    },
    {
      faults: [
        { kind: 'dns-failure', nodes: [0], at: SECOND, until: 4 * SECOND },
        { kind: 'kill', nodes: [0], at: 2 * SECOND, until: 3 * SECOND },
      ],
    },
  );
  expect(output['client']).toEqual(['undefined', 'EAI_AGAIN']);
});

it('lets a program store its own parser on a socket', async () => {
  const { report } = await runPrograms({
    main: `
      import net from 'node:net';
      net.createServer((socket) => (socket.parser = {})).listen(1, () => net.connect(1));`,
  });
  expect(report.verdict).toBe('pass');
});

it.each(['closeIdleConnections', 'closeAllConnections'])('closes the oldest connection first in %s', async (method) => {
  const { output } = await runPrograms({
    server: `
      import http from 'node:http';
      const [accepted, closed] = [[], []];
      const server = http.createServer((_, response) => response.end()).listen(80);
      server.on('connection', (socket) => accepted.push(socket.on('close', () => closed.push(socket))));
      // Later rounds reuse the parsers from earlier rounds, in a different order.
      setInterval(() => {
        server.${method}();
        setTimeout(() => console.log(closed.splice(0).map((socket) => accepted.indexOf(socket) % 6).join('')), 10);
      }, 3000);
    `,
    client: `
      import net from 'node:net';
      const ask = () => net.connect(80, 'server').resume().write('GET / HTTP/1.1\\r\\nHost: server\\r\\n\\r\\n');
      for (const start of [1000, 4000, 7000]) for (let at = 0; at < 6; at += 1) setTimeout(ask, start + at);
    `,
  });
  expect(output['server']).toEqual(['012345', '012345', '012345']);
});

it('lets an HTTP server take over a TLS socket whose handshake is still in progress', async () => {
  const { output } = await runPrograms({
    server: `
      import http from 'node:http';
      import net from 'node:net';
      import tls from 'node:tls';
      const server = http.createServer((_request, response) => response.end('secure'));
      const secure = (socket) => new tls.TLSSocket(socket, { isServer: true });
      net.createServer((socket) => server.emit('connection', secure(socket))).listen(443);
    `,
    client: `console.log(await (await fetch('https://server')).text());`,
  });
  expect(output['client']).toEqual(['secure']);
});
