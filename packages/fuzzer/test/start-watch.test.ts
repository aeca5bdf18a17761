import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { reportPhase, StartWatch, type Phase } from '../src/seeds/start-watch.ts';

const MINUTE_MILLIS = 60_000;

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Starts a task that stays in one phase. Returns a function that tells its error, if it has one. */
function stayIn(phase: Phase, watch = new StartWatch(MINUTE_MILLIS)): () => string | undefined {
  let message: string | undefined;
  watch
    .watch((shared) => new Promise(() => reportPhase(shared, phase)))
    .catch((error: Error) => (message = error.message));
  return () => message;
}

it.each([
  ['queued', /^no worker thread has started after 60 s/],
  ['loading', /^a worker thread has not loaded the scenario after 60 s/],
  ['preparing', /^a worker thread has not prepared the servers of the scenario after 1200 s/],
] as const)('a task that stays %s ends with an error that names this phase', async (phase, message) => {
  const errorOf = stayIn(phase);
  await vi.advanceTimersByTimeAsync(30 * MINUTE_MILLIS);
  expect(errorOf()).toMatch(message);
});

it('a task may wait for a thread as long as another task runs', async () => {
  const watch = new StartWatch(MINUTE_MILLIS);
  const errors = [stayIn('running', watch), stayIn('queued', watch)];
  await vi.advanceTimersByTimeAsync(30 * MINUTE_MILLIS);
  expect(errors.map((errorOf) => errorOf())).toEqual([undefined, undefined]);
});

it('a short limit for seeds leaves time for the start', async () => {
  const errorOf = stayIn('loading', new StartWatch(100));
  await vi.advanceTimersByTimeAsync(20_000);
  expect(errorOf()).toBeUndefined();
});
