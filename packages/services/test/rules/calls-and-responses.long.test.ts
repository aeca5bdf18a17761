/** Tests the rules for calls, responses and retries. */
import { SECOND, type Fault } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { sampled } from '../../../../testing/test-kit.ts';
import { verdictOf } from '../support/check-programs.ts';

const crashOf = (node: number): Fault[] => [{ kind: 'crash', nodes: [node], at: SECOND, until: 2 * SECOND }];
const SLOW_SERVER = `serve((_, response) => setTimeout(() => response.end(), 1500));`;
const redis = (command: string): string =>
  `net.connect(6379, 'server').on('error', () => {}).resume()
    .write('*2\\r\\n$${command.length}\\r\\n${command}\\r\\n$1\\r\\nk\\r\\n');`;

describe('process/calls-end', () => {
  const verdictWith = (client: string): Promise<string> =>
    verdictOf({ server: SLOW_SERVER, client }, { faults: crashOf(0) });

  it('does not warn about a command whose timeout closed the connection', async () => {
    const server = 'net.createServer((socket) => socket.resume()).listen(6379);';
    const verdictAfter = (onTimeout: string): Promise<string> => {
      const client = `const socket = net.connect(6379, 'server').on('error', () => {});
        socket.resume().write('*1\\r\\n$4\\r\\nPING\\r\\n');
        setTimeout(() => { ${onTimeout} }, 1500);`;
      return verdictOf(
        { server, client },
        { faults: [{ kind: 'crash', nodes: [0], at: SECOND, until: 1.2 * SECOND }] },
      );
    };
    expect(await verdictAfter('')).toMatch(/^warning process\/calls-end/);
    expect(await verdictAfter('socket.end();')).toBe('pass');
  });

  it('reports a call without a timeout to a server that has lost power', async () => {
    const verdict = await verdictWith(`http.get('http://server/price', { agent: false });`);
    expect(verdict).toMatch(/^process\/calls-end: client has waited /);
    expect(verdict).toContain('for its call GET server/price (client.ts:2). The connection to server is lost');
  });

  it('still reports the call if the run lasts until TCP times out', async () => {
    const agent = `const agent = new http.Agent({ keepAlive: true, keepAliveMsecs: 9e6 });`;
    const server = `serve((_, response) => response.end()).keepAliveTimeout = 0;`;
    const client = `${agent} await get('/', { agent }); await sleep(5000); await get('/price', { agent });`;
    const faults: Fault[] = [{ kind: 'idle-drop', nodes: [1], peers: [0], idleMicros: SECOND, at: 2 * SECOND }];
    const verdictWithin = (recoversWithin: '1m' | '30m') => verdictOf({ server, client }, { faults, recoversWithin });
    expect(await verdictWithin('1m')).toMatch(/^process\/calls-end: .* is lost/);
    expect(await verdictWithin('30m')).toMatch(
      /^process\/calls-end: client has waited 924\..* The wait only ended because TCP timed out/,
    );
  });

  it.each([
    `await get('/price', { agent: new http.Agent({ keepAlive: true }) });`,
    `await leave('/price', 30_000);`,
    `await leave('/price', 600_000);`,
    `await fetch('http://server/price').catch(() => {});`,
  ])('treats %s as merely slow, because a timeout or keepalive ends it', async (client) => {
    expect(await verdictWith(client)).toBe('pass');
  });

  it('warns about a lost Redis command, but not a blocking one', async () => {
    const server = `net.createServer((socket) => socket.resume()).listen(6379);`;
    const programs = { server, client: redis('GET') };
    expect(await verdictOf(programs, { faults: crashOf(0) })).toMatch(
      /^warning process\/calls-end: .* its call GET k to server\. .* a timeout that closes the connection/,
    );
    expect(await verdictOf({ server, client: redis('BLPOP') })).toBe('pass');
  });

  it('reports a lost HTTP/2 call', async () => {
    const server = `let delay = 0;
      http2.createServer((_, response) => setTimeout(() => response.end(), (delay += 1) > 2 ? 1500 : 1)).listen(80);`;
    const client = `const session = http2.connect('http://server').on('error', () => {});
      await repeat(3, () => once(session.request().resume(), 'close'));`;
    expect(await verdictOf({ server, client }, { faults: crashOf(0) })).toContain('for its call GET server/');
  });

  it('passes an HTTP/2 call whose session the client has given up, as gRPC does after a lost ping', async () => {
    const server = `http2.createServer().on('stream', () => {}).listen(80);`;
    const client = `const session = http2.connect('http://server').on('error', () => {});
      session.request().on('error', () => {});
      setInterval(() => {}, 60_000);
      await sleep(3000);
      session.close();
      session.destroy();`;
    const faults: Fault[] = [...crashOf(0), { kind: 'partition', groups: [[0], [1]], at: SECOND }];
    expect(await verdictOf({ server, client }, { faults })).toBe('pass');
  });

  it('passes one-way messages', async () => {
    const server = `net.createServer((socket) => socket.resume().write('hello')).listen(80);`;
    const client = `const socket = net.connect(80, 'server').resume(); await repeat(3, () => socket.write('log'));`;
    expect(await verdictOf({ server, client }, { faults: crashOf(0) })).toBe('pass');
  });
});

