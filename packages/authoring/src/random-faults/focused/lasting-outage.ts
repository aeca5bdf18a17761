/** Schedules outages so that retries give up, and long timers (such as hourly jobs) fire while a dependency is down. */
import { MINUTE, SECOND, type Micros } from '@barksim/sim-core';
import type { LongTimers } from '../fault-targets.ts';

/**
 * An outage long enough for most clients to run out of retries. It's a guess, since fault-free runs show no retries.
 */
const OUTAGE_MICROS: Micros = 2 * MINUTE;
/** An outage starts this long before a timer is due, because the due time varies from seed to seed. */
const LEAD_MICROS: Micros = 15 * SECOND;
/** The first outage starts by this time, so that it affects most workload steps. */
export const FIRST_OUTAGE_MICROS: Micros = 2 * SECOND;

interface Outage {
  readonly at: Micros;
  until: Micros;
}

/** Returns the outage that overlaps the workload's steps. */
export function planFirstOutage(timers: LongTimers, firstMicros = FIRST_OUTAGE_MICROS): Outage {
  return planOutages({ ...timers, dueMicros: [] }, firstMicros)[0]!;
}

/** Returns one or more non-overlapping outages in chronological order. */
export function planOutages({ dueMicros, affordableMicros }: LongTimers, firstMicros = FIRST_OUTAGE_MICROS): Outage[] {
  const lengthMicros = Math.min(OUTAGE_MICROS, affordableMicros);
  const outages = [{ at: firstMicros, until: FIRST_OUTAGE_MICROS + lengthMicros }];
  for (const due of dueMicros) {
    const last = outages.at(-1)!;
    const at = due - LEAD_MICROS;
    const until = due + lengthMicros;
    if (at > last.until) outages.push({ at, until });
    else last.until = Math.max(last.until, until);
  }
  return outages;
}
