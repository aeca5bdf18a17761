/** Two servers that echo requests, except for a few paths. */
import { once } from 'node:events';
import http from 'node:http';
import { text } from 'node:stream/consumers';
import zlib from 'node:zlib';

async function handle(request, response) {
  const { url, headers } = request;
  const body = await text(request);
  if (url === '/gzip') response.writeHead(200, { 'content-encoding': 'gzip' }).end(zlib.gzipSync('{"a":1}'));
  else if (url === '/away') response.writeHead(302, { location: other }).end();
  else if (url !== '/never') response.end(JSON.stringify({ headers, body }));
}

export const servers = [http.createServer(handle), http.createServer(handle)];
await Promise.all(servers.map((server) => once(server.listen(0, '127.0.0.1'), 'listening')));
export const [base, other] = servers.map((server) => 'http://127.0.0.1:' + server.address().port);
export const json = async (path, init) => (await fetch(base + path, init)).json();