/** The origin closes the connection in the middle of its first response. */
const originWith = (first: string, second: string): string => `let count = 0; serve((_, response) => {
  response.setHeader('content-length', 40).write('${first}');
  if ((count += 1) > 1) response.end('${second}'); else setTimeout(() => response.destroy(), 200);
});`;
const viaProxy = (text: string, origin = originWith('The first half. ....', '-'.repeat(20))): Promise<string> =>
  verdictOf({
    origin,
    server: `serve(async (_, response) => { ${text} });
      const ask = (use) => http.get('http://origin/text', use);
      const read = () => new Promise((done) => ask((source) => {
        let text = '';
        source.on('data', (part) => (text += part)).on('close', () => done({ text, isWhole: source.complete }));
      }));`,
    client: `await get('/page');`,
  });

describe('process/answers', () => {
  it('reports a response that hangs after its source fails', async () => {
    const head = `response.setHeader('content-length', 40);`;
    expect(await viaProxy(`${head} ask((source) => source.pipe(response));`)).toContain(
      'process/answers: server started responding to GET /page, but has written nothing',
    );
    expect(await viaProxy(`${head} ask((source) => pipeline(source, response, () => {}));`)).toBe('pass');
  });

  const posting = (sent: number, length: number): string => `
    const socket = net.connect(80, 'server').on('error', () => {}).resume();
    const head = 'POST /notes HTTP/1.1\\r\\nHost: server\\r\\nContent-Length: ${length}\\r\\n\\r\\n';
    socket.write(head + 'x'.repeat(${sent}));`;

  it.each([`request.resume().on('end', () => response.end())`, 'request.pipe(response)'])(
    'lets %s wait for the rest of a body',
    async (handler) => {
      const server = `serve((request, response) => (response.setHeader('content-length', 60), ${handler}));`;
      expect(await verdictOf({ server, client: posting(40, 60) })).toBe('pass');
    },
  );

  it.each([
    ['has read', 'request.resume()', 60],
    ['does not read', '{}', 500_000],
  ])('reports a silent server that %s the whole body', async (_what, handler, bytes) => {
    const verdict = await verdictOf({ server: `serve((request) => ${handler});`, client: posting(bytes, bytes) });
    expect(verdict).toContain('process/answers: server has not answered POST /notes');
  });

  it('mentions a pool only if the silent server holds a connection', async () => {
    const others = { db: 'net.createServer().listen(5432);', client: `await sleep(500); await get('/');` };
    expect(await verdictOf({ server: `net.connect(5432, 'db'); serve(() => {});`, ...others })).toContain('pooled');
    expect(await verdictOf({ server: 'serve(() => {});', ...others })).toContain('after an error. If it is a stream');
  });

  it("mentions an earlier command that is blocking the request's own command", async () => {
    const programs = {
      cache: 'net.createServer((socket) => socket.resume()).listen(6379);',
      server: `const socket = net.connect(6379, 'cache');
        const ping = () => socket.write('*1\\r\\n$4\\r\\nPING\\r\\n');
        ping();
        serve(ping);`,
      client: `await sleep(500); await get('/');`,
    };
    expect(await verdictOf(programs)).toContain('It is waiting for its call PING to cache. Give the client a timeout');
  });

  it('lists every call that a request might be waiting for', async () => {
    const programs = {
      origin: 'net.createServer((socket) => socket.resume()).listen(80);',
      server: `serve(() => ['price', 'stock'].map((path) => fetch('http://origin/' + path).catch(String)));`,
      client: `await get('/');`,
    };
    expect(await verdictOf(programs, { recoversWithin: '1m' })).toContain(
      'one of the calls GET origin/price, GET origin/stock',
    );
  });

  it('warns about a request that relies on the default fetch timeout, and fails if that is too late', async () => {
    const programs = {
      origin: 'net.createServer((socket) => socket.resume()).listen(80);',
      server: `serve(async (_, response) => response.end(await fetch('http://origin/price').then(String, String)));`,
      client: `await get('/');`,
    };
    expect(await verdictOf(programs)).toMatch(/^warning process\/answers: server answers GET \/ after 30\d/);
    expect(await verdictOf(programs, { recoversWithin: '1m' })).toMatch(
      /^process\/answers: server has not answered GET \/ .* It is waiting for its call GET origin\/price/,
    );
  });
});

