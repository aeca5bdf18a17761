// npm install keyv-file@5.3.5 && node reproduce.mjs
import fs from 'node:fs';
import os from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { KeyvFile } from 'keyv-file';

process.chdir(fs.mkdtempSync(`${os.tmpdir()}/reproduce-`));
const directory = process.cwd();
process.on('exit', () => fs.rmSync(directory, { recursive: true }));

const store = new KeyvFile({ filename: 'store.json', writeDelay: 100 });
const first = store.set('a', 1);
// keyv-file starts writing the first value just before this timer fires.
await sleep(100);
await Promise.all([first, store.set('b', 2)]);
await store.disconnect();
await sleep(1000);

const value = await new KeyvFile({ filename: 'store.json' }).get('b');
console.log(`set('b', 2) has resolved, and the file has b = ${value}`);
process.exit(value === 2 ? 0 : 1);
