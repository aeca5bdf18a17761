// Serves packages from a registry and caches them on disk.
import fs from 'node:fs';
import { pipeline } from 'node:stream/promises';
import { serve } from '../lib/serve.mjs';

const downloads = new Map();

async function download(name, file) {
  const response = await fetch(`http://registry/${name}`, { signal: AbortSignal.timeout(10_000) });
  if (!response.ok) throw new Error(`the registry answers with status ${response.status}`);
  await pipeline(response.body, fs.createWriteStream(file, { flush: true }));
}

serve({
  'GET /packages/:name': async ({ name }) => {
    const file = `${name}.package`;
    if (!downloads.has(name) && !fs.existsSync(file)) {
      const done = download(name, file).finally(() => downloads.delete(name));
      downloads.set(name, done);
    }
    await downloads.get(name);
    return [200, await fs.promises.readFile(file, 'utf8')];
  },
});
