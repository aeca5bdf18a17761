// Stores each draft in a file, which it replaces atomically.
import fs from 'node:fs/promises';
import { syncDirectory } from '../lib/json-file.mjs';
import { serve } from '../lib/serve.mjs';

async function replace(file, text) {
  const temporary = `${file}.${process.pid}.tmp`;
  await fs.writeFile(temporary, text, { flush: true });
  await fs.rename(temporary, file);
  syncDirectory();
}

serve({
  'GET /drafts/:name': async ({ name }) => [200, await fs.readFile(`${name}.txt`, 'utf8')],
  'PUT /drafts/:name': async ({ name, body }) => {
    await replace(`${name}.txt`, body);
    return [204];
  },
});
