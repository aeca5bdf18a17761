/** The same programs with the `fetch` of a simulated process, and with the one of Node.js. */
import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { runPrograms } from './support/run-programs.ts';

/** Each program prints what it sees. */
const PROGRAMS: Readonly<Record<string, string>> = {
  'headers, redirects and bodies': `
    await attempt(async () => (await fetch(base, { method: 'POST', body: 'abc', headers: { 'content-length': '3' } })).status);
    show(await json('/gzip'));
    const { host, ...sent } = (await json('/')).headers;
    show(sent);
    await attempt(() => fetch(base + '/away', { redirect: 'error' }));
    show((await fetch(base + '/away', { redirect: 'manual' })).status);
    show((await json('/away', { headers: { authorization: 'x' } })).headers.authorization);
    async function* parts() { yield Buffer.from('a'); yield Buffer.from('b'); }
    const upload = await json('/', { method: 'POST', body: ReadableStream.from(parts()), duplex: 'half' });
    show(upload.headers['transfer-encoding'], upload.body);
    show((await fetch(base)).clone().url === base + '/');
    await attempt(() => fetch('no url'));
    await attempt(() => fetch(base, { signal: AbortSignal.abort() }));
  `,
  'classes and wrappers': `
    const form = new FormData();
    form.set('name', 'value');
    form.set('file', new Blob(['content']), 'a.txt');
    const response = await fetch(new Request(base, { method: 'PUT', body: form, headers: new Headers({ a: 'b' }) }));
    show(response instanceof Response, response.headers instanceof Headers, response.type, fetch.name, fetch.length);
    await attempt(async () => response.headers.set('a', 'b'));
    const { headers, body } = await response.json();
    const received = await new Response(body, { headers }).formData();
    show(headers.a, received instanceof FormData, received.get('name'), await received.get('file').text());
    show(await (await fetch(URL.createObjectURL(new Blob(['blob'])))).text());
    const original = fetch;
    globalThis.fetch = (url) => original(url + '/gzip');
    show(await (await fetch(base)).json());
  `,
  "the project's own undici": `
    const undici = await import('undici');
    await attempt(() => fetch(base + '/never', { dispatcher: new undici.Agent({ headersTimeout: 1 }) }));
    const agent = new undici.MockAgent();
    agent.get('http://mocked').intercept({ path: '/' }).reply(200, 'from the mock');
    undici.setGlobalDispatcher(agent);
    show(undici.fetch === fetch, undici.Response === Response, await (await fetch('http://mocked/')).text());
  `,
  'WebSocket, if Node.js has it': `
    show(typeof WebSocket, typeof EventSource, http.WebSocket === globalThis.WebSocket);
    if (typeof WebSocket === 'function') {
      const { WebSocketServer } = await import('ws');
      new WebSocketServer({ server: servers[0] }).on('connection', (peer) => peer.on('message', (data) => peer.send('got ' + data)));
      const socket = new WebSocket(base.replace('http', 'ws'));
      await once(socket, 'open');
      socket.send('hello');
      const [message] = await once(socket, 'message');
      socket.close(4000, 'done');
      const [{ code, reason, wasClean }] = await once(socket, 'close');
      show(message instanceof MessageEvent, message.data, code, reason, wasClean);
    }
  `,
};

const HEAD = `
  import { once } from 'node:events';
  import http from 'node:http';
  import { text } from 'node:stream/consumers';
  import util from 'node:util';
  import zlib from 'node:zlib';
  const show = (...values) => console.log(util.inspect(values, { depth: 5, breakLength: Infinity }));
  const attempt = (call) => call().then(show, ({ name, cause }) => show(name, cause?.code ?? cause?.message));
  async function handle(request, response) {
    const { url, headers } = request;
    const body = await text(request);
    if (url === '/gzip') response.writeHead(200, { 'content-encoding': 'gzip' }).end(zlib.gzipSync('{"a":1}'));
    else if (url === '/away') response.writeHead(302, { location: other }).end();
    else if (url !== '/never') response.end(JSON.stringify({ headers, body }));
  }
  const servers = [http.createServer(handle), http.createServer(handle)];
  await Promise.all(servers.map((server) => once(server.listen(0, '127.0.0.1'), 'listening')));
  const [base, other] = servers.map((server) => 'http://127.0.0.1:' + server.address().port);
  const json = async (path, init) => (await fetch(base + path, init)).json();
`;

it.each(Object.entries(PROGRAMS))('gives programs what Node.js gives them: %s', async (_name, program) => {
  const input = `${HEAD}${program}process.exit(0);`;
  const expected = execFileSync(process.execPath, ['--input-type=module'], { input, encoding: 'utf8' });
  const { output, report } = await runPrograms({ main: input });
  expect(report.violations).toEqual([]);
  expect(`${output['main']!.join('\n')}\n`).toBe(expected);
});
