// A service that stores its settings in a file. PUT saves them, and GET returns the file size.
import fs from 'node:fs/promises';
import http from 'node:http';
import { text } from 'node:stream/consumers';
import { writeFile } from 'atomically';

async function handle(request) {
  if (request.method === 'GET') return String((await fs.stat('settings')).size);
  await writeFile('settings', await text(request));
  return 'saved';
}

const server = http.createServer((request, response) => {
  handle(request).then(
    (body) => response.end(body),
    (error) => response.writeHead(500).end(error.code),
  );
});
server.listen(80);
