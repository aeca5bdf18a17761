// Counts visits, and never repeats a command itself.
import { setTimeout as sleep } from 'node:timers/promises';
import { always } from 'barksim/inside';
import Redis from 'ioredis';

const redis = new Redis({
  host: 'redis',
  commandTimeout: 1000,
  autoResendUnfulfilledCommands: process.env.RESEND !== 'no',
});
redis.on('error', () => {});
redis.on('reconnecting', () => console.log('ioredis has lost the connection, and reconnects'));

for (let visit = 1; visit <= 6; visit += 1) {
  await sleep(1000);
  console.log(`calls INCR for visit ${visit}`);
  const count = await redis.incr('visits').catch(() => undefined);
  if (count === undefined) continue;
  console.log(`INCR returns ${count}`);
  always(count <= visit, 'a visit counts at most once', `the counter is ${count} after visit ${visit}`);
}
