/** Decides how long the checks at the end of a run wait for the system to recover. */
import {
  ContractError,
  MINUTE,
  type Fault,
  type Micros,
  type NodeKind,
  type GracePeriod,
  type WorldView,
} from '@barksim/sim-core';
import type { Cluster } from './cluster.ts';
import { limitToMicros } from './duration.ts';
import type { FaultOptions } from './faults.ts';
import type { Groups } from './groups.ts';
import type { ScenarioOptions } from './scenario-options.ts';

type Options = ScenarioOptions<Groups, any>;

const GRACE_PERIOD_MICROS: Micros = MINUTE;
/**
 * How long Node.js processes get to recover after the faults end. This outlasts the longest default timeouts in Node.js
 * and `fetch` (five minutes), but not TCP's timeout (fifteen minutes), so a program that never notices a dead
 * connection still fails.
 */
export const LONG_GRACE_PERIOD_MICROS: Micros = 6 * MINUTE;
/**
 * A system that keeps producing events without recovering can be declared stuck early, but only after both this much
 * time and this many events. Two minutes is long enough for typical one-minute leases to expire.
 */
const BUSY_GRACE_PERIOD = { micros: 2 * MINUTE, events: 10_000 };

interface RecoveringRun {
  readonly faults: readonly Fault[];
  readonly faultsEndMicros: Micros;
  /** The kind of each node, indexed by node id. */
  readonly nodeKinds: readonly NodeKind[];
}

/** Returns how long to wait for recovery, based on `recoversWithin` or its default (docs/reference/workloads.md). */
export function gracePeriodOf(
  { recoversWithin }: Options,
  { faults, faultsEndMicros, nodeKinds }: RecoveringRun,
): GracePeriod {
  const sinceMicros = (): Micros => faultsEndMicros;
  if (recoversWithin !== undefined)
    return { sinceMicros, limitMicros: limitToMicros(recoversWithin, '`recoversWithin`'), isExplicit: true };
  const isLong = nodeKinds.some(({ features }) => features.includes('long-timeouts'));
  const setbackMicros = setbackOf(faults);
  return {
    sinceMicros,
    limitMicros: setbackMicros + (isLong ? LONG_GRACE_PERIOD_MICROS : GRACE_PERIOD_MICROS),
    isExplicit: false,
    isExhausted: (view, waitedMicros, events) =>
      events >= BUSY_GRACE_PERIOD.events &&
      waitedMicros >= setbackMicros + Math.max(BUSY_GRACE_PERIOD.micros, 2 * longestTimerOf(view, nodeKinds)),
  };
}

/**
 * Returns the total of the permanent backward clock steps, rounded down to minutes. A deadline that a program
 * stored before them expires that much later.
 */
function setbackOf(faults: readonly Fault[]): Micros {
  let micros = 0;
  for (const fault of faults)
    if (fault.kind === 'clock-step' && fault.until === undefined) micros += Math.max(0, -fault.stepMicros);
  return micros - (micros % MINUTE);
}

function longestTimerOf(view: WorldView, nodeKinds: readonly NodeKind[]): Micros {
  const delays = nodeKinds.map(({ inspector }, id) =>
    view.isUp(id) ? (inspector?.longestTimerOf?.(view.stateOf(id)) ?? 0) : 0,
  );
  return Math.max(...delays);
}

/**
 * Returns true if a run continues until the scenario's checks hold, and false if it has a fixed duration. Throws
 * ContractError if `recoversWithin` would have no effect.
 */
export function waitsForChecks(
  { duration, recoversWithin }: Options,
  { until }: FaultOptions,
  { hasChecks, hasDriver }: { readonly hasChecks: boolean; readonly hasDriver: boolean },
  { endRules }: Cluster,
): boolean {
  const hasEnd = until !== null && typeof until !== 'function';
  const waits = hasDriver || (hasChecks && hasEnd && (duration === undefined || recoversWithin !== undefined));
  if (recoversWithin === undefined) return waits;
  limitToMicros(recoversWithin, '`recoversWithin`');
  if (waits || (endRules.length > 0 && !hasChecks)) return waits;
  throw new ContractError(
    '`recoversWithin` has no effect: it requires an end-of-run check such as eventually(), ' +
      'and faults that end at a fixed time',
  );
}
