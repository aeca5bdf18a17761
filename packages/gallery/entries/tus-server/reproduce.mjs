// npm install @tus/file-store@2.1.1 @tus/server@2.4.5 && node reproduce.mjs
// An upload stalls, and the client opens a new connection to ask where it should resume.
import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import os from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { FileStore } from '@tus/file-store';
import { Server } from '@tus/server';

const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'reproduce-'));
process.on('exit', () => fs.rmSync(directory, { recursive: true }));

const TUS = { 'Tus-Resumable': '1.0.0' };

const server = new Server({ path: '/files', datastore: new FileStore({ directory }) }).listen(0, '127.0.0.1');
await once(server, 'listening');

const endpoint = `http://127.0.0.1:${server.address().port}/files`;
const created = await fetch(endpoint, { method: 'POST', headers: { ...TUS, 'Upload-Length': '1000' } });
const url = created.headers.get('location');
const headers = { ...TUS, 'Upload-Offset': 0, 'Content-Type': 'application/offset+octet-stream' };
http
  .request(url, { method: 'PATCH', headers })
  .on('error', () => {})
  .write('x'.repeat(500));
await sleep(500);

const before = { loop: performance.eventLoopUtilization(), heap: process.memoryUsage().heapUsed };
await fetch(url, { method: 'HEAD', headers: TUS });
const { active, idle, utilization } = performance.eventLoopUtilization(before.loop);
const megabytes = Math.round((process.memoryUsage().heapUsed - before.heap) / 1e6);
console.log(`HEAD takes ${Math.round(active + idle)} ms`);
console.log(`the event loop is ${Math.round(100 * utilization)}% busy, and the heap grows by ${megabytes} MB`);
process.exit(utilization > 0.9 ? 1 : 0);
