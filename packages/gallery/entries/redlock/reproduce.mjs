// npm install @sesamecare-oss/redlock@1.4.0 ioredis@5.11.1 && node reproduce.mjs
// Requires Redis on port 6379 or REDIS_PORT. A proxy cuts off the first lock holder to simulate a network partition.
import { once } from 'node:events';
import net from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { Redlock } from '@sesamecare-oss/redlock';
import Redis from 'ioredis';

let isCut = false;
const port = Number(process.env.REDIS_PORT ?? 6379);
const proxy = net.createServer((client) => {
  const redis = net.connect(port, '127.0.0.1');
  redis.pipe(client);
  client.on('data', (data) => {
    if (!isCut) redis.write(data);
  });
});
await once(proxy.listen(0, '127.0.0.1'), 'listening');

const first = new Redlock([new Redis(proxy.address().port, '127.0.0.1')]);
const second = new Redlock([new Redis(port, '127.0.0.1')]);
const key = `reproduce-${process.pid}`;

await first.using([key], 1000, async (signal) => {
  isCut = true;
  await sleep(5000);
  await second.acquire([key], 1000);
  console.log(`4 s after the lock has expired, another client has it, and signal.aborted is ${signal.aborted}`);
  process.exit(signal.aborted ? 0 : 1);
});
