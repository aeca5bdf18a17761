// PUT /name stores a value. GET /name reopens the file to simulate a restart, then returns the value.
import http from 'node:http';
import { text } from 'node:stream/consumers';
import { KeyvFile } from 'keyv-file';

const open = () => new KeyvFile({ filename: 'store.json' });
const store = open();

async function handle(request) {
  const key = request.url.slice(1);
  if (request.method === 'GET') return (await open().get(key)) ?? 'not found';
  await store.set(key, await text(request));
  return 'saved';
}

const server = http.createServer((request, response) => {
  handle(request).then(
    (body) => response.end(body),
    (error) => response.writeHead(500).end(error.code),
  );
});
server.listen(80);
