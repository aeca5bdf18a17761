/** Decides how long the checks at the end of a run wait for the system to recover. */
import {
  ContractError,
  findFaultDefinition,
  HOUR,
  MINUTE,
  type Micros,
  type NodeKind,
  type Patience,
  type Plan,
} from '@barksim/sim-core';
import { toMicros } from './duration.ts';
import type { Groups } from './groups.ts';
import type { Property } from './properties/property.ts';
import type { ScenarioOptions } from './scenario-options.ts';

const PATIENCE_MICROS: Micros = MINUTE;
/** For ordinary programs. The longest default timeouts of Node.js and `fetch` are five minutes. */
const LONG_PATIENCE_MICROS: Micros = 6 * MINUTE;
/** A system may need several timeouts in a row, with backoff. */
const TIMEOUTS_IN_A_ROW = 5;
const MAX_PATIENCE_MICROS: Micros = HOUR;

/** Whether all faults of a run end in time, and leave no damaged data behind. */
export function canRecover({ faults, liveness }: Plan, faultsEndMicros: Micros | null): boolean {
  if (faultsEndMicros === null || liveness !== undefined) return false;
  return faults.every((fault) => {
    const definition = findFaultDefinition(fault.kind);
    // A clock that stays wrong keeps no server from working.
    const isOver = definition?.isMomentary === true || definition?.family === 'clocks';
    const endMicros = ('until' in fault ? fault.until : undefined) ?? (isOver ? fault.at : Infinity);
    return endMicros <= faultsEndMicros && definition?.damagesDurable?.(fault) !== true;
  });
}

export class Recovery {
  /** The option `recoversWithin`. */
  readonly #boundMicros: Micros | undefined;

  constructor(boundMicros: Micros | undefined) {
    this.#boundMicros = boundMicros;
  }

  /**
   * Returns undefined if runs have a fixed duration. Throws ContractError if `recoversWithin` can have no effect. `ofNodes`
   * are the properties that the programs bring, such as the queries in `atTheEnd` of a database.
   */
  static of(
    options: ScenarioOptions<Groups, any>,
    hasTest: boolean,
    ofNodes: readonly Property[],
  ): Recovery | undefined {
    const { atTheEnd = {}, duration, faultsEnd, recoversWithin } = options;
    const hasEnd = faultsEnd !== null && typeof faultsEnd !== 'function';
    const hasChecks =
      Object.keys(atTheEnd).length > 0 ||
      ofNodes.some(({ isChecked, patienceMicros }) => isChecked === 'eventually' && patienceMicros === undefined);
    const waits = hasTest || (hasChecks && hasEnd && duration === undefined);
    if (waits)
      return new Recovery(recoversWithin === undefined ? undefined : toMicros(recoversWithin, '`recoversWithin`'));
    if (recoversWithin === undefined) return undefined;
    throw new ContractError(
      '`recoversWithin` has no effect: expected `finalCheck` or `atTheEnd`, faults that end at a fixed time, and no `duration`',
    );
  }

  /** Returns the part of a plan that follows from the timeouts of the system. */
  planFor(timeouts: readonly Micros[]): Pick<Plan, 'patienceMicros'> {
    const minutes = Math.ceil((TIMEOUTS_IN_A_ROW * Math.max(0, ...timeouts)) / MINUTE);
    const patienceMicros = Math.min(minutes * MINUTE, MAX_PATIENCE_MICROS);
    return patienceMicros > PATIENCE_MICROS ? { patienceMicros } : {};
  }

  patienceOf({ patienceMicros = 0 }: Plan, faultsEndMicros: Micros, kinds: readonly NodeKind[]): Patience {
    const isLong = kinds.some(({ features }) => features.includes('long-timeouts'));
    return {
      sinceMicros: () => faultsEndMicros,
      limitMicros: this.#boundMicros ?? Math.max(patienceMicros, isLong ? LONG_PATIENCE_MICROS : PATIENCE_MICROS),
      isBound: this.#boundMicros !== undefined,
    };
  }
}
