/** Turns the violation of a timeline into a failure, to tell its story or to save it. */
import { failureOf, LAST_EVENTS_KEPT, runSeed, type Failure, type Timeline } from '@barksim/sim-core';

/** Returns undefined if the run has no violation. */
export function failureIn({ scenario, seed, plan, bug, untilMicros }: Timeline): Failure | undefined {
  const options = { plan, untilMicros, lastEvents: LAST_EVENTS_KEPT, ...(bug !== undefined && { bug }) };
  return failureOf(scenario, runSeed(scenario, seed, options));
}
