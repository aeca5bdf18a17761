// Sends JSON over long-lived TCP connections. Each message has a four-byte length prefix.
import { connect, createServer } from 'node:net';

const sockets = new Map();
const waiting = new Map();

function write(socket, message) {
  const bytes = Buffer.from(JSON.stringify(message));
  const length = Buffer.alloc(4);
  length.writeUInt32BE(bytes.length);
  socket.write(Buffer.concat([length, bytes]));
}

function read(socket, onMessage) {
  let unread = Buffer.alloc(0);
  socket.on('error', () => {});
  socket.on('data', (data) => {
    unread = Buffer.concat([unread, data]);
    while (unread.length >= 4 && unread.length >= 4 + unread.readUInt32BE()) {
      const end = 4 + unread.readUInt32BE();
      onMessage(JSON.parse(unread.subarray(4, end)));
      unread = unread.subarray(end);
    }
  });
}

export function serve(handle) {
  createServer((socket) => {
    read(socket, async ({ id, path, body }) => write(socket, { id, body: await handle(path, body) }));
  }).listen(7000);
}

export function call(host, path, body) {
  if (sockets.get(host)?.destroyed !== false) {
    sockets.set(host, connect(7000, host));
    read(sockets.get(host), (reply) => waiting.get(reply.id)?.(reply.body));
  }
  const socket = sockets.get(host);
  const id = Math.random();
  let timer;
  write(socket, { id, path, body });
  return new Promise((resolve) => {
    waiting.set(id, resolve);
    timer = setTimeout(() => resolve(void socket.destroy()), 100);
  }).finally(() => {
    waiting.delete(id);
    clearTimeout(timer);
  });
}
