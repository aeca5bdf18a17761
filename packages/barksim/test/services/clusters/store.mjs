// A store whose leader is store1. FOLLOWERS says what the others do. With FORGETS, it keeps its data only in memory.
import fs from 'node:fs';
import http from 'node:http';
import os from 'node:os';
import { text } from 'node:stream/consumers';

const { FOLLOWERS = 'refuse', FORGETS } = process.env;
const lines = fs.existsSync('log') ? fs.readFileSync('log', 'utf8').split('\n').filter(Boolean) : [];
const values = new Map(lines.map((line) => line.split(' ')));

function lead({ method, url }, body) {
  if (url === '/') return [200, JSON.stringify([...values.values()])];
  if (method === 'GET')
    return values.has(url)
      ? [200, `{"value":"${values.get(url)}"}`]
      : [url.startsWith('/key') ? 200 : 404, `no ${url}`];
  if (!FORGETS) fs.appendFileSync('log', `${url} ${body}\n`, { flush: true });
  values.set(url, body);
  return [204];
}

const firstReads = new Map();
const ask = async (url) => [200, await (await fetch(`http://store1${url}`)).text()];

const FOLLOW = {
  refuse: () => [421, 'not the leader'],
  redirect: ({ url }) => [303, '', { location: `http://store1${url}` }],
  apologize: () => [200, 'not the leader'],
  // These two pass reads on to the leader.
  forget: async ({ method, url }) => (method === 'GET' && url === '/key0x1' ? ask(url) : [500]),
  async lag({ method, url }) {
    if (method !== 'GET') return [503];
    if (!firstReads.has(url)) firstReads.set(url, Date.now());
    return Date.now() - firstReads.get(url) < 1000 ? [404] : ask(url);
  },
  read: (request) => (request.method === 'GET' ? lead(request) : [503]),
};

async function handle(request, response) {
  const [status, body, headers] = await (os.hostname() === 'store1' ? lead : FOLLOW[FOLLOWERS])(
    request,
    await text(request),
  );
  response.writeHead(status, headers).end(body);
}

http.createServer((request, response) => void handle(request, response)).listen(80);
