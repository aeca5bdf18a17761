// Serves a file slowly, starting at the offset in the Range header.
import http from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

const BYTES = 40_000;
const PART_BYTES = 10_000;

async function serve(request, response) {
  const start = Number(request.headers.range?.match(/\d+/)[0] ?? 0);
  console.log(`sends the file from byte ${start}`);
  if (start > 0) response.setHeader('content-range', `bytes ${start}-${BYTES - 1}/${BYTES}`);
  response.writeHead(start > 0 ? 206 : 200, { 'accept-ranges': 'bytes', 'content-length': BYTES - start });
  for (let at = start; at < BYTES && !response.destroyed; at += PART_BYTES) {
    response.write(Buffer.alloc(Math.min(PART_BYTES, BYTES - at)));
    await sleep(1000);
  }
  response.end();
}

http.createServer((request, response) => void serve(request, response)).listen(80);
