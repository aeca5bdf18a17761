/** The seeded `random` object that each workload function receives. */
import { SeededStreams, type RandomStream } from '@barksim/sim-core';
import type { PlannedStep } from '../workload/planned-steps.ts';

/** Thrown by `random.pick` in a step that has nothing to work on yet. */
export const NOTHING_TO_PICK = new Error('there is nothing to pick');

export function randomOf({ seed }: PlannedStep): RandomStream {
  let stream: RandomStream | undefined;
  const random = (): RandomStream => (stream ??= new SeededStreams(String(seed)).stream('step'));
  return {
    next: () => random().next(),
    int: (low, high) => random().int(low, high),
    chance: (ppm) => random().chance(ppm),
    pick(items) {
      if (items.length === 0) throw NOTHING_TO_PICK;
      return random().pick(items);
    },
  };
}
