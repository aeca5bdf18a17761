// Stores pages in a file. A lock file keeps a second process out of its directory.
import fs from 'node:fs';
import { load, save } from '../lib/json-file.mjs';
import { serve } from '../lib/serve.mjs';

function isLocked() {
  try {
    const owner = Number(fs.readFileSync('wiki.pid', 'utf8'));
    // Signal 0 only tests whether the process exists.
    return owner > 0 && owner !== process.pid && process.kill(owner, 0);
  } catch {
    return false;
  }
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
