// A service that stores its database in a file. PUT replaces the contents, and GET returns them.
import fs from 'node:fs';
import http from 'node:http';
import { text } from 'node:stream/consumers';
import { Writer } from 'steno';

// Make sure that the initial contents are durable.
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
// Don't reuse connections, because their resets would clutter the story.
server.maxRequestsPerSocket = 1;
server.listen(80);
