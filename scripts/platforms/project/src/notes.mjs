/** Confirms a note before it's durable. */
import fs from 'node:fs/promises';
import http from 'node:http';
import { inspect } from 'node:util';
import { gzipSync } from 'node:zlib';

const folder = new URL('../notes/', import.meta.url);
await fs.mkdir(folder, { recursive: true });

/** @type {(request: http.IncomingMessage, response: http.ServerResponse) => Promise<void>} */
async function respond(request, response) {
  const file = new URL(`.${request.url}`, folder);
  try {
    if (request.method === 'PUT') await fs.appendFile(file, gzipSync('a note'));
    response.end(await fs.readFile(file));
  } catch (error) {
    response.writeHead(404).end(inspect(error));
  }
}

http.createServer((request, response) => void respond(request, response)).listen(80);
