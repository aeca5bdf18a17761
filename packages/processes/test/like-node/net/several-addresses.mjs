import { once } from 'node:events';
import net from 'node:net';
import { show } from '../show.mjs';

const server = net.createServer((socket) => socket.end()).listen(0, '127.0.0.1');
await once(server, 'listening');
const { port } = server.address();
await new Promise((resolve) => server.close(resolve));

const addresses = ['127.0.0.1', '127.0.0.2', '127.0.0.1'].map((address) => ({ address, family: 4 }));
for (const autoSelectFamily of [true, false]) {
  const lookup = (_host, { all }, callback) =>
    setImmediate(() => (all ? callback(null, addresses) : callback(null, '127.0.0.1', 4)));
  const socket = net.connect({ host: 'service', port, lookup, autoSelectFamily });
  socket.on('connectionAttemptFailed', (address) => show('failed', address));
  const [error] = await once(socket, 'error');
  show(
    error.name,
    error.code,
    error.errors?.map(({ code, address }) => [code, address]),
  );
}
