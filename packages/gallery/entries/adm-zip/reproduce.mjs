// npm install adm-zip@0.6.1 && node reproduce.mjs
// Requires Linux. Uses a file size limit to simulate a nearly full disk.
import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import fs from 'node:fs';
import os from 'node:os';
import AdmZip from 'adm-zip';

process.chdir(fs.mkdtempSync(`${os.tmpdir()}/reproduce-`));
const directory = process.cwd();
process.on('exit', () => fs.rmSync(directory, { recursive: true }));

const archive = new AdmZip();
archive.addFile('data', randomBytes(10_000));

process.on('SIGXFSZ', () => {});
execFileSync('prlimit', [`--pid=${process.pid}`, '--fsize=4096:']);
try {
  archive.extractAllTo('.');
  archive.writeZip('backup.zip');
} catch (error) {
  console.log(`adm-zip reports ${error.code}`);
  process.exit(0);
}

const { size } = fs.statSync('data');
console.log(`extractAllTo: success, ${size} of 10000 bytes`);
console.log(`writeZip: success, ${fs.statSync('backup.zip').size} of ${archive.toBuffer().length} bytes`);
process.exit(size === 10_000 ? 0 : 1);
