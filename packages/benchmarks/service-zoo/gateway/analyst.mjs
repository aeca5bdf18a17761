// Downloads three reports.
import http from 'node:http';
import { text } from 'node:stream/consumers';
import { retry } from '../lib/call.mjs';
import { think } from '../lib/user.mjs';

async function download(month) {
  const response = await new Promise((resolve, reject) => {
    http.get(`http://gateway/sales/${month}`, { signal: AbortSignal.timeout(3000) }, resolve).on('error', reject);
  });
  const report = await text(response);
  if (response.statusCode !== 200) throw new Error(`status ${response.statusCode}`);
  return report;
}

for (const month of [1, 2, 3]) {
  await think();
  console.log(await retry(() => download(month), Infinity));
}
