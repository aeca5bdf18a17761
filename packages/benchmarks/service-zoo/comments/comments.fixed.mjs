// Stores reader comments.
import * as rows from '../lib/rows.mjs';
import { listen } from '../lib/serve.mjs';

async function handle(request) {
  const key = request.url.slice(1);
  if (request.method === 'GET') return rows.get(key);
  let json = '';
  request.setEncoding('utf8');
  for await (const chunk of request) json += chunk;
  return rows.put(key, JSON.parse(json));
}

listen((request, response) => {
  handle(request).then(
    (body) => response.end(JSON.stringify(body)),
    () => response.writeHead(500).end(),
  );
});