describe('process/recovers', () => {
  /** The server restarts while the origin is down. */
  const faults: Fault[] = [
    { kind: 'kill', nodes: [0], at: SECOND, until: 4 * SECOND },
    { kind: 'kill', nodes: [1], at: SECOND, until: 2 * SECOND },
  ];
  const LOAD = `const load = () =>
    once(http.get('http://origin', { agent: false }), 'response').then(([reply]) => reply.resume());`;
  const cached = (status: number): string =>
    `await sleep(100);
    const loaded = load().then(() => 200, () => ${status});
    serve(async (_, response) => response.writeHead(await loaded).end());`;
  const asking = (count: number): string =>
    `for (let at = 0; at < ${count}; at += 1) { await sleep(at < 5 ? 1500 : 9000); await get('/orders/' + at); }`;
  const verdictWith = (server: string, client = asking(Infinity), planned = faults): Promise<string> =>
    verdictOf(
      { origin: 'serve((_, response) => response.end());', server: LOAD + server, client },
      { faults: planned, isProfiled: true },
    );

  it('reports a route that keeps failing after a failed startup', async () => {
    expect(await verdictWith(cached(503))).toMatch(
      /^process\/recovers: server answers every GET \/orders\/\* request with status 503\. .*still failing after 6m/,
    );
  });

  it('reports a route that keeps closing connections after a failed startup', async () => {
    const server = cached(0).replace(
      'response.writeHead(await loaded).end()',
      '((await loaded) ? response.end() : response.destroy())',
    );
    expect(await verdictWith(server)).toMatch(/^process\/recovers: .* by closing the connection/);
  });

  it.each([
    ['returns a 4xx status', cached(409)],
    [
      'also fails without faults',
      `let left = 2; serve((_, response) => response.writeHead(left-- > 0 ? 200 : 500).end());`,
    ],
    [
      'retries after two minutes',
      `let status = 503; serve((_, response) => response.writeHead(status).end()); await sleep(100);
       while (!(await load().catch(() => false))) await repeat(400, () => {}); status = 200;`,
    ],
  ])('passes a route that %s', async (_what, server) => {
    expect(await verdictWith(server)).toBe('pass');
  });

  it.each([
    ['setInterval(() => {}, 9000)', 'is running, but is not listening on any port'],
    ['process.exit(0)', 'is down'],
  ])('reports a server that only does %s after a failed start', async (giveUp, seen) => {
    const server = `await sleep(100); load().then(() => serve((_, response) => response.end()), () => ${giveUp});`;
    expect(await verdictWith(server, asking(6))).toContain(`process/recovers: server ${seen}`);
  });

  it('passes a route that is no longer requested', async () => {
    expect(await verdictWith(cached(503), asking(6))).toBe('pass');
  });

  it.each([{ until: 9999 * SECOND }, {}])('passes if a fault does not end: %o', async (end) => {
    const forever: Fault = { kind: 'kill', nodes: [0], at: SECOND, ...end };
    expect(await verdictWith(cached(503), undefined, [forever, faults[1]!])).toBe('pass');
  });
});

