// npm install tus-js-client@4.3.1 && node reproduce.mjs
// Pauses and resumes an upload while the server is storing it.
import { once } from 'node:events';
import http from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { Upload } from 'tus-js-client';

const methods = [];
const server = http.createServer(({ method }, response) => {
  methods.push(method);
  const headers = { Location: '/files/1', 'Upload-Length': 500, 'Upload-Offset': method === 'PATCH' ? 500 : 0 };
  setTimeout(() => response.writeHead(201, headers).end(), method === 'PATCH' ? 1000 : 0);
});
await once(server.listen(0, '127.0.0.1'), 'listening');

let successes = 0;
const endpoint = `http://127.0.0.1:${server.address().port}/files`;
const upload = new Upload(Buffer.alloc(500), { endpoint, onSuccess: () => (successes += 1) });
upload.start();
while (!methods.includes('PATCH')) await sleep(10);

methods.length = 0;
await upload.abort();
upload.start();

await sleep(3000);
console.log(`requests after resuming: ${methods.sort().join(', ')}; onSuccess calls: ${successes}`);
process.exit(successes === 1 ? 0 : 1);
