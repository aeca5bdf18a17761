/** A service that takes a moment to handle each request, and drains requests before it stops. */
import http from 'node:http';
import { hostname } from 'node:os';

const server = http.createServer((request, response) => {
  setTimeout(() => request.pipe(response.setHeader('instance', hostname())), 300);
});
server.on('upgrade', (_request, socket) => {
  socket.end('HTTP/1.1 101 Switching Protocols\r\nConnection: upgrade\r\nUpgrade: greeting\r\n\r\n');
});
server.listen(3000);
process.on('SIGTERM', () => server.close());
