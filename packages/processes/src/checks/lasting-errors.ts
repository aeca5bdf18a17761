/** The rule `process/recovers`: a route that works without faults works again after them. */
import { MINUTE, SECOND, type Micros } from '@barksim/sim-core';
import type { Guest } from '../guest/guest.ts';
import { hasLongTimeout, type Surroundings, type Suspicion } from './suspicion.ts';

/** The route may fail because another call waits for its timeout, and that of `fetch` is five minutes. */
export const TIME_TO_RECOVER: Micros = 6 * MINUTE;
/** If nobody has asked for this long, the route may work again. */
const RECENT: Micros = 30 * SECOND;

export function findLastingErrors(guest: Guest, { usualRoutes, faultsEndMicros }: Surroundings): Suspicion[] {
  const fromMicros = Math.max(faultsEndMicros, guest.clock.eventMicros - RECENT);
  return usualRoutes.flatMap((route) => {
    const errors = guest.requests.errorsInARow.get(route);
    if (errors === undefined || errors.lastMicros < fromMicros || hasLongTimeout(guest, errors.sinceMicros)) return [];
    const seen =
      `answers each request ${route} with status ${errors.status}. The route works ` +
      'without faults. Retry a failed start, and do not keep a rejected promise or a broken connection';
    return { seen, sinceMicros: errors.sinceMicros };
  });
}
