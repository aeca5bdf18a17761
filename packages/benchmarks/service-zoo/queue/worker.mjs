// Takes jobs from the queue, one at a time.
import { hostname } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { call } from '../lib/call.mjs';

async function work() {
  const { status, body: job } = await call('POST', 'http://queue/leases', { timeoutMillis: 2000 });
  if (status !== 200) return sleep(1000);
  await sleep(200 + Math.random() * 800);
  const body = { token: job.token, result: `made by ${hostname()}` };
  await call('PUT', `http://queue/jobs/${job.id}/result`, { body, timeoutMillis: 2000 });
}

for (;;) {
  await work().catch((error) => {
    console.error(error.message);
    return sleep(1000);
  });
}
