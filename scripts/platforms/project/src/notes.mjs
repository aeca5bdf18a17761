/** Confirms a note before it's durable. */
import fs from 'node:fs/promises';
import http from 'node:http';
import { gzipSync } from 'node:zlib';

const folder = new URL('../notes/', import.meta.url);
await fs.mkdir(folder, { recursive: true });

http
  .createServer(async (request, response) => {
    const file = new URL(`.${request.url}`, folder);
    try {
      if (request.method === 'PUT') await fs.appendFile(file, gzipSync('a note'));
      response.end(await fs.readFile(file));
    } catch (error) {
      response.writeHead(404).end(`${error.errno} ${error.stack}`);
    }
  })
  .listen(80);
