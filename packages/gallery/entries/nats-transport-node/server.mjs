// A minimal NATS server that sends the INFO greeting and answers pings.
import net from 'node:net';
import readline from 'node:readline';

function serve(socket) {
  socket.write('INFO {"version":"2.10.0","proto":1,"max_payload":1048576}\r\n');
  const lines = readline.createInterface({ input: socket });
  lines.on('line', (line) => {
    if (line === 'PING') socket.write('PONG\r\n');
  });
  for (const each of [socket, lines]) each.on('error', () => socket.destroy());
}

net.createServer({ noDelay: true }, serve).listen(4222);
