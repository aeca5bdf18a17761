// A tus server for a single upload. It takes 500 ms to store a chunk and discards it if the client disconnects.
import { createServer } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

let offset = 0;
let length = 0;

async function handle(request, response) {
  const { method, headers, socket } = request;
  if (method === 'POST') length = headers['upload-length'];
  if (method === 'PATCH') {
    const piece = await buffer(request);
    await sleep(500);
    if (socket.destroyed) return;
    if (Number(headers['upload-offset']) !== offset) return response.writeHead(409).end();
    offset += piece.length;
  }
  response
    .writeHead(method === 'POST' ? 201 : 204, {
      Location: '/files/1',
      'Upload-Offset': offset,
      'Upload-Length': length,
    })
    .end();
}

createServer((request, response) => void handle(request, response).catch(() => response.destroy())).listen(80);
