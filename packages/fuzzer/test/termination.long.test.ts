/** Tests for code that never returns. If one of them leaves an async scope open, Node.js aborts. */
import { AsyncResource } from 'node:async_hooks';
import { spawn } from 'node:child_process';
import { callFromEventLoop, failureOf, runSeed } from '@barksim/sim-core';
import { expect, it, onTestFinished, vi } from 'vitest';
import { findSystemThread, followThread, processorMillisOf } from '../src/seeds/processor-time.ts';
import { runStoppable } from '../src/seeds/stoppable.ts';
import { shrinkFailure } from '../src/shrink/shrink-failure.ts';
import { endless, tokenRing } from './support/token-ring.mjs';

it('terminates code that blocks inside an async scope without crashing Node.js', async () => {
  const block = (): unknown => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
  const ended = await callFromEventLoop(() => runStoppable(() => new AsyncResource('a').runInAsyncScope(block), 100));
  expect(ended).toEqual({ end: 'terminated', message: expect.stringContaining('a handler may be blocked') });
});

it("doesn't treat a failure as fixed if its run hangs during shrinking", async () => {
  const reports = Array.from({ length: 4 }, (_, seed) => runSeed(tokenRing, String(seed), { bug: 'D1' }));
  const failure = failureOf(
    tokenRing,
    reports.find(({ verdict }) => verdict === 'violation')!,
  )!;
  await expect(shrinkFailure(endless, failure, { seedLimitMillis: 100 })).rejects.toThrow('infinite loop');
});

it.runIf(process.platform === 'linux')("counts the CPU time of a thread's child and grandchild processes", async () => {
  const thread = findSystemThread();
  const outside = (): number => processorMillisOf(thread) - process.cpuUsage().user / 1_000;
  const before = outside();
  const child = spawn('/bin/sh', ['-c', '(while :; do :; done) & wait'], { detached: true });
  onTestFinished(() => void process.kill(-child.pid!, 'SIGKILL'));
  await vi.waitFor(() => expect(outside() - before).toBeGreaterThan(300), { timeout: 60_000, interval: 200 });
});

it("without /proc, a thread isn't charged for the CPU time of other threads", () => {
  onTestFinished(() => void vi.restoreAllMocks());
  const whole = vi.spyOn(process, 'cpuUsage').mockReturnValue({ user: 0, system: 0 });
  vi.spyOn(process, 'threadCpuUsage').mockReturnValue({ user: 5_000, system: 2_000 });
  const readTime = followThread(0, 100);
  // Ten threads are busy during the first pause, and none during the second.
  whole.mockReturnValue({ user: 1_000_000, system: 0 });
  expect([readTime(), readTime()]).toEqual([100, 100]);
  expect(processorMillisOf(0)).toBe(7);
});
