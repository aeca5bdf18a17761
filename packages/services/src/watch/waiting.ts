/** Waits in virtual time, on the clock of the test process. */
import { Timeout, type Guest } from '@barksim/processes';
import { MILLISECOND, type Micros } from '@barksim/sim-core';

export async function sleep(guest: Guest, micros: Micros): Promise<void> {
  if (micros > 0) await waitAtMost(guest, new Promise(() => {}), micros);
}

/** Returns whether the work has ended in time. */
export function waitAtMost({ timers }: Guest, work: Promise<unknown>, micros: Micros): Promise<boolean> {
  return new Promise((resolve) => {
    // `setTimer` would let a profiling run take it for a timeout of the system.
    const timer = new Timeout(timers, () => resolve(false), Math.ceil(micros / MILLISECOND), false);
    timers.arm(timer);
    void work.then(() => {
      timers.clear(timer);
      resolve(true);
    });
  });
}
