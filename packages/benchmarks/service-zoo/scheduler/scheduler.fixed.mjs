// Starts a cleanup at the beginning of each minute.
import { setTimeout as sleep } from 'node:timers/promises';
import { call } from '../lib/call.mjs';

function nextMinute() {
  const next = new Date();
  next.setUTCSeconds(60, 0);
  return next;
}

for (;;) {
  await call('POST', 'http://archive/cleanups').catch((error) => console.error(error.message));
  await sleep(1000);
  await sleep(Math.max(0, nextMinute() - new Date()));
}
