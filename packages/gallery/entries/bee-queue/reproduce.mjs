// npm install bee-queue@2.0.0 && node reproduce.mjs
// Requires Redis on port 6379 or REDIS_PORT. A proxy drops one connection just as the worker starts.
import { once } from 'node:events';
import net from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import Queue from 'bee-queue';

let closesNext = false;
const port = Number(process.env.REDIS_PORT ?? 6379);
const proxy = net.createServer((client) => {
  const redis = net.connect(port, '127.0.0.1');
  redis.pipe(client);
  client.on('data', (data) => {
    if (closesNext) client.destroy();
    else redis.write(data);
    closesNext = false;
  });
});
await once(proxy.listen(0, '127.0.0.1'), 'listening');

const queue = new Queue(`reproduce-${process.pid}`, { redis: { host: '127.0.0.1', port: proxy.address().port } });
queue.on('error', (error) => console.log(`error event: ${error.code}`));
await queue.ready();

closesNext = true;
queue.process(async () => {});
await sleep(1000);
await queue.createJob({}).save();
await sleep(5000);

const { waiting, succeeded } = await queue.checkHealth();
console.log(`after 5 s: ${waiting} waiting, ${succeeded} succeeded, and isRunning() is ${queue.isRunning()}`);
await queue.destroy();
process.exit(succeeded === 1 ? 0 : 1);
