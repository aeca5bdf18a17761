// npm install node-zookeeper-client@1.1.3 && node reproduce.mjs
// A fake server truncates one response, then behaves normally.
import { once } from 'node:events';
import net from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import zookeeper from 'node-zookeeper-client';

const int = (value, bytes = 4) => Buffer.from(value.toString(16).padStart(2 * bytes, '0'), 'hex');
const sized = (...parts) => Buffer.concat([int(Buffer.concat(parts).length), ...parts]);

/** Builds the response to a connect or getData request. */
function replyTo(request) {
  if (!request.includes('/settings')) return sized(int(0), int(300_000), Buffer.alloc(8, 1), sized(Buffer.alloc(16)));
  return sized(request.subarray(4, 8), Buffer.alloc(12), sized(Buffer.alloc(5000)), Buffer.alloc(68));
}

let breaksNext = false;
const server = net.createServer((socket) => {
  socket.on('error', () => {});
  // Requests are small and sent one at a time, so each chunk is a whole request.
  socket.on('data', (request) => {
    const reply = replyTo(request);
    if (breaksNext) socket.end(reply.subarray(0, 100));
    else socket.write(reply);
    breaksNext = false;
  });
});
await once(server.listen(0, '127.0.0.1'), 'listening');

async function connect() {
  const created = zookeeper.createClient(`127.0.0.1:${server.address().port}`);
  created.connect();
  await once(created, 'connected');
  return created;
}

function ask(asked) {
  const reply = new Promise((resolve) => asked.getData('/settings', (error) => resolve(error?.name ?? 'ok')));
  return Promise.race([reply, sleep(2000, 'no reply')]);
}

const client = await connect();
console.log(`before the break: ${await ask(client)}`);
breaksNext = true;
await ask(client);
await sleep(2000);
const later = [await ask(client), await ask(client), await ask(client)];
console.log(`after the break: ${later.join(', ')}`);
console.log(`a new client: ${await ask(await connect())}`);
process.exit(later.includes('ok') ? 0 : 1);
