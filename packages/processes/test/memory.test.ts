/** Nothing keeps a finished run in memory. */
import v8 from 'node:v8';
import vm from 'node:vm';
import { expect, it } from 'vitest';
import { callFromEventLoop, runSeed, SECOND, type Scenario } from '@barksim/sim-core';
import { sampled } from '../../../testing/test-kit.ts';
import { scenarioOf } from './support/run-programs.ts';

v8.setFlagsFromString('--expose-gc');
const collectGarbage = vm.runInNewContext('gc') as () => void;

const HTTP = `
  import http from 'node:http';
  const server = http.createServer((request, response) => request.url === '/open' || response.end()).listen(80);`;

/** Programs that leave something open. */
const PROGRAMS: Readonly<Record<string, string>> = {
  'an HTTP request in progress': `${HTTP} http.get('http://localhost/open');`,
  'an idle HTTP connection': `${HTTP} await fetch('http://localhost/'); http.get('http://localhost/').end();`,
  'an HTTP connection that is closing': `${HTTP}
    http.get('http://localhost/open');
    server.on('request', (request) => { request.socket.destroy(); process.exit(); });`,
  'HTTP over a custom stream': `${HTTP}
    import { PassThrough } from 'node:stream';
    server.emit('connection', new PassThrough());`,
  'a fetch in progress': `${HTTP} fetch('http://localhost/open', { signal: AbortSignal.timeout(60_000) });`,
  'an HTTPS request in progress': `
    import https from 'node:https';
    https.createServer(() => {}).listen(443);
    https.get('https://localhost/');`,
  'an HTTP/2 stream': `
    import http2 from 'node:http2';
    http2.createServer(() => {}).listen(80);
    http2.connect('http://localhost').request({ ':path': '/' });`,
  'compression streams': `
    import zlib from 'node:zlib';
    for (const stream of [zlib.createGzip(), zlib.createBrotliCompress()]) stream.on('data', () => {}).write('text');`,
  'a UDP socket': `import dgram from 'node:dgram'; dgram.createSocket('udp4', () => {}).bind(53);`,
  'open and watched files': `
    import fs from 'node:fs';
    fs.createWriteStream('log').write('text');
    const file = await fs.promises.open('data', 'w');
    fs.watch('.', () => file);`,
  'message channels': `
    new MessageChannel().port1.onmessage = () => {};
    new BroadcastChannel('news').onmessage = () => {};`,
  'a worker thread': `
    import { Worker } from 'node:worker_threads';
    new Worker('setInterval(() => {}, 1_000)', { eval: true });`,
  'asynchronous context': `
    import { AsyncLocalStorage, createHook } from 'node:async_hooks';
    createHook({ init() {} }).enable();
    new AsyncLocalStorage().enterWith({ process });`,
  'a channel subscriber': `
    import { subscribe } from 'node:diagnostics_channel';
    const own = process;
    subscribe('orders', () => own);`,
  'a key in the helper thread': `await crypto.subtle.generateKey({ name: 'HMAC', hash: 'SHA-256' }, true, ['sign']);`,
  'a performance observer': `new PerformanceObserver(() => {}).observe({ entryTypes: ['mark'] });
    performance.mark('a');`,
  'a node:vm context': `import vm from 'node:vm'; vm.runInNewContext('() => own', { own: process });`,
  'a FinalizationRegistry': `const own = process; new FinalizationRegistry(() => own).register(Array, own);`,
  'combined abort signals': `const own = process;
    AbortSignal.any([new AbortController().signal, AbortSignal.timeout(60_000)]).addEventListener('abort', () => own);`,
  'a domain': `import domain from 'node:domain'; const own = process; domain.create().on('error', () => own).enter();`,
};

/** Wraps a scenario to add each run's view to `views`. A run references its view, so a leaked run keeps it alive. */
function watched(scenario: Scenario, views: Set<WeakRef<object>>): Scenario {
  return {
    ...scenario,
    build(plan) {
      const spec = scenario.build(plan);
      const observer: typeof spec.observer = (view) => {
        views.add(new WeakRef(view));
        return { afterEvent() {}, save() {}, load() {} };
      };
      return { ...spec, observer };
    },
  };
}

/** V8's caches and compiler threads keep objects for a varying number of collections. A leak survives all of them. */
const MAX_COLLECTIONS = 100;

async function countSurvivors(references: Iterable<WeakRef<object>>): Promise<number> {
  let survivors = [...references];
  for (let turn = 0; turn < MAX_COLLECTIONS && survivors.length > 0; turn += 1) {
    await callFromEventLoop(collectGarbage);
    survivors = survivors.filter((each) => each.deref() !== undefined);
  }
  return survivors.length;
}

it.each(sampled(Object.entries(PROGRAMS), 5))('a run with %s is garbage collected', async (_what, main) => {
  const views = new Set<WeakRef<object>>();
  const scenario = watched(
    scenarioOf({ main: `${main}\nsetInterval(() => {}, 1_000);` }, { durationMicros: 2 * SECOND }),
    views,
  );
  for (const seed of ['1', '2', '3', '4'])
    expect(await callFromEventLoop(() => runSeed(scenario, seed).violations)).toEqual([]);
  expect(views.size).toBe(4);
  expect(await countSurvivors(views)).toBe(0);
});
