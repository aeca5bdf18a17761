// npm install write-file-atomic@7.0.1 && node reproduce.mjs
// Requires Linux. Uses a file size limit to simulate a nearly full disk.
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import writeFileAtomic from 'write-file-atomic';

const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'reproduce-'));
const file = path.join(directory, 'settings');
fs.writeFileSync(file, 'a'.repeat(10_000));

process.on('SIGXFSZ', () => {});
execFileSync('prlimit', [`--pid=${process.pid}`, '--fsize=4096:']);
const outcome = await writeFileAtomic(file, 'b'.repeat(10_000)).catch((error) => error.code);

const { size } = fs.statSync(file);
console.log(`${outcome ?? 'success'}, and the file has ${size} of 10000 bytes`);
fs.rmSync(directory, { recursive: true });
process.exit(size === 10_000 ? 0 : 1);
