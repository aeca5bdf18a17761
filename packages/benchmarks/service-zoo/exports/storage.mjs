// Stores uploads by path, discarding any that are interrupted.
import { text } from 'node:stream/consumers';
import { load, save } from '../lib/json-file.mjs';
import { listen } from '../lib/serve.mjs';

const objects = load('objects.json', {});

listen(async (request, response) => {
  if (request.method === 'GET') return response.end(JSON.stringify(objects[request.url] ?? null));
  try {
    objects[request.url] = await text(request);
  } catch {
    return response.destroy();
  }
  save('objects.json', objects);
  return response.writeHead(204).end();
});
