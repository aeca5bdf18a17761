// npm install fast-write-atomic@0.4.0 && node reproduce.mjs
// Requires Linux. Uses a file size limit to simulate a nearly full disk.
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import writeAtomic from 'fast-write-atomic';

const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'reproduce-'));
process.on('exit', () => fs.rmSync(directory, { recursive: true }));

process.on('SIGXFSZ', () => {});
const limitFiles = (bytes) => execFileSync('prlimit', [`--pid=${process.pid}`, `--fsize=${bytes}:`]);

// Limit only the first write, as if space were freed right after it.
const { write } = fs;
let writes = 0;
fs.write = (...args) => {
  writes += 1;
  limitFiles(writes === 1 ? 4 : 'unlimited');
  write(...args);
};

const file = path.join(directory, 'digits');
await writeAtomic.promise(file, '0123456789');
const text = fs.readFileSync(file, 'utf8');
console.log(`saved 0123456789, and the file has ${text}`);
process.exit(text === '0123456789' ? 0 : 1);
