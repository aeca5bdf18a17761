// Lets a scenario detect that a recurring activity has stopped.
import { expose } from 'barksim/inside';

/** Returns a function that resets the watchdog. `exposed.isSilent` becomes true after `millis` without a reset. */
export function watchdog(millis) {
  let isSilent = false;
  const timer = setTimeout(() => (isSilent = true), millis);
  expose('isSilent', () => isSilent);
  return () => {
    isSilent = false;
    timer.refresh();
  };
}
