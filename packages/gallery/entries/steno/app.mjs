// Keeps its database in a file. PUT replaces it, and GET returns it.
import fs from 'node:fs';
import http from 'node:http';
import { text } from 'node:stream/consumers';
import { Writer } from 'steno';

// The first version is safely on the disk.
if (!fs.existsSync('db')) {
  fs.writeFileSync('db', 'old', { flush: true });
  fs.fsyncSync(fs.openSync('.'));
}
const writer = new Writer('db');

async function handle(request) {
  if (request.method === 'GET') return fs.promises.readFile('db');
  await writer.write(await text(request));
  return 'saved';
}

const server = http.createServer((request, response) => {
  handle(request).then(
    (body) => response.end(body),
    (error) => response.writeHead(500).end(error.code),
  );
});
// Keeps the resets of old connections out of the story.
server.maxRequestsPerSocket = 1;
server.listen(80);
