import { setTimeout as sleep } from 'node:timers/promises';

/** Returns the result of `start`, and calls it again after each error. A database may be down when a service starts. */
export async function keepTrying(start) {
  for (;;) {
    try {
      return await start();
    } catch (error) {
      console.log(`cannot start: ${error.message}`);
      await sleep(500);
    }
  }
}
