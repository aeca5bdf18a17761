/** Decides how long the checks at the end of a run wait for the system to recover. */
import { ContractError, MINUTE, type Micros, type NodeKind, type Patience } from '@barksim/sim-core';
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
const LONG_PATIENCE_MICROS: Micros = 6 * MINUTE;

/** Returns the option `recoversWithin`, or its default. */
export function patienceOf({ recoversWithin }: Options, faultsEndMicros: Micros, kinds: readonly NodeKind[]): Patience {
  const isLong = kinds.some(({ features }) => features.includes('long-timeouts'));
  const usualMicros = isLong ? LONG_PATIENCE_MICROS : PATIENCE_MICROS;
  return {
    sinceMicros: () => faultsEndMicros,
    limitMicros: recoversWithin === undefined ? usualMicros : toMicros(recoversWithin, '`recoversWithin`'),
    isBound: recoversWithin !== undefined,
  };
}

/**
 * Returns whether a run goes on until the checks of the scenario hold. Otherwise it has a fixed duration. Throws ContractError
 * if `recoversWithin` can have no effect.
 */
export function waitsForChecks(
  { duration, recoversWithin }: Options,
  { until }: FaultOptions,
  { hasChecks, hasTest }: { readonly hasChecks: boolean; readonly hasTest: boolean },
  { endRules }: Cluster,
): boolean {
  const hasEnd = until !== null && typeof until !== 'function';
  const waits = hasTest || (hasChecks && hasEnd && duration === undefined);
  if (recoversWithin === undefined) return waits;
  toMicros(recoversWithin, '`recoversWithin`');
  if (waits || (endRules.length > 0 && !hasChecks)) return waits;
  throw new ContractError(
    '`recoversWithin` has no effect: expected `finalCheck` or eventually(), faults that end at a fixed time, and no `duration`',
  );
}
