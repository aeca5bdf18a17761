/**
 * Says whose code is running. The code of all processes runs in this realm. Each event runs until nothing is left that could
 * run at once, so the code of two processes never mixes.
 */
import { REFUSED } from '@barksim/sim-core';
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

/** The process whose exposed values are being read. Its functions may use its globals, but no clock or timer. */
let exposing: Guest | null = null;

export function setCurrentGuest(guest: Guest | null): void {
  current = guest;
}

export function setExposingGuest(guest: Guest | null): void {
  exposing = guest;
}

/** Whether a function that a program has passed to `expose` is running. */
export function isExposing(): boolean {
  return exposing !== null;
}

/** Returns the globals of the process whose code is running. */
export function findCurrentGlobals(): GuestGlobals | undefined {
  return (current ?? exposing)?.globals;
}

/** Whether code of a program is running: that of the current process, or a function that it has passed to `expose`. */
export function isProgramRunning(): boolean {
  return (current ?? exposing) !== null;
}

/** The process that has called `outsideOfGuests`. */
let waiting: Guest | null = null;

/** Returns the process whose code is running, or waits for a call of `outsideOfGuests`. */
export function findGuestOnStack(): Guest | null {
  return current ?? exposing ?? waiting;
}

/** Runs code of barksim that needs the real platform, while a process is running. */
export function outsideOfGuests<Result>(body: () => Result): Result {
  const [before, exposingBefore, waitingBefore] = [current, exposing, waiting];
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

/** Returns the process whose code is running. */
export function currentGuest(): Guest {
  if (current === null) {
    throw new Error(
      'time, timers or randomness were used outside of any simulated process: expected only virtual time and named random streams in scenarios and properties',
    );
  }
  return current;
}

/** Ends the code that is running if its execution was terminated, which skips the ends of all calls. */
export function endTerminatedCode(): void {
  current = findGuestOnStack();
  exposing = waiting = null;
  current?.endTerminated();
  current = null;
}
