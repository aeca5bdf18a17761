/** Converts the violation in a debugged run to a `Failure`, which can be saved or explained in a report. */
import { failureOf, runSeed, type Failure, type Timeline } from '@barksim/sim-core';

/** Reruns the timeline and returns its failure, or undefined if the run has no violation. */
export function failureIn({ scenario, seed, plan, bug, untilMicros }: Timeline): Failure | undefined {
  const options = { plan, untilMicros, ...(bug !== undefined && { bug }) };
  return failureOf(scenario, runSeed(scenario, seed, options));
}
