/** Common parts of clock faults: each node has a wall clock and a monotonic clock, and a fault affects one or both. */
import type { ClockChoice } from '../../clock/sim-clock.ts';
import type { FaultField } from '../../values/fault-data.ts';
import type { FaultDrawing } from '../fault-drawing.ts';

export interface WithClock {
  /** Default: both. */
  readonly clock?: ClockChoice;
}

export const CLOCK_FIELD: FaultField = {
  name: 'clock',
  type: 'choice',
  choices: ['both', 'wall', 'monotonic'],
  default: 'both',
  description: 'affected clock of each node',
  details: 'timers use the monotonic clock',
};

export function drawClock({ random, cluster }: FaultDrawing): ClockChoice {
  const clock = random.pick<ClockChoice>(['both', 'both', 'wall', 'monotonic']);
  return cluster.trustsMonotonicClocks ? 'wall' : clock;
}
