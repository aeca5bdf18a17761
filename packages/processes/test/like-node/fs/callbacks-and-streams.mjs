import fs from 'node:fs';
import { pipeline } from 'node:stream/promises';
import { promisify } from 'node:util';
import { attempt, show } from '../show.mjs';

process.chdir(fs.mkdtempSync('empty-'));
show(await promisify(fs.writeFile)('a', 'text'), await promisify(fs.readFile)('a', 'utf8'));
const fd = await promisify(fs.open)('a', 'r');
show(await promisify(fs.read)(fd, Buffer.alloc(2), 0, 2, 1), await promisify(fs.exists)('a'));
await new Promise((resolve) => fs.stat('none', (error, status) => resolve(show(error.message, status))));
await new Promise((resolve) => fs.readFile('a', (...args) => resolve(show(args))));
attempt(() => fs.readFile('a'));
attempt(() => fs.stat({}, () => {}));
await pipeline(async function* () {
  for (let i = 0; i < 9; i += 1) yield String(i).repeat(50_000);
}, fs.createWriteStream('b'));
let length = 0;
const stream = fs.createReadStream('b', { start: 10, end: 200_000, highWaterMark: 1_000 });
for await (const chunk of stream) length += chunk.length;
show(length, stream.bytesRead, stream instanceof fs.ReadStream, fs.statSync('b').size);
await new Promise((resolve) => new fs.ReadStream('none').on('error', (error) => resolve(show(error.message))));
