// npm install node-downloader-helper@2.1.11 && node reproduce.mjs
// Requires Linux. Uses a file size limit to simulate a nearly full disk.
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import os from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { DownloaderHelper } from 'node-downloader-helper';

process.chdir(fs.mkdtempSync(`${os.tmpdir()}/reproduce-`));
const directory = process.cwd();
process.on('exit', () => fs.rmSync(directory, { recursive: true }));

const BYTES = 40_000;
const PART_BYTES = 10_000;

async function serve(request, response) {
  const start = Number(request.headers.range?.match(/\d+/)[0] ?? 0);
  if (start > 0) response.setHeader('content-range', `bytes ${start}-${BYTES - 1}/${BYTES}`);
  response.writeHead(start > 0 ? 206 : 200, { 'accept-ranges': 'bytes', 'content-length': BYTES - start });
  for (let at = start; at < BYTES && !response.destroyed; at += PART_BYTES) {
    response.write(Buffer.alloc(Math.min(PART_BYTES, BYTES - at)));
    await sleep(300);
  }
  response.end();
}

const server = http.createServer((request, response) => void serve(request, response));
await once(server.listen(0, '127.0.0.1'), 'listening');

const limitFiles = (bytes) => execFileSync('prlimit', [`--pid=${process.pid}`, `--fsize=${bytes}:`]);
process.on('SIGXFSZ', () => {});
limitFiles(PART_BYTES);

const url = `http://127.0.0.1:${server.address().port}/file`;
const download = new DownloaderHelper(url, '.', { retry: { maxRetries: 3, delay: 100 } });
download.on('retry', () => limitFiles('unlimited'));
void download.start();
const [{ incomplete }] = await once(download, 'end');

const { size } = fs.statSync('file');
console.log(`incomplete: ${incomplete}, and the file has ${size} of ${BYTES} bytes`);
process.exit(size === BYTES ? 0 : 1);
