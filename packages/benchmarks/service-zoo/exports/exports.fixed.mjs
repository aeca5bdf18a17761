// Converts rows to CSV and streams them to an object store.
import http from 'node:http';
import { Readable } from 'node:stream';
import { retry } from '../lib/call.mjs';
import { serve } from '../lib/serve.mjs';

const toCsv = (rows) => Readable.from(rows.map((row) => `${row.join(',')}\n`));

async function upload(path, content) {
  const response = await new Promise((resolve, reject) => {
    const options = { method: 'PUT', signal: AbortSignal.timeout(2000) };
    content.pipe(http.request(`http://storage/${path}`, options, resolve).on('error', reject));
  });
  response.resume();
  if (response.statusCode !== 204) throw new Error(`the storage answers with status ${response.statusCode}`);
}

serve({
  'PUT /exports/:id': async ({ id, body: rows }) => {
    await retry(() => upload(`${id}.csv`, toCsv(rows)), 3);
    return [201];
  },
});
