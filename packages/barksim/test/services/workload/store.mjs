// A list of items. An item is ready DELAY_MILLIS after it was added. With RACE, the counter loses concurrent updates.
// With FRAGILE, it answers only with errors after a restart. With LAST_COUNT, it exits when it has counted that far.
// For WARMS_MILLIS after its start, it answers only with errors.
import fs from 'node:fs';
import http from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

const readyAt = new Map();
let count = 0;
const isBroken = fs.existsSync('lock');
if (process.env.FRAGILE) fs.writeFileSync('lock', '');

const routes = {
  '/add': (id) => void readyAt.set(id, Date.now() + Number(process.env.DELAY_MILLIS ?? 0)),
  '/hang': () => new Promise(() => {}),
  '/ready': () => [...readyAt.keys()].filter((id) => readyAt.get(id) <= Date.now()),
  async '/count'() {
    const before = count;
    if (count === Number(process.env.LAST_COUNT)) process.exit();
    await sleep(5);
    return (count = (process.env.RACE ? before : count) + 1);
  },
};

async function answer(request, response) {
  const body = await text(request).catch(() => '');
  if (isBroken || performance.now() < Number(process.env.WARMS_MILLIS)) response.writeHead(500).end();
  else if (request.url === '/gzip') response.writeHead(200, { 'content-encoding': 'gzip' }).end('plain text');
  else if (request.url in routes) response.end(JSON.stringify((await routes[request.url](body)) ?? null));
  else response.writeHead(request.url === '/missing' ? 404 : 503).end();
}

await sleep(1_500);
http.createServer((request, response) => void answer(request, response)).listen(80);
