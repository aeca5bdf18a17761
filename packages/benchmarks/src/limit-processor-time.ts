/** For `node --import`, with `?seconds=N` in the URL: sends the process SIGTERM after that much processor time. */
import { isMainThread } from 'node:worker_threads';

const POLL_MILLIS = 100;
const limitMicros = Number(new URL(import.meta.url).searchParams.get('seconds')) * 1e6;

if (isMainThread) {
  const timer = setInterval(() => {
    const { user, system } = process.cpuUsage();
    if (user + system < limitMicros) return;
    clearInterval(timer);
    process.kill(process.pid, 'SIGTERM');
  }, POLL_MILLIS).unref();
}
