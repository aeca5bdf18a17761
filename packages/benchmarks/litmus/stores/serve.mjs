import net from 'node:net';

export const PORT = 7000;
const IDLE_MILLIS = 5_000;

/** Answers one request per connection, and one at a time. "put" saves the next version, and "get" only reads it. */
export function serve(handle) {
  let queue = Promise.resolve();
  const server = net.createServer((socket) => {
    socket.on('error', () => {}).setTimeout(IDLE_MILLIS, () => socket.destroy());
    socket.once('data', (request) => {
      queue = queue.then(async () => {
        const version = await handle(String(request).startsWith('p'));
        if (!socket.writableEnded) socket.end(`version ${version}\n`);
      });
    });
  });
  server.listen(PORT);
}
