/**
 * Prints the CPU seconds used as the last line of standard error, and sends the process SIGTERM when it reaches its
 * limit. Load it with `node --import`, with `?limitSeconds=N` in the URL.
 */
import fs from 'node:fs';
import { isMainThread } from 'node:worker_threads';
import { treeSeconds } from './tree-time.ts';

const POLL_MILLIS = 250;
const limitSeconds = Number(new URL(import.meta.url).searchParams.get('limitSeconds'));
let usedSeconds = 0;

/** Returns the highest reading so far, because a server's time can drop out of the total when it is killed. */
function measure(): number {
  usedSeconds = Math.max(usedSeconds, treeSeconds());
  return usedSeconds;
}

if (isMainThread) {
  const timer = setInterval(() => {
    if (measure() < limitSeconds) return;
    clearInterval(timer);
    process.kill(process.pid, 'SIGTERM');
  }, POLL_MILLIS).unref();
  process.on('exit', () => fs.writeSync(2, `\n${measure()}`));
}
