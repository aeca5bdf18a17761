// npm install rhea@3.0.5 && node reproduce.mjs
// A proxy drops the connection in the middle of one message. After that, the broker and proxy behave normally.
import { once } from 'node:events';
import net from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import rhea from 'rhea';

const broker = rhea.create_container();
broker.on('disconnected', () => {});
broker.on('sender_open', ({ sender }) => setTimeout(() => sender.send({ body: 'x'.repeat(5000) }), 200));
const server = broker.listen({ port: 0, host: '127.0.0.1' });
await once(server, 'listening');

let hasBroken = false;
const proxy = net.createServer((down) => {
  const up = net.connect(server.address().port, '127.0.0.1');
  for (const socket of [up, down]) socket.on('error', () => {});
  down.pipe(up);
  up.on('data', (data) => {
    if (hasBroken || data.length < 5000) return down.write(data);
    hasBroken = true;
    down.end(data.subarray(0, 100));
  });
});
await once(proxy.listen(0, '127.0.0.1'), 'listening');

function receive() {
  const client = rhea.create_container().on('disconnected', () => {});
  client.connect({ host: '127.0.0.1', port: proxy.address().port, idle_time_out: 1000 }).open_receiver('orders');
  return Promise.race([once(client, 'message').then(() => 'a message'), sleep(10_000, 'nothing in 10 s')]);
}

const first = await receive();
console.log(`the client whose connection broke receives ${first}; a new client receives ${await receive()}`);
process.exit(first === 'a message' ? 0 : 1);
