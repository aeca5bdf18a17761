// Sends a headline to its subscribers every five minutes.
import net from 'node:net';

const subscribers = new Set();

net
  .createServer((socket) => {
    subscribers.add(socket);
    socket.on('close', () => subscribers.delete(socket));
    socket.on('error', (error) => console.error(error.message));
    socket.resume().write('welcome\n');
  })
  .listen(7000);

setInterval(() => {
  for (const socket of subscribers) socket.write('headline\n');
}, 300_000);
