// Counts the users who are online. Each one keeps a connection open.
import net from 'node:net';
import { expose } from 'barksim/inside';

const online = new Set();
expose('online', () => online.size);

net
  .createServer((socket) => {
    online.add(socket);
    socket.on('close', () => online.delete(socket));
    socket.on('error', (error) => console.error(error.message));
    socket.resume().write('welcome\n');
  })
  .listen(7000);
