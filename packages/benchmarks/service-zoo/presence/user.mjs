// Stays connected and acknowledges whatever the server sends.
import net from 'node:net';

function connect() {
  const socket = net.connect({ host: 'server', port: 7000, keepAlive: true, keepAliveInitialDelay: 15_000 });
  socket.on('data', () => socket.write('ok\n'));
  socket.on('error', (error) => console.error(error.message));
  socket.on('close', () => setTimeout(connect, 2000));
}

connect();
