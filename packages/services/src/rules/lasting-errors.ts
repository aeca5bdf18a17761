/** The rule `process/recovers`: a route that works without faults works again after them. */
import { SECOND, type Micros } from '@barksim/sim-core';
import type { ProcessSuspicion, Surroundings } from './suspicion.ts';
import type { WatchedProcess } from '../watch/watched-process.ts';

/** If nobody has asked for this long, the route may work again. */
const RECENT: Micros = 30 * SECOND;

export function findLastingErrors(
  watched: WatchedProcess,
  { usualRoutes, faultsEndMicros }: Surroundings,
): ProcessSuspicion[] {
  const fromMicros = Math.max(faultsEndMicros, watched.clock.eventMicros - RECENT);
  return usualRoutes.flatMap((route) => {
    const errors = watched.requests.errorsInARow.get(route);
    if (errors === undefined || errors.lastMicros < fromMicros) return [];
    const how = errors.status === undefined ? 'by closing the connection' : `with status ${errors.status}`;
    const seen =
      `answers each request ${route} ${how}. The route works ` +
      'without faults. Retry a failed start, and do not keep a rejected promise or a broken connection';
    return { subject: `keeps failing ${route}`, seen, sinceMicros: errors.sinceMicros };
  });
}
