import { expect, it } from 'vitest';
import type { AnyProgram } from '../../src/index.ts';
import { WorldSource } from '../../src/internal.ts';
import { CheckpointStore } from '../../src/timeline/checkpoint-store.ts';
import { ringProgram, ringScenario } from '../support/ring.ts';

/** Runs 6,000 events. Returns the events that have a checkpoint. `stateBytes` is the size of each node's state. */
function checkpointsOf(store: CheckpointStore, stateBytes: number): number[] {
  const program: AnyProgram = {
    ...ringProgram,
    start: (host, options) => ({ ...ringProgram.start(host as never, options), data: 'x'.repeat(stateBytes) }),
  };
  const nodes = Array.from({ length: 5 }, (_, i) => ({ name: `n${i + 1}`, program, options: { size: 5, tokens: 16 } }));
  const world = new WorldSource(ringScenario({ spec: { nodes } }), '1', {}).create();
  world.bootAll();
  store.update(world);
  while (world.eventCount < 6_000 && world.step(Infinity)) store.update(world);
  const events: number[] = [];
  store.findLast(({ eventCount }) => {
    events.unshift(eventCount);
    return false;
  });
  return events;
}

it('a run has a checkpoint at its start and then at each interval', () => {
  expect(checkpointsOf(new CheckpointStore(2_000), 0)).toEqual([0, 2_000, 4_000, 6_000]);
});

it('checkpoints are further apart if the state is large', () => {
  const events = checkpointsOf(new CheckpointStore(1_000), 40_000);
  expect(events).toHaveLength(2);
  expect(events[1]).toBeGreaterThan(4_000);
});

it('every other checkpoint is dropped when the memory limit is exceeded', () => {
  expect(checkpointsOf(new CheckpointStore(1_000, 100_000), 4_000)).toEqual([0, 2_000, 5_000]);
});
