// Tells a scenario that something has stopped happening.
import { expose } from 'barksim/inside';

/** Returns a function to call each time it happens. `exposed.isSilent` is true after `millis` without a call. */
export function watchdog(millis) {
  let isSilent = false;
  const timer = setTimeout(() => (isSilent = true), millis);
  expose('isSilent', () => isSilent);
  return () => {
    isSilent = false;
    timer.refresh();
  };
}
