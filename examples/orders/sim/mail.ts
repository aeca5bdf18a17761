// Stands in for a third-party mail service. The test uses `GET` to check whether a confirmation was sent.
import { createServer } from 'node:http';

const sent = new Set<string>();

createServer(({ method, url }, response) => {
  if (method === 'PUT') sent.add(url!);
  response.writeHead(sent.has(url!) ? 204 : 404).end();
}).listen(80);
