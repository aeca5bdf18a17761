import { expect, it } from 'vitest';
import { guessTimeout } from '../../src/random-faults/draw-triggers.ts';

it.each([
  [[50, 200, 201], 200],
  [[5, 900], 30],
  [[], 30],
])('with the timeouts %j, faults that end at 1200 are scaled to %i', (timeouts, expected) => {
  expect(guessTimeout(timeouts, 1_200)).toBe(expected);
});
