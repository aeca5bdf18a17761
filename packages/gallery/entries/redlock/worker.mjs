// Works for five seconds while holding an automatically extended lock. Stops as soon as the signal is aborted.
import { setTimeout as sleep } from 'node:timers/promises';
import { Redlock } from '@sesamecare-oss/redlock';
import { expose } from 'barksim/inside';
import Redis from 'ioredis';

const redlock = new Redlock([new Redis('redis://redis')], { retryDelay: 1000 });
let hasLock = false;
expose('hasLock', () => hasLock);

async function work(signal) {
  if (signal.aborted) return;
  console.log('acquires the lock and starts working');
  hasLock = true;
  await sleep(5000, undefined, { signal }).catch(() => console.log('is told to stop'));
  hasLock = false;
}

await sleep(Math.random() * 500);
await redlock.using(['account'], 2000, work).catch((error) => console.log(error.message));
