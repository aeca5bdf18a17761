import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { reportPhase, StartWatch, type Phase } from '../src/seeds/start-watch.ts';

const MINUTE_MILLIS = 60_000;

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Starts a task that is stuck in one phase. Returns a getter for its error message. */
function stayIn(phase: Phase, watch = new StartWatch(MINUTE_MILLIS)): () => string | undefined {
  let message: string | undefined;
  watch
    .watch((shared) => new Promise(() => reportPhase(shared, phase)))
    .catch((error: Error) => (message = error.message));
  return () => message;
}

it.each([
  ['queued', /^no worker thread started within 60 s/],
  ['loading', /^a worker thread did not load the scenario within 60 s/],
  ['preparing', /^a worker thread did not prepare the scenario's servers within 1200 s/],
] as const)('a task stuck in the %s phase fails with a matching error', async (phase, message) => {
  const errorOf = stayIn(phase);
  await vi.advanceTimersByTimeAsync(30 * MINUTE_MILLIS);
  expect(errorOf()).toMatch(message);
});

it('a task can stay queued for as long as another task is running', async () => {
  const watch = new StartWatch(MINUTE_MILLIS);
  const errors = [stayIn('running', watch), stayIn('queued', watch)];
  await vi.advanceTimersByTimeAsync(30 * MINUTE_MILLIS);
  expect(errors.map((errorOf) => errorOf())).toEqual([undefined, undefined]);
});

it('a short seed time limit still leaves time for startup', async () => {
  const errorOf = stayIn('loading', new StartWatch(100));
  await vi.advanceTimersByTimeAsync(20_000);
  expect(errorOf()).toBeUndefined();
});
