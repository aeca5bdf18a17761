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
    const pings = setInterval(() => socket.write('ping\n'), 5000);
    const silence = setTimeout(() => socket.destroy(), 15_000);
    socket.on('data', () => silence.refresh());
    socket.on('close', () => {
      clearInterval(pings);
      clearTimeout(silence);
    });
    socket.resume().write('welcome\n');
  })
  .listen(7000);
