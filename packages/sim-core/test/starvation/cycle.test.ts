import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { findCycle } from '../../src/starvation/cycle.ts';

describe('the repeated pattern at the end of a sequence', () => {
  it.each([
    ['', undefined],
    ['abc', undefined],
    ['abab', undefined],
    ['xababab', { length: 2, repeats: 3 }],
    ['aaaa', { length: 1, repeats: 4 }],
    ['xyabcabcabcabc', { length: 3, repeats: 4 }],
    // A pattern must continue to the end.
    ['abababc', undefined],
  ])('for %j is %j', (steps, cycle) => {
    expect(findCycle(steps.split(''))).toEqual(cycle);
  });

  it('is the shortest possible, and repeats as many times as reported', async () => {
    const letters = fc.array(fc.constantFrom('a', 'b', 'c'), { minLength: 1, maxLength: 6 });
    await fc.assert(
      fc.property(letters, letters, fc.integer({ min: 3, max: 6 }), (lead, round, times) => {
        const steps = [...lead, ...Array.from({ length: times }, () => round).flat()];
        const cycle = findCycle(steps);
        expect(cycle).toBeDefined();
        const { length, repeats } = cycle as { length: number; repeats: number };
        expect(length).toBeLessThanOrEqual(round.length);
        const tail = steps.slice(-length * repeats);
        expect(tail).toEqual(Array.from({ length: repeats }, () => steps.slice(-length)).flat());
      }),
    );
  });
});
