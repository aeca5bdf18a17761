import os from 'node:os';
import { createHistogram, monitorEventLoopDelay } from 'node:perf_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import { show } from '../show.mjs';

performance.mark('late', { startTime: 9 });
performance.mark('early', { startTime: 2, detail: 'why' });
performance.measure('early', { end: 'late', duration: 4 });
show(JSON.stringify(performance.getEntries()), performance.getEntriesByName('early', 'measure').length);

const observed = [];
const observer = new PerformanceObserver((list) => observed.push(...list.getEntries().map(({ name }) => name)));
observer.observe({ type: 'mark', buffered: true });
observer.observe({ type: 'function' });
const [calls, deltas, delays] = [createHistogram(), createHistogram(), monitorEventLoopDelay({ resolution: 1 })];
show(delays.enable(), delays.enable(), deltas.recordDelta());
const work = (result) => sleep(30, result);
show(await performance.timerify(work, { histogram: calls })('done'));
await sleep(30);
deltas.recordDelta();
show(observed.sort(), calls.count, calls.min > 2e7, deltas.count, delays.mean > 0, delays.disable());

Object.assign(process.env, { TMPDIR: '/scratch/', HOME: '/home/other' });
show(os.tmpdir(), os.homedir(), Buffer.isBuffer(os.userInfo({ encoding: 'buffer' }).username));
show(
  Object.values(os.networkInterfaces())
    .flat()
    .some(({ internal }) => internal),
);
