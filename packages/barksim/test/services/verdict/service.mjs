// Small services with one bug each. The first argument chooses one.
import http from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

const ids = new Set();
const ask = (url, method) => fetch(url, { method, signal: AbortSignal.timeout(1000) });

const HANDLERS = {
  /** Confirms ids that are only in its memory. */
  ledger({ method, url }, response) {
    const [, route, id] = url.split('/');
    if (route !== 'ids' || id === '') return void response.writeHead(route === 'ids' ? 400 : 404).end();
    if (method === 'PUT') ids.add(id);
    response.end(String(ids.has(id)));
  },
  async gateway({ method, url }, response) {
    try {
      const reply = await ask(`http://ledger${url}`, method);
      const body = await reply.text();
      response.writeHead(reply.status).end(body);
    } catch {
      response.writeHead(502).end();
    }
  },
  /** Never answers if its call fails. */
  shop: (_request, response) => void ask('http://backend').then(() => response.end(), String),
  backend: (_request, response) => void setTimeout(() => response.end(), 600),
};

const role = process.argv[2];
if (role in HANDLERS) {
  const server = http.createServer(HANDLERS[role]).listen(80);
  process.on('SIGTERM', () => server.close(() => process.exit()));
} else {
  if (role === 'tidy-poller') setInterval(() => {}, 60_000).unref();
  // The call has no timeout.
  const poll = (end) =>
    http
      .get('http://backend', { agent: false }, (reply) => reply.resume())
      .on('error', String)
      .on('close', end);
  for (;;) await Promise.all([new Promise(poll), sleep(700)]);
}
