/** The rule `process/recovers`: a route that works without faults works again after them. */
import type { RuleFacts } from '@barksim/authoring/internal';
import { findFaultDefinition, SECOND, type Micros, type Plan } from '@barksim/sim-core';
import { SERVICE_FAULTS } from '../faults/kinds/all.ts';
import type { WatchedProcess } from '../watch/watched-process.ts';
import type { ProcessSuspicion, Surroundings } from './suspicion.ts';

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

/** Returns the routes that must work again after the faults, by group. Undefined if `process/recovers` does not apply. */
export function routesToRecover(run: RuleFacts): Plan['usualRoutes'] {
  return run.isOn('process/recovers') && canRecover(run) ? run.plan.usualRoutes : undefined;
}

/** Whether all faults of a run end in time, and leave no damaged data behind. */
export function canRecover({ plan, faultsEnd, faultsEndMicros }: RuleFacts): boolean {
  return (
    faultsEnd &&
    plan.faults.every((fault) => {
      const definition = findFaultDefinition(fault.kind, { extension: { faultKinds: SERVICE_FAULTS } });
      // A clock that stays wrong keeps no server from working.
      const isOver = definition?.isMomentary === true || definition?.family === 'clocks';
      const endMicros = ('until' in fault ? fault.until : undefined) ?? (isOver ? fault.at : Infinity);
      return endMicros <= faultsEndMicros && definition?.damagesDurable?.(fault) !== true;
    })
  );
}