describe('process/no-cut-response', () => {
  it.each([
    `response.end((await read()).text);`,
    `response.end(JSON.stringify({ page: (await read()).text }));`,
    `ask((source) => source.on('close', () => response.end()).pipe(response));`,
    `try { for await (const part of (await fetch('http://origin', { signal: AbortSignal.timeout(80) })).body) ` +
      `response.write(part); } catch {} response.end();`,
  ])('warns about %s', async (text) => {
    expect(await viaProxy(text)).toContain(
      'warning process/no-cut-response: server answers GET /page with status 200 (server.ts:2), ' +
        'but the body is truncated',
    );
  });

  it.each([
    `const { text, isWhole } = await read(); response.writeHead(isWhole ? 200 : 502).end(text);`,
    `await read(); response.end((await read()).text);`,
    `await read(); response.end(JSON.stringify({ page: (await read()).text }));`,
    `await read(); response.end('a default');`,
  ])('passes %s', async (text) => {
    expect(await viaProxy(text)).toBe('pass');
  });

  it('passes a complete body from a retry, even if it ends like the truncated one', async () => {
    const text = `await read(); response.end(JSON.stringify((await read()).text));`;
    expect(await viaProxy(text, originWith('ab'.repeat(10), 'ab'.repeat(10)))).toBe('pass');
  });
});

describe('process/retries-subside', () => {
  it('reports retries without a pause', async () => {
    const client = (pause: string): string => `while ((await get('/')) instanceof Error) { ${pause} }`;
    const server = `await sleep(1000); serve((_, response) => response.end());`;
    expect(await verdictOf({ server, client: client('') })).toContain(
      'process/retries-subside: client has tried server (client.ts:1) 200 times',
    );
    expect(await verdictOf({ server, client: client('await sleep(50);') })).toBe('pass');
  });

  it('warns about a retry interval that the next failure overwrites', async () => {
    const client = (clear: string): string =>
      `let timer;
      async function send() {
        if (!((await get('/')) instanceof Error)) return clearInterval(timer);
        ${clear}
        timer = setInterval(send, 4000);
      }
      void send();`;
    const server = `await sleep(5000); serve((_, response) => response.end());`;
    expect(await verdictOf({ server, client: client('') })).toContain(
      'warning process/retries-subside: client still has a timer that repeats every 4000 ms (client.ts:6)',
    );
    expect(await verdictOf({ server, client: client('clearInterval(timer);') })).toBe('pass');
  });
});

const EVENTS = `response.writeHead(200, { 'content-type': 'text/event-stream' })`;
const GRPC = `{ 'content-type': 'application/grpc' }`;
const again = (text: string): string => `for (;;) { ${text} await sleep(500); }`;
const grpcClient = again(
  `const session = http2.connect('http://server').on('error', () => {});
  const stream = session.request({ ':method': 'POST', ...${GRPC} }).on('error', () => {});
  await new Promise((done) => stream.on('close', done).resume().end('?'));
  session.destroy();`,
);

/** Pairs of server and client programs. */
const LONG_LIVED: Readonly<Record<string, readonly [string, string]>> = {
  'server-sent events': [
    `serve((_, response) => {
      ${EVENTS};
      const timer = setInterval(() => response.write(':\\n'), 500);
      response.on('close', () => clearInterval(timer));
    });`,
    again(`await get('/news');`),
  ],
  'events that never come': [`serve((_, response) => ${EVENTS}.flushHeaders());`, again(`await get('/news');`)],
  'a chunked feed': [`serve((_, response) => response.write('{}\\n'));`, again(`await get('/changes');`)],
  'long polling': [
    `serve((_, response) => setTimeout(() => response.end(), 25_000));`,
    again(`await leave('/news', 30_000);`),
  ],
  'long polling without a timeout': [`serve(() => {});`, again(`await fetch('http://server/poll').catch(() => {});`)],
  polling: [`serve((_, response) => response.end());`, again(`await leave('/state', 1000);`)],
  'a WebSocket with heartbeats': [
    `import { WebSocketServer } from 'ws';
    new WebSocketServer({ port: 80 }).on('connection', (socket) => {
      const timer = setInterval(() => socket.ping(), 30_000);
      socket.on('error', () => {}).on('close', () => clearInterval(timer));
    });`,
    `import WebSocket from 'ws';
    ${again(`await new Promise((done) => new WebSocket('ws://server').on('error', () => {}).on('close', done));`)}`,
  ],
  'a gRPC stream': [
    `http2.createServer().on('stream', (stream) => {
      stream.on('error', () => {}).resume().respond(${GRPC});
      stream.write('!');
    }).listen(80);`,
    grpcClient,
  ],
  'a gRPC stream with no messages': [
    `http2.createServer().on('stream', (stream) => stream.on('error', () => {}).resume()).listen(80);`,
    grpcClient,
  ],
  'a Redis subscription': [
    `net.createServer((socket) => socket.on('error', () => {}).on('data', () => socket.write('+OK\\r\\n')))
      .listen(6379);`,
    redis('SUBSCRIBE'),
  ],
  'long polls in a binary protocol, as in Kafka': [
    `net.createServer((socket) => {
      socket.on('error', () => {}).on('data', () => setTimeout(() => socket.write('\\0'), 5000));
    }).listen(80);`,
    `const socket = net.connect(80, 'server').on('error', () => {}).on('data', () => socket.write('\\0'));
    socket.write('\\0');`,
  ],
};

