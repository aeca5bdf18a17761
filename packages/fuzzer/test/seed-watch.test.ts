import type { Tinypool } from 'tinypool';
import { afterAll, expect, it, vi } from 'vitest';
import type { Watchdog } from '../src/seeds/seed-watch.ts';

const seed = { end: (_result: string): void => undefined };

vi.resetModules();
vi.doMock('../src/seeds/processor-time.ts', () => ({
  findSystemThread: () => 0,
  findSlowdown: () => 1,
  followThread: () => () => 0,
  processorMillisOf: () => 0,
}));
vi.doMock('../src/seeds/innermost-calls.ts', () => ({
  innermostCalls: async () => {
    seed.end('result');
    return { calls: [] };
  },
}));
const { runWatched, reportSeedStart } = await import('../src/seeds/seed-watch.ts');

afterAll(() => {
  vi.doUnmock('../src/seeds/processor-time.ts');
  vi.doUnmock('../src/seeds/innermost-calls.ts');
  vi.resetModules();
});

it("a slow seed isn't terminated if it finishes while its call stack is being read", async () => {
  const pool = {
    run({ watchdog }: { watchdog: Watchdog }) {
      reportSeedStart(watchdog, 0);
      return new Promise<string>((resolve) => (seed.end = resolve));
    },
  };
  vi.useFakeTimers({ toFake: ['setInterval'] });
  const watched = runWatched(pool as unknown as Tinypool, {}, 30);
  vi.advanceTimersByTime(1_100);
  vi.useRealTimers();
  expect(await watched).toBe('result');
});

it('a thread that runs out of memory is reported with the position of its seed', async () => {
  const pool = {
    run({ watchdog }: { watchdog: Watchdog }) {
      reportSeedStart(watchdog, 2);
      return Promise.reject(Object.assign(new Error('terminated'), { code: 'ERR_WORKER_OUT_OF_MEMORY' }));
    },
  };
  await expect(runWatched(pool as unknown as Tinypool, {})).rejects.toMatchObject({
    position: 2,
    message: expect.stringMatching(/^the heap is full/),
  });
});
