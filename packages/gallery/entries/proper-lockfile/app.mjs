// Two jobs compete for the same lock. They represent two processes on one machine.
import { setTimeout as sleep } from 'node:timers/promises';
import { always } from 'barksim/inside';
import lockfile from 'proper-lockfile';

const stale = Number(process.env.STALE_MILLIS ?? 10_000);
const holders = new Set();

async function job(name) {
  const retries = { retries: 20, factor: 1, minTimeout: 500 };
  console.log(`job ${name} asks for the lock`);
  const release = await lockfile.lock('data', { stale, retries, realpath: false });
  console.log(`job ${name} acquires the lock and starts four seconds of work`);
  holders.add(name);
  always(holders.size === 1, 'one job holds the lock', 'jobs A and B both hold it');
  await sleep(4000);
  holders.delete(name);
  await release();
}

await Promise.all([sleep(100, 'A').then(job), sleep(200, 'B').then(job)]);
