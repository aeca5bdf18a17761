import http from 'node:http';
import { text } from 'node:stream/consumers';
import { serve, startServer } from './broken-servers.mjs';

const state = startServer('registers');

async function handle(request, response) {
  const operation = { f: request.method.toLowerCase(), key: request.url, value: await text(request) };
  const result = serve('registers', process.env.BEHAVIOR, state, operation);
  if (result === 'refused') response.statusCode = 503;
  if (result === null && operation.f === 'get') response.statusCode = 404;
  response.end(JSON.stringify(result));
}

http.createServer((request, response) => void handle(request, response)).listen(80);
