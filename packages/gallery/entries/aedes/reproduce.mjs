// npm install aedes@1.2.0 aedes-persistence@11.0.0 mqtt@5.17.0 && node reproduce.mjs
// A subscriber receives two QoS 2 messages, but the connection drops before its PUBCOMP packets reach the broker.
import { once } from 'node:events';
import net from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { Aedes } from 'aedes';
import mqtt from 'mqtt';

const PUBCOMP = 0x70;

const broker = await Aedes.createBroker();
const server = net.createServer(broker.handle).listen(0, '127.0.0.1');
await once(server, 'listening');

let isBreaking = true;
const proxy = net.createServer((down) => {
  const up = net.connect(server.address().port, '127.0.0.1');
  for (const socket of [up, down]) socket.on('error', () => {});
  up.pipe(down);
  down.on('data', (data) => {
    const isDropped = isBreaking && data[0] === PUBCOMP;
    if (!isDropped) up.write(data);
  });
});
await once(proxy.listen(0, '127.0.0.1'), 'listening');

const received = [];
const client = await mqtt.connectAsync(`mqtt://127.0.0.1:${proxy.address().port}`, { clientId: 'a', clean: false });
client.on('message', (_topic, payload) => received.push(String(payload)));
await client.subscribeAsync('payments', { qos: 2 });
for (const payload of ['one', 'two']) {
  broker.publish({ topic: 'payments', payload, qos: 2 }, () => {});
  await sleep(500);
}
client.stream.destroy();
isBreaking = false;

await sleep(3000);
console.log(`published one, two; received ${received.join(', ')}`);
process.exit(received.length === 2 ? 0 : 1);
