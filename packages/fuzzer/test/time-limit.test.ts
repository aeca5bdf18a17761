/** Tests the per-run time limit with fake clocks. */
import { runSeed } from '@barksim/sim-core';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type * as stoppable from '../src/seeds/stoppable.ts';
import { tokenRing } from './support/token-ring.mjs';

const clocks = { wall: 0, processor: 0 };
const LIMIT_MILLIS = 1_000_000;
let runStoppable: typeof stoppable.runStoppable;

beforeEach(async () => {
  vi.resetModules();
  vi.doMock('../src/seeds/processor-time.ts', () => ({
    findSystemThread: () => 0,
    findSlowdown: () => 1,
    processorMillisOf: () => clocks.processor,
  }));
  vi.doMock('node:perf_hooks', () => ({ performance: Object.create({ now: () => clocks.wall }) }));
  ({ runStoppable } = await import('../src/seeds/stoppable.ts'));
});

afterEach(() => {
  vi.doUnmock('../src/seeds/processor-time.ts');
  vi.doUnmock('node:perf_hooks');
  vi.resetModules();
});

const usual = runSeed(tokenRing, '0');

/** Runs a seed, advancing each clock by the given multiple of the limit over the course of the run. */
function runTaking({ wall, processor }: typeof clocks, scenario = tokenRing): string {
  let last = 0;
  const peek = ({ i }: { i: number }): void => {
    if (i <= last) return;
    last = i;
    clocks.wall += (wall * LIMIT_MILLIS) / usual.events;
    clocks.processor += (processor * LIMIT_MILLIS) / usual.events;
  };
  return runSeed(scenario, '0', { peek }).fingerprint;
}

it('stops a run between events when its CPU time is used up', () => {
  expect(runStoppable(() => runTaking({ wall: 2, processor: 2 }), LIMIT_MILLIS)).toEqual({
    end: 'stopped',
    message: expect.stringContaining('no result after 1000 s of CPU time. The run was stopped after event'),
  });
});

it('names the busiest link of a run that it stops', () => {
  const longer = { ...tokenRing, durationMicros: 10 * tokenRing.durationMicros };
  expect(runStoppable(() => runTaking({ wall: 0.25, processor: 0.25 }, longer), LIMIT_MILLIS)).toMatchObject({
    message: expect.stringMatching(
      /virtual time\. The busiest link was from n\d to n\d\. On that link, .*\. Give it more time/,
    ),
  });
});

it('gives the usual result on a machine that is twenty times slower', () => {
  const ended = runStoppable(() => runTaking({ wall: 18, processor: 0.9 }), LIMIT_MILLIS);
  expect(ended).toEqual({ end: 'done', result: usual.fingerprint });
});

it('stops a run that stalls without using the CPU', () => {
  expect(runStoppable(() => runTaking({ wall: 100, processor: 0 }), LIMIT_MILLIS)).toMatchObject({
    message: expect.stringContaining('with the CPU idle'),
  });
});

it("reports a timeout even if the run's caller catches the error", () => {
  const work = (): void => expect(() => runTaking({ wall: 2, processor: 2 })).toThrow('no result');
  expect(runStoppable(work, LIMIT_MILLIS).end).toBe('stopped');
});
