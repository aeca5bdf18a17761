/** Decides how long the checks at the end of a run wait for the system to recover. */
import {
  ContractError,
  MINUTE,
  type Fault,
  type Micros,
  type NodeKind,
  type Patience,
  type WorldView,
} from '@barksim/sim-core';
import { toMicros } from './duration.ts';
import type { FaultOptions } from './faults.ts';
import type { Cluster, Groups } from './groups.ts';
import type { ScenarioOptions } from './scenario-options.ts';

type Options = ScenarioOptions<Groups, any>;

const PATIENCE_MICROS: Micros = MINUTE;
/**
 * For ordinary programs. The longest default timeouts of Node.js and `fetch` are five minutes. TCP needs fifteen to give up a
 * dead connection, so it does not rescue a program that never notices one.
 */
export const LONG_PATIENCE_MICROS: Micros = 6 * MINUTE;
/** A busy system gets at least this time, and this many events. It outlasts the usual leases and timeouts of a minute. */
const BUSY_PATIENCE = { micros: 2 * MINUTE, events: 10_000 };

interface RecoveringRun {
  readonly faults: readonly Fault[];
  readonly faultsEndMicros: Micros;
  /** By node id. */
  readonly nodeKinds: readonly NodeKind[];
}

/** Returns the option `recoversWithin`, or its default (docs/reference/workloads.md). */
export function patienceOf(
  { recoversWithin }: Options,
  { faults, faultsEndMicros, nodeKinds }: RecoveringRun,
): Patience {
  const sinceMicros = (): Micros => faultsEndMicros;
  if (recoversWithin !== undefined)
    return { sinceMicros, limitMicros: toMicros(recoversWithin, '`recoversWithin`'), isBound: true };
  const isLong = nodeKinds.some(({ features }) => features.includes('long-timeouts'));
  const setbackMicros = setbackOf(faults);
  return {
    sinceMicros,
    limitMicros: setbackMicros + (isLong ? LONG_PATIENCE_MICROS : PATIENCE_MICROS),
    isBound: false,
    isExhausted: (view, waitedMicros, events) =>
      events >= BUSY_PATIENCE.events &&
      waitedMicros >= setbackMicros + Math.max(BUSY_PATIENCE.micros, 2 * longestTimerOf(view, nodeKinds)),
  };
}

/** Returns the whole minutes by which faults set clocks back. A correct program meets a stored deadline that much later. */
function setbackOf(faults: readonly Fault[]): Micros {
  let micros = 0;
  for (const fault of faults) if (fault.kind === 'clock-correction') micros += Math.max(0, -fault.stepMicros);
  return micros - (micros % MINUTE);
}

function longestTimerOf(view: WorldView, nodeKinds: readonly NodeKind[]): Micros {
  const delays = nodeKinds.map(({ inspector }, id) =>
    view.isUp(id) ? (inspector?.longestTimerOf?.(view.stateOf(id)) ?? 0) : 0,
  );
  return Math.max(...delays);
}

/**
 * Returns whether a run goes on until the checks of the scenario hold. Otherwise it has a fixed duration. Throws ContractError
 * if `recoversWithin` can have no effect.
 */
export function waitsForChecks(
  { duration, recoversWithin }: Options,
  { until }: FaultOptions,
  { hasChecks, hasDriver }: { readonly hasChecks: boolean; readonly hasDriver: boolean },
  { endRules }: Cluster,
): boolean {
  const hasEnd = until !== null && typeof until !== 'function';
  const waits = hasDriver || (hasChecks && hasEnd && duration === undefined);
  if (recoversWithin === undefined) return waits;
  toMicros(recoversWithin, '`recoversWithin`');
  if (waits || (endRules.length > 0 && !hasChecks)) return waits;
  throw new ContractError(
    '`recoversWithin` has no effect: expected a check at the end such as eventually(), faults that end at a fixed time, and no `duration`',
  );
}