it.each(sampled(Object.entries(LONG_LIVED), 4))(
  'no rule reports %s if its route is declared',
  async (_what, [server, client]) => {
    const faults: Fault[] = [
      ...crashOf(1),
      { kind: 'deploy', nodes: [0], at: 3 * SECOND, until: 6 * SECOND, graceMicros: SECOND },
    ];
    const options = { longLived: ['GET /news', 'GET /changes', 'GET /poll', 'POST /'] };
    expect(await verdictOf({ server, client }, { faults, options })).toBe('pass');
  },
);

it.each(['/events', '/poll?wait=30', '/orders'])(
  'reports the undeclared route %s regardless of its name',
  async (route) => {
    const server = `serve((_, response) => ${EVENTS}.flushHeaders());`;
    expect(await verdictOf({ server, client: `await get('${route}');` })).toMatch(
      /^process\/answers: .*add longLived: \['GET \/\w+'\]/,
    );
  },
);

describe('retries while a client is waiting', () => {
  const faults: Fault[] = [{ kind: 'refused-connections', nodes: [0], closes: true, at: 0, until: 70 * SECOND }];
  const mail = `net.createServer((socket) => socket.on('error', () => {}).end('220 ready')).listen(25);`;
  const retrying = (attempts: number, millis: number): string =>
    `const greets = () => new Promise((done) => net.connect(25, 'mail').on('data', () => done(true)).on('close', done));
    const retry = async () => {
      for (let left = ${attempts}; left > 0 && !(await greets()); left -= 1) await sleep(${millis});
    };`;
  const verdictWith = (server: string): Promise<string> =>
    verdictOf({ mail, server, client: `await sleep(100); await get('/send', { agent: false });` }, { faults });
  const inHandler = `serve((_, response) => retry().then(() => response.end()));`;

  it('are a violation without a limit or backoff, and the report describes the loop', async () => {
    expect(await verdictWith(retrying(Infinity, 80) + inHandler)).toMatch(
      /^process\/retries-subside: server has not answered GET \/send .* tried mail .* the connection keeps closing/,
    );
  });

  it('with long pauses only get a warning, which suggests a limit rather than a timeout', async () => {
    expect(await verdictWith(retrying(Infinity, 1000) + inHandler)).toMatch(
      /^warning process\/answers: .* It retries in a loop: .* Limit the number of retries/,
    );
  });

  it('pass with a limit', async () => {
    expect(await verdictWith(retrying(3, 80) + inHandler)).toBe('pass');
  });

  it('pass if they move to the background', async () => {
    expect(await verdictWith(`${retrying(Infinity, 80)} serve((_, response) => { retry(); response.end(); });`)).toBe(
      'pass',
    );
  });
});

it.each([
  ['socket.end()', /^pass/],
  ['{}', /^warning process\/calls-end/],
])('a lost call whose timeout runs %s gives %s', async (onTimeout, verdict) => {
  const server = `net.createServer((socket) => socket.on('error', () => {}).pipe(socket)).listen(7);`;
  const client = `const socket = net.connect(7, 'server').on('error', () => {}).resume();
    socket.setTimeout(2000, () => ${onTimeout});
    await repeat(4, () => socket.write('ping'));`;
  const dead: Fault = { kind: 'dead-connection', nodes: [1], peers: [0], at: 0.8 * SECOND, until: 2 * SECOND };
  expect(await verdictOf({ server, client }, { faults: [dead] })).toMatch(verdict);
});
