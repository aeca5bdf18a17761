import { describe, expect, it } from 'vitest';
import type { Fault } from '../../src/index.ts';
import type { World } from '../../src/internal.ts';
import { hostOf, note, received, worldOf, type InboxState, type Setup } from '../support/inbox-worlds.ts';

const late: Fault = { kind: 'late-delivery', nodes: [1], ppm: 1_000_000, at: 0, until: 100_000 };

/** Sends the second node a message that is due to arrive at 100 microseconds. */
function withMessage(setup: Setup, fifo = false): World {
  const world = worldOf({ link: { delay: { kind: 'constant', micros: 100 }, fifo }, ...setup });
  world.runUntil(0);
  hostOf(world, 0).send(1, note('late'));
  return world;
}

/** Fires a timer on the second node at each given time. Returns the times at which the node received messages. */
function arrivals(world: World, timersAtMicros: readonly number[]): number[] {
  for (const atMicros of timersAtMicros) {
    world.runUntil(atMicros);
    hostOf(world, 1).after(0, { type: 'Tick' });
  }
  world.runUntil(200_000);
  return received(world, 1).map(({ atMicros }) => atMicros);
}

describe('a late message', () => {
  const epochOfTimers = [undefined, { epoch: ({ fired }: InboxState) => fired.length }];

  it('survives a receiver crash and arrives with the first event after the restart', () => {
    const world = withMessage({ faults: [late, { kind: 'crash', nodes: [1], at: 2_000, until: 3_000 }] });
    expect(arrivals(world, [1_000, 4_000])).toEqual([4_000]);
  });

  it.each([
    [100_000, 3_100],
    [3_050, 3_050],
  ])('can keep its uptime: with a restart at 3000 and a fault until %i, it arrives at %i', (until, expected) => {
    const crash: Fault = { kind: 'crash', nodes: [1], at: 2_000, until: 3_000 };
    const world = withMessage({ faults: [{ ...late, keepsUptime: true, until } as Fault, crash] });
    expect(arrivals(world, [3_010])).toEqual([expected]);
  });

  it("arrives with the first event after the receiver's epoch changes", () => {
    expect(arrivals(withMessage({ faults: [late], nodes: epochOfTimers }), [1_000, 2_000, 3_000])).toEqual([2_000]);
  });

  it('can wait for several changes', () => {
    const world = withMessage({ faults: [{ ...late, changes: 2 }], nodes: epochOfTimers });
    expect(arrivals(world, [1_000, 2_000, 3_000])).toEqual([3_000]);
  });

  it('arrives at the end of the fault if its receiver has not changed', () => {
    expect(arrivals(withMessage({ faults: [late] }), [1_000])).toEqual([100_000]);
  });

  it('does not occur on a FIFO link', () => {
    expect(arrivals(withMessage({ faults: [late] }, true), [])).toEqual([100]);
  });
});
