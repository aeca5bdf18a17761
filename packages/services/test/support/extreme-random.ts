/** Random streams that always return one end of the range, so that tests can assert the bounds of random values. */
import type { RandomStream } from '@barksim/sim-core';

export const LOWEST: RandomStream = {
  next: () => 0,
  int: (low) => low,
  chance: () => false,
  pick: (items) => items[0]!,
};

export const HIGHEST: RandomStream = {
  next: () => 2 ** 32 - 1,
  int: (_low, high) => high,
  chance: () => true,
  pick: (items) => items.at(-1)!,
};
