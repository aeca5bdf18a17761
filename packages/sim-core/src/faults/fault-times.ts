/** Reads and changes the times at which a fault starts and ends. */
import type { Micros } from '../values/time.ts';
import type { Fault } from './fault.ts';

/** Returns the start of a fault, and its end if it has one. */
export function timesOf(fault: Fault): Micros[] {
  return 'until' in fault && typeof fault.until === 'number' ? [fault.at, fault.until] : [fault.at];
}

export function moveFaults(faults: readonly Fault[], move: (time: Micros) => Micros): Fault[] {
  return faults.map((fault) => {
    const [at, until] = timesOf(fault).map(move);
    return { ...fault, at: at!, ...(until !== undefined && { until }) };
  });
}
