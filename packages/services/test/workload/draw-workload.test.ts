import { MILLISECOND, SECOND } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { drawSteps, type FaultNeeds, type WorkloadShape } from '../../src/workload/draw-workload.ts';
import { HIGHEST, LOWEST } from '../support/extreme-random.ts';

const SHAPE: WorkloadShape = {
  names: ['add', 'read'],
  maxClients: 3,
  maxSteps: 5,
  maxPauseMicros: undefined,
  startMicros: SECOND,
  stepMicros: { add: 10_000, read: 5_000 },
};
const USUAL: FaultNeeds = { timeouts: [], load: 'usual' };

const list = (...args: Parameters<typeof drawSteps>): string =>
  drawSteps(...args)
    .map(({ name, client, atMicros }) => `${name} by ${client} at ${atMicros / MILLISECOND}`)
    .join(', ');

it('a run without faults has one client, and runs every step at the start and at the end', () => {
  expect(list(LOWEST, SHAPE)).toBe('add by 1 at 1001, read by 1 at 1011, add by 1 at 1016, read by 1 at 1026');
  expect(drawSteps(HIGHEST, SHAPE).map(({ number, client }) => [number, client])).toEqual(
    [1, 2, 3, 4, 5].map((number) => [number, 1]),
  );
});

it('a run has at least half the maximum number of steps, and a busy run has the maximum', () => {
  expect(list(LOWEST, SHAPE, USUAL)).toBe('add by 1 at 1001, add by 1 at 1011, add by 1 at 1021');
  expect(drawSteps(LOWEST, SHAPE, { ...USUAL, load: 'busy' })).toHaveLength(5);
});

it('an overlapping step goes to the next client, and starts before the previous step ends', () => {
  expect(list(HIGHEST, { ...SHAPE, maxSteps: 3 }, USUAL)).toBe(
    'read by 3 at 1001, read by 1 at 1006, read by 2 at 1011',
  );
});

it.each<[Partial<FaultNeeds>, number]>([
  [{}, 1],
  [{ timeouts: [5 * SECOND] }, 5],
  [{ timeouts: [100] }, 1],
  [{ timeouts: [60 * SECOND] }, 15],
  [{ load: 'busy' }, 0.4],
  [{ load: 'long' }, 15],
  [{ load: 'long', affordableMicros: 10 * SECOND }, 8],
  [{ load: 'spread', minMicros: 30 * SECOND }, 24],
])('for faults that need %j, a pause is at most %s s', (needs, seconds) => {
  const [first, second] = drawSteps(HIGHEST, { ...SHAPE, maxClients: 1, stepMicros: {} }, { ...USUAL, ...needs });
  expect(second!.atMicros - first!.atMicros).toBe(seconds * SECOND);
});
