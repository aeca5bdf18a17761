// Listens to the feed and reconnects when the connection closes.
import net from 'node:net';
import { watchdog } from '../lib/watchdog.mjs';

const noteNews = watchdog(600_000);

function subscribe(delayMillis) {
  const socket = net.connect({ host: 'feed', port: 7000 });
  socket.on('data', () => {
    noteNews();
    delayMillis = 1000;
  });
  socket.on('error', (error) => console.error(error.message));
  socket.on('close', () => setTimeout(subscribe, delayMillis, Math.min(2 * delayMillis, 60_000)));
}

subscribe(1000);
