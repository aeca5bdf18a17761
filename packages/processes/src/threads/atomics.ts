/**
 * `Atomics.wait`, `waitAsync` and `notify` in virtual time. All simulated threads share one real thread, which must not
 * block, so `wait` uses the first of these strategies that works:
 *
 * 1. Suspend the calling functions, as `await` would, and block the simulated thread until a later event
 *    (see `pauses.ts`).
 * 2. Run the other threads' upcoming events early, inside the call, until one of them calls `notify`.
 * 3. Time out, as if the other threads had been too slow. If there is no timeout, the call throws.
 */
import type { Micros } from '@barksim/sim-core';
import { notSimulated, reportRefusal } from '../errors/not-simulated.ts';
import { findCurrentGuest } from '../guest/current-guest.ts';
import type { Guest } from '../guest/guest.ts';
import { ProcessEnded } from '../guest/process-ended.ts';
import { memoize } from '../memoize.ts';
import { Pause, takePermissionToPause } from './pauses.ts';

type WaitArguments = [array: Int32Array, index: number, value: number, timeoutMillis?: number];
type Outcome = 'ok' | 'timed-out';

interface Waiter {
  readonly guest: Guest;
  /** The first byte of the array element being waited on. */
  readonly cell: Uint8Array;
  onNotify(): void;
}

/** The longest timeout to simulate. Anything longer would never expire during a run. */
const MAX_TIMEOUT_MILLIS = 2 ** 31;
/** Maximum number of events that other threads can handle during one `wait` call. */
const MAX_EARLY_EVENTS = 10_000;

const real = {
  wait: Atomics.wait,
  notify: Atomics.notify,
  waitAsync: Atomics.waitAsync as (...args: WaitArguments) => object,
};

/** Returns a process's waiters in FIFO order. */
const waitersOf = memoize((_mainThread: Guest) => new Set<Waiter>(), new WeakMap());

function cellOf(array: Int32Array, index: number): Uint8Array {
  return new Uint8Array(array.buffer, array.byteOffset + Math.trunc(index || 0) * array.BYTES_PER_ELEMENT, 1);
}

/** Whether two views share memory. Cloned SharedArrayBuffers are distinct objects, so only a test write can tell. */
function isSameCell(one: Uint8Array, other: Uint8Array): boolean {
  const before = other[0];
  one[0]! ^= 1;
  const isSame = other[0] !== before;
  one[0]! ^= 1;
  return isSame;
}

function toMicros(timeoutMillis: number | undefined): Micros {
  const millis = Number(timeoutMillis);
  return millis < MAX_TIMEOUT_MILLIS ? Math.max(0, Math.ceil(millis * 1_000)) : Infinity;
}

/** Calls `resume` in a later event, once `Atomics.notify` wakes this array element or the timeout expires. */
function waitForTask(guest: Guest, cell: Uint8Array, timeoutMicros: Micros, resume: (outcome: Outcome) => void): void {
  const { tasks } = guest.machine;
  const waiters = waitersOf(guest.mainThread);
  const expire = (): void => {
    waiters.delete(waiter);
    resume('timed-out');
  };
  const timeout = timeoutMicros === Infinity ? 0 : tasks.after(guest, guest.clock.leadMicros + timeoutMicros, expire);
  const onNotify = (): void => {
    tasks.cancel(timeout);
    tasks.schedule(guest, () => resume('ok'));
  };
  const waiter = { guest, cell, onNotify };
  waiters.add(waiter);
}

/** Whether promise callbacks can run now. V8 doesn't run them from inside another promise callback. */
function canRunReactions(guest: Guest): boolean {
  let hasRun = false;
  guest.enter(() => void Promise.resolve().then(() => (hasRun = true)));
  return hasRun;
}

function waitInCall(guest: Guest, cell: Uint8Array, timeoutMicros: Micros): Outcome {
  const findEarly = (): (() => void) | undefined => guest.machine.tasks.findEarly(guest.mainThread);
  const waiters = waitersOf(guest.mainThread);
  const waiter = { guest, cell, onNotify() {} };
  const holdsUpOthers = findEarly() !== undefined && !canRunReactions(guest);
  waiters.add(waiter);
  for (let count = 0; !holdsUpOthers && count < MAX_EARLY_EVENTS && waiters.has(waiter); count += 1) {
    const run = findEarly();
    if (run === undefined) break;
    run();
  }
  if (!waiters.delete(waiter)) return 'ok';
  const what = 'Atomics.wait in a function that barksim cannot suspend';
  const advice = guest.isInLastListeners
    ? 'wait before you exit'
    : 'use `Atomics.waitAsync`, or call it in an async function';
  if (timeoutMicros === Infinity) notSimulated(what, advice)();
  if (holdsUpOthers) reportRefusal(`${what} (it times out, and no other thread runs meanwhile)`);
  guest.clock.skip(timeoutMicros);
  return 'timed-out';
}

function wait(...args: WaitArguments): string | Pause {
  const mayPause = takePermissionToPause();
  const guest = findCurrentGuest();
  if (guest === null) return real.wait(...args);
  if (guest.isDead) throw new ProcessEnded();
  const [array, index, value, timeoutMillis] = args;
  const timeoutMicros = toMicros(timeoutMillis);
  // This also validates the arguments.
  const atOnce = real.wait(array, index, value, 0);
  if (atOnce === 'not-equal' || timeoutMicros === 0) return atOnce;
  if (!mayPause || guest.isInLastListeners) return waitInCall(guest, cellOf(array, index), timeoutMicros);
  const pause = new Pause();
  waitForTask(guest, cellOf(array, index), timeoutMicros, (outcome) =>
    guest.blocking.unblock(() => pause.resume(() => outcome)),
  );
  guest.blocking.block();
  return pause;
}

/** Simulates `Atomics.waitAsync`. As in Node.js, waiting doesn't keep the thread alive. */
function waitAsync(...args: WaitArguments): object {
  const guest = findCurrentGuest();
  if (guest === null) return real.waitAsync(...args);
  const [array, index, value, timeoutMillis] = args;
  const timeoutMicros = toMicros(timeoutMillis);
  const atOnce = real.wait(array, index, value, 0);
  if (atOnce === 'not-equal' || timeoutMicros === 0) return { async: false, value: atOnce };
  const promise = new Promise((resolve) =>
    waitForTask(guest, cellOf(array, index), timeoutMicros, (outcome) =>
      guest.handleInput(() => guest.enter(() => resolve(outcome))),
    ),
  );
  return { async: true, value: promise };
}

function notify(array: Int32Array, index: number, count = Infinity): number {
  const guest = findCurrentGuest();
  const realCount = real.notify(array, index, count);
  if (guest === null) return realCount;
  const cell = cellOf(array, index);
  const waiters = waitersOf(guest.mainThread);
  const waiting = [...waiters].filter((waiter) => !waiter.guest.isDead && isSameCell(cell, waiter.cell));
  const woken = waiting.slice(0, Math.max(0, count));
  for (const waiter of woken) {
    waiters.delete(waiter);
    waiter.onNotify();
  }
  return woken.length;
}

export const SIMULATED_ATOMICS = { wait, waitAsync, notify };
