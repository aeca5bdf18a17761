// Keeps a plan in SQLite, and caches the price of a supplier in Redis. Unless IS_FIXED is set, requests may overlap.
import { randomUUID } from 'node:crypto';
import http from 'node:http';
import { createRequire } from 'node:module';
import net from 'node:net';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';

const { SQLITE, IS_FIXED, HAS_HEARTBEAT } = process.env;
const MONTH_MILLIS = 30 * 86_400_000;
const db = new (createRequire(import.meta.url)(SQLITE))('plans.db');
db.exec(
  `create table if not exists plan as select ${Date.now()} as ends, 0 as attempts, '${randomUUID()}' as salt, 0 as beat`,
);
const read = (column) => db.prepare(`select ${column} from plan`).pluck().get();
const write = (column, value) => db.prepare(`update plan set ${column} = ?`).run(value);
if (HAS_HEARTBEAT) setInterval(() => write('beat', randomUUID()), 5_000);

const supplier = (method, body) =>
  new Promise((resolve, reject) =>
    http.request('http://supplier/price', { method }, resolve).on('error', reject).end(body),
  ).then(text);

async function add(column, amount, status = 200) {
  const old = read(column);
  await supplier('GET');
  write(column, (IS_FIXED ? read(column) : old) + amount);
  return status;
}

let socket, lines;
/** All requests share one connection. */
function redis(...words) {
  socket ??= net.connect(6379, 'redis').on('error', () => {});
  lines ??= createInterface({ input: socket })[Symbol.asyncIterator]();
  socket.write(`*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`);
  return lines.next().then(({ value }) => value);
}

const ROUTES = {
  'POST /renewals': () => add('ends', MONTH_MILLIS),
  'POST /minutes': () => add('ends', 60_000),
  'GET /offer': async () => void (await redis('SET', 'offer', 'cheap', 'EX', '600')),
  'POST /logins': () => add('attempts', 1, 401),
  'PUT /salt': () => void write('salt', randomUUID()),
  'GET /health': () => {},
  async 'GET /price'() {
    if ((await redis('EXISTS', 'price')) === ':0') await redis('SET', 'price', await supplier('GET'));
  },
  async 'PUT /price'() {
    await supplier('PUT', 'dear');
    await redis('DEL', 'price');
  },
};

async function handle({ method, url }, response) {
  response.writeHead((await ROUTES[`${method} ${url}`]()) ?? 200).end();
}

http.createServer((request, response) => void handle(request, response)).listen(80);
