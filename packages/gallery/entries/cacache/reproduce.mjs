// npm install cacache@20.0.4 && node reproduce.mjs
// Truncates a content file to simulate a power failure, then stores the same data again.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import cacache from 'cacache';

const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'reproduce-'));
process.on('exit', () => fs.rmSync(directory, { recursive: true }));

await cacache.put(directory, 'key', 'data');
fs.truncateSync((await cacache.get.info(directory, 'key')).path);

await cacache.put(directory, 'key', 'data');
const { code } = await cacache.get(directory, 'key').catch((error) => error);
console.log(`put() succeeds, and then get() ${code ? `fails with ${code}` : 'works'}`);
process.exit(code ? 1 : 0);
