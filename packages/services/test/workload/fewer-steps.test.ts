import type { PlannedWork, SimplerItems } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import type { PlannedStep } from '../../src/workload/planned-steps.ts';
import { STEPS as WORK } from '../../src/workload/fewer-steps.ts';

const STEPS = WORK as PlannedWork<PlannedStep>;

const steps = ['write', 'read', 'write', 'delete'].map((name, at): PlannedStep => ({
  name,
  number: at + 1,
  client: (at % 3) + 1,
  atMicros: 100 * (at + 1),
  seed: 0,
}));

/** Returns the step lists that the shrinker tries. `fails` decides whether a list still fails the run. */
function tried(lists: SimplerItems<PlannedStep>, fails: (list: readonly PlannedStep[]) => boolean) {
  const all: (readonly PlannedStep[])[] = [];
  for (let list = lists.next(); list.done !== true; list = lists.next(fails(list.value))) all.push(list.value);
  return all;
}

describe('shrinking the steps', () => {
  it('removes all steps with the same name together, unless the failure needs them', () => {
    const lists = tried(STEPS.removeCategories(steps), (list) => list.some(({ name }) => name === 'write'));
    expect(lists.map((list) => list.map(({ name }) => name).join())).toEqual([
      'read,delete',
      'write,write,delete',
      'write,write',
    ]);
  });

  it('uses two clients only if one is not enough', () => {
    const clients = (fails: boolean): string[] =>
      tried(STEPS.simplify(steps), () => fails).map((list) => list.map(({ client }) => client).join(''));
    expect([clients(true), clients(false)]).toEqual([['1111'], ['1111', '1211']]);
  });

  it('tries starting all steps together, and then just the last half', () => {
    const lists = STEPS.overlap(steps).map((list) =>
      list.map(({ number, atMicros }) => `${number}@${atMicros}`).join(),
    );
    expect(lists).toEqual(['1@100,2@100,3@100,4@100', '3@100,4@100']);
  });
});
