/** Plans the outages of a run in which retries give up, and each long timer fires while its server is gone. */
import { MINUTE, SECOND, type Micros } from '@barksim/sim-core';
import type { LongTimers } from '../../profile/long-timers.ts';

/** A run without faults shows no retries, so this length is fixed. */
const OUTAGE_MICROS: Micros = 2 * MINUTE;
/** The steps of another seed set a timer at another time. */
const LEAD_MICROS: Micros = 15 * SECOND;
/** The first outage starts by this time, so that most steps meet it. */
export const FIRST_OUTAGE_MICROS: Micros = 2 * SECOND;

interface Outage {
  readonly at: Micros;
  until: Micros;
}

/** Returns the outage that meets the steps. */
export function planFirstOutage(timers: LongTimers, firstMicros = FIRST_OUTAGE_MICROS): Outage {
  return planOutages({ ...timers, dueMicros: [] }, firstMicros)[0]!;
}

/** Returns at least one outage. They are in order, and do not overlap. */
export function planOutages({ dueMicros, affordableMicros }: LongTimers, firstMicros = FIRST_OUTAGE_MICROS): Outage[] {
  const lengthMicros = Math.min(OUTAGE_MICROS, affordableMicros);
  const outages = [{ at: firstMicros, until: FIRST_OUTAGE_MICROS + lengthMicros }];
  for (const due of dueMicros) {
    const [last, at, until] = [outages.at(-1)!, due - LEAD_MICROS, due + lengthMicros];
    if (at > last.until) outages.push({ at, until });
    else last.until = Math.max(last.until, until);
  }
  return outages;
}
