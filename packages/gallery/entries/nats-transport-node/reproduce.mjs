// npm install @nats-io/transport-node@3.4.0 && node reproduce.mjs
// The first of two servers stops reading while the client sends more data than the socket buffers can hold.
import { once } from 'node:events';
import net from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from '@nats-io/transport-node';

async function startServer() {
  const state = { hangs: false, hasClient: false };
  const server = net.createServer((socket) => {
    state.hasClient = true;
    socket.on('error', () => {});
    socket.write('INFO {"version":"2.10.0","proto":1,"max_payload":1048576}\r\n');
    socket.on('data', (data) => {
      if (state.hangs) socket.pause();
      else if (data.includes('PING')) socket.write('PONG\r\n');
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return Object.assign(state, { address: `127.0.0.1:${server.address().port}` });
}

const first = await startServer();
const second = await startServer();
const servers = [first.address, second.address];
const client = await connect({ servers, noRandomize: true, pingInterval: 500, timeout: 1000 });

first.hangs = true;
for (let i = 0; i < 20; i += 1) client.publish('images', Buffer.alloc(900_000));
for await (const { type } of client.status()) if (type === 'staleConnection') break;

await sleep(10_000);
console.log(`10 s after staleConnection, the client has ${second.hasClient ? '' : 'not '}tried the second server`);
process.exit(second.hasClient ? 0 : 1);
