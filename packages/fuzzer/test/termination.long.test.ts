/** Code that never returns. A test that leaves an async scope open aborts Node.js. */
import { AsyncResource } from 'node:async_hooks';
import { spawn } from 'node:child_process';
import { callFromEventLoop, failureOf, runSeed } from '@barksim/sim-core';
import { expect, it, onTestFinished, vi } from 'vitest';
import { findSystemThread, processorMillisOf } from '../src/seeds/processor-time.ts';
import { runStoppable } from '../src/seeds/stoppable.ts';
import { shrinkFailure } from '../src/shrink/shrink-failure.ts';
import { endless, tokenRing } from './support/token-ring.mjs';

it('terminates code that blocks inside an async scope, and Node.js goes on', async () => {
  const block = (): unknown => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
  const ended = await callFromEventLoop(() => runStoppable(() => new AsyncResource('a').runInAsyncScope(block), 100));
  expect(ended).toEqual({ end: 'terminated', message: expect.stringContaining('a handler may be blocked') });
});

it('does not take a failure for gone if its run does not end while shrinking', async () => {
  const reports = Array.from({ length: 4 }, (_, seed) => runSeed(tokenRing, String(seed), { bug: 'D1' }));
  const failure = failureOf(
    tokenRing,
    reports.find(({ verdict }) => verdict === 'violation')!,
  )!;
  await expect(shrinkFailure(endless, failure, { seedLimitMillis: 100 })).rejects.toThrow('infinite loop');
});

it.runIf(process.platform === 'linux')(
  'counts the processes that a thread has started, and their children',
  async () => {
    const thread = findSystemThread();
    const outside = (): number => processorMillisOf(thread) - process.cpuUsage().user / 1_000;
    const before = outside();
    const child = spawn('/bin/sh', ['-c', '(while :; do :; done) & wait'], { detached: true });
    onTestFinished(() => void process.kill(-child.pid!, 'SIGKILL'));
    await vi.waitFor(() => expect(outside() - before).toBeGreaterThan(300), { timeout: 60_000, interval: 200 });
  },
);
