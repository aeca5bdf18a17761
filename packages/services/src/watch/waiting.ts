/** Waits in virtual time, on the test process's clock. */
import { Timeout, type Guest } from '@barksim/processes';
import { MILLISECOND, type Micros } from '@barksim/sim-core';

export async function sleep(guest: Guest, micros: Micros): Promise<void> {
  if (micros > 0) await waitAtMost(guest, new Promise(() => {}), micros);
}

/** Waits for `work` with a timeout, and returns whether it finished in time. */
export function waitAtMost({ timers }: Guest, work: Promise<unknown>, micros: Micros): Promise<boolean> {
  return new Promise((resolve) => {
    // Avoid `setTimer`, or a profiling run would mistake this for a timeout in the system under test.
    const timer = new Timeout(timers, () => resolve(false), Math.ceil(micros / MILLISECOND), false);
    timers.arm(timer);
    void work.then(() => {
      timers.clear(timer);
      resolve(true);
    });
  });
}
