// Caches a supplier's price in Redis, and counts orders there.
import http from 'node:http';
import net from 'node:net';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';

const supplier = (method, body) =>
  new Promise((resolve, reject) =>
    http.request('http://supplier/price', { method }, resolve).on('error', reject).end(body),
  ).then(text);

let socket;
let lines;
/** All requests share one connection. */
function redis(...words) {
  socket ??= net.connect(6379, 'redis').on('error', () => {});
  lines ??= createInterface({ input: socket })[Symbol.asyncIterator]();
  socket.write(`*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`);
  return lines.next().then(({ value }) => value);
}

const ROUTES = {
  'POST /orders': async () => void (await redis('INCR', 'orders')),
  'GET /offer': async () => void (await redis('SET', 'offer', 'cheap', 'EX', '600')),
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
