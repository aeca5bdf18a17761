/** Scenarios whose last request fails. This file runs again inside each of their runs. */
import http from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { defineScenario } from '@barksim/authoring';
import { nodeProcess, stub } from '@barksim/services';

async function work(query = ''): Promise<void> {
  await (await fetch(`http://shop/work${query}`, { method: 'POST', body: 'data' })).text();
}

async function leave(): Promise<void> {
  const request = http.request('http://shop/work', { method: 'POST' }).on('error', () => {});
  request.write('the first half');
  await sleep(100);
  request.destroy();
}

/** A pool then has two connections. */
const failBesideAnother = () => Promise.all([work(), work('?fail')]);

function shop(name: string, env: Record<string, string>, finalCheck: () => Promise<unknown> = failBesideAnother) {
  const nodes = {
    shop: nodeProcess('test/services/leaks/shop.mjs', { env }),
    backend: stub('test/services/leaks/backend.mjs'),
  };
  return defineScenario({ name, nodes, faults: [], test: { steps: 2 }, workload: { work: () => work() }, finalCheck });
}

const SHRINKING = { MODE: 'pool', IDLE_MILLIS: '10000' };

export const leakyPool = shop('leaky-pool', { ...SHRINKING, LEAK: '1' });
export const leakyLastingPool = shop('leaky-lasting-pool', { MODE: 'pool', LEAK: '1' }, () => work('?fail'));
export const leakyInterval = shop('leaky-interval', { MODE: 'interval', LEAK: '1' });
export const leakyUpload = shop('leaky-upload', { MODE: 'upload', LEAK: '1' }, leave);
export const leakyErrorLog = shop('leaky-error-log', { MODE: 'log', LEAK: '1' }, async () => {
  await work('?fail');
  await sleep(2000);
  await work('?fail');
});

export const shrinkingPool = shop('shrinking-pool', SHRINKING);
export const lastingPool = shop('lasting-pool', { MODE: 'pool' });
export const poolWithMinimum = shop('pool-with-minimum', { ...SHRINKING, MIN: '2' });
export const lateRelease = shop('late-release', { ...SHRINKING, MIN: '1', HOLD_MILLIS: '60000' });
export const reconnecting = shop('reconnecting', { MODE: 'listener' }, () => work('?fail').then(() => work()));
export const errorLog = shop('error-log', { MODE: 'log' });
export const upload = shop('upload', { MODE: 'upload' }, leave);
export const noFailure = shop('no-failure', { MODE: 'pool' }, () => work());
