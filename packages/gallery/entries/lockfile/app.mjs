// Two jobs compete for the same lock. They represent two processes on one machine.
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { always } from 'barksim/inside';
import lockfile from 'lockfile';

const stale = Number(process.env.STALE_MILLIS ?? 2000);
const holders = new Set();

async function job(name) {
  console.log(`job ${name} asks for the lock`);
  await promisify(lockfile.lock)('data.lock', { stale, wait: 60_000 });
  console.log(`job ${name} acquires the lock and starts one second of work`);
  holders.add(name);
  always(holders.size === 1, 'one job holds the lock', 'jobs A and B both hold it');
  for (let step = 0; step < 10; step += 1) await sleep(100);
  holders.delete(name);
  lockfile.unlockSync('data.lock');
}

await Promise.all([sleep(100, 'A').then(job), sleep(200, 'B').then(job)]);
