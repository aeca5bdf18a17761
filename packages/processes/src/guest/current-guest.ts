/**
 * Tracks which process is currently running. All processes share one JavaScript realm, but their code never
 * interleaves, because each event drains all ticks and microtasks before the next one starts.
 */
import { REFUSED } from '@barksim/sim-core';
import { withoutGuards } from '@barksim/sim-core/internal';
import { watchRefusals } from '../errors/not-simulated.ts';
import type { Guest, GuestGlobals } from './guest.ts';

let current: Guest | null = null;

watchRefusals((what, call) => {
  current?.print(`barksim refused ${call}`);
  current?.probe.sometimes(REFUSED + what);
});

/** Returns the process whose code is running, or null if the code does not belong to one. */
export function findCurrentGuest(): Guest | null {
  return current;
}

/** The process whose `expose` callbacks are running. They can use its globals, but not clocks or timers. */
let exposing: Guest | null = null;

export function setCurrentGuest(guest: Guest | null): void {
  current = guest;
}

export function setExposingGuest(guest: Guest | null): void {
  exposing = guest;
}

/** Whether barksim is calling a function that a program passed to `expose()` to let checks read its state. */
export function isExposing(): boolean {
  return exposing !== null;
}

export function findCurrentGlobals(): GuestGlobals | undefined {
  return (current ?? exposing)?.globals;
}

/** Whether a program's code is running, including any function that it passed to `expose()` for checks to call. */
export function isProgramRunning(): boolean {
  return (current ?? exposing) !== null;
}

/** The process that is suspended while `outsideOfGuests` runs barksim's own code. */
let waiting: Guest | null = null;

/** Returns the process that is running, or is waiting for `outsideOfGuests` to return. */
export function findGuestOnStack(): Guest | null {
  return current ?? exposing ?? waiting;
}

/** Temporarily leaves the current process to run barksim code that needs the real platform. */
export function outsideOfGuests<Result>(body: () => Result): Result {
  const before = current;
  const exposingBefore = exposing;
  const waitingBefore = waiting;
  waiting = findGuestOnStack();
  current = exposing = null;
  try {
    return body();
  } finally {
    current = before;
    exposing = exposingBefore;
    waiting = waitingBefore;
  }
}

export function currentGuest(): Guest {
  if (current === null) {
    throw new Error(
      'time, timers or randomness were used outside of any simulated process: ' +
        'scenarios and checks can only use the virtual time and seeded random numbers that barksim provides',
    );
  }
  return current;
}

/** Cleans up after V8 terminates execution, which skips all `finally` blocks. */
export function endTerminatedCode(): void {
  current = findGuestOnStack();
  exposing = waiting = null;
  current?.endTerminated();
  current = null;
}

/** Runs barksim's own work outside of any process, with access to the real disk and clock. */
export function onRealMachine<Result>(work: () => Result): Result {
  return outsideOfGuests(() => withoutGuards(work));
}
