/** Sends the process SIGTERM after N seconds of CPU time. Load it with `node --import` and `?seconds=N` in the URL. */
import { isMainThread } from 'node:worker_threads';
import { treeSeconds } from './real-servers/tree-time.ts';

const POLL_MILLIS = 250;
const limitSeconds = Number(new URL(import.meta.url).searchParams.get('seconds'));

if (isMainThread) {
  const timer = setInterval(() => {
    if (treeSeconds() < limitSeconds) return;
    clearInterval(timer);
    process.kill(process.pid, 'SIGTERM');
  }, POLL_MILLIS).unref();
}
