/** Takes numbers from a Redis counter. */
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';
import { history } from '@barksim/processes/inside';

const redis = new Redis({ host: 'server', maxRetriesPerRequest: null, retryStrategy: () => 100 });
redis.on('error', () => {});
for (;;) {
  const operation = history.invoke({ f: 'draw' });
  history.ok(operation, await redis.incr('counter'));
  await sleep(20);
}
