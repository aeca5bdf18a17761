// Stores pages in a file. A lock file keeps a second process out of its directory.
import fs from 'node:fs';
import { load, save } from '../lib/json-file.mjs';
import { serve } from '../lib/serve.mjs';

function isLocked() {
  return fs.existsSync('wiki.pid');
}

if (isLocked()) throw new Error('the wiki is already running');
fs.writeFileSync('wiki.pid', String(process.pid));
process.on('exit', () => fs.rmSync('wiki.pid'));

const pages = load('pages.json', {});

serve({
  'GET /pages/:id': ({ id }) => [200, pages[id] ?? null],
  'PUT /pages/:id': ({ id, body }) => {
    pages[id] = body;
    save('pages.json', pages);
    return [204];
  },
});
