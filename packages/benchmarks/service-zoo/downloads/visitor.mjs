// Downloads the brochure twice.
import http from 'node:http';
import { finished } from 'node:stream/promises';
import { retry } from '../lib/call.mjs';
import { think } from '../lib/user.mjs';

async function download() {
  const response = await new Promise((resolve, reject) => {
    http.get('http://server/brochure.pdf', { signal: AbortSignal.timeout(3000) }, resolve).on('error', reject);
  });
  await finished(response.resume());
  if (response.statusCode !== 200) throw new Error(`status ${response.statusCode}`);
}

for (let count = 0; count < 2; count += 1) {
  await think(3000);
  await retry(download, Infinity);
}
