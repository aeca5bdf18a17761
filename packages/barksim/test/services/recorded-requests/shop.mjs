// A shop with a login, which also lists its mails. A restart erases everything.
import { randomUUID } from 'node:crypto';
import fs from 'node:fs';
import http from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

const [users, sessions, orders, mails] = [new Map(), new Map(), new Map(), []];
let lastId = 40;
let isInstalled = false;
let isExporting = false;

users.set('seeded@example.com', { isVerified: true });

const open = {
  'GET /mails': () => [200, mails],
  'GET /openapi': () => [200, { paths: { '/orders/{id}': { delete: {}, patch: {} } } }],
  'POST /form'() {
    if (process.env.FORMS) fs.appendFileSync(process.env.FORMS, 'sent\n');
    return [302];
  },
  'POST /install': () => (isInstalled ? [500] : [200, (isInstalled = true)]),
  async 'POST /export'() {
    if (isExporting) return [500];
    isExporting = true;
    await sleep(5);
    isExporting = false;
    return [200];
  },
  'POST /signup'({ email }) {
    if (users.has(email)) return [409];
    const code = randomUUID();
    users.set(email, { code });
    setTimeout(() => mails.push({ to: [email], text: `Open http://shop/verify?code=${code}.` }), 50);
    return [201];
  },
  'GET /verify'({ code }) {
    const user = [...users.values()].find((each) => each.code === code);
    return user ? [200, (user.isVerified = true)] : [404];
  },
  'POST /login'({ email }) {
    if (!users.get(email)?.isVerified) return [401];
    const token = randomUUID();
    sessions.set(token, { token, items: 0 });
    return [200, { token }];
  },
};

const guarded = {
  'POST /logout': ({ token }) => [200, sessions.delete(token)],
  'POST /cart': (session) => [200, { items: (session.items += 1) }],
  async 'POST /orders'(session) {
    if (session.items === 0) return [422];
    if (process.env.RACE) await sleep(20);
    session.items -= 1;
    if (session.items < 0) throw new Error('sold twice');
    orders.set((lastId += 1), session);
    return [201, { id: lastId }];
  },
  'DELETE /orders': (session, id) => (orders.get(id) === session ? [200, orders.delete(id)] : [404]),
};

function handle({ method, url, headers }, body) {
  const { pathname, searchParams } = new URL(url, 'http://shop');
  const [, name, id] = pathname.split('/');
  const route = `${method} /${name}`;
  if (open[route]) return open[route](body ? JSON.parse(body) : Object.fromEntries(searchParams));
  const session = sessions.get(headers.authorization?.slice('Bearer '.length));
  return session ? (guarded[route]?.(session, Number(id)) ?? [404, 'no such route']) : [401];
}

async function serve(request, response) {
  const body = await text(request).catch(() => undefined);
  const [status, reply] = body === undefined ? [400] : await handle(request, body);
  response.writeHead(status).end(JSON.stringify(reply));
}

const server = http.createServer((request, response) => void serve(request, response));
server.listen(80);
process.on('SIGTERM', () => server.close(() => process.exit()));
