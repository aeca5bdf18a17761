/**
 * Changes the rate of a node's clocks. Moves its pending timers too, because their delays are measured on the monotonic
 * clock.
 */
import type { SeededStreams } from '../../random/seeded-streams.ts';
import type { Micros } from '../../values/time.ts';
import { TIMER } from '../../events/event-kind.ts';
import type { EventQueue } from '../../events/event-queue.ts';
import type { SimNode } from './sim-node.ts';

interface Surroundings {
  readonly queue: EventQueue;
  readonly streams: SeededStreams;
  readonly nowMicros: Micros;
}

/** Applies the changes that faults have made to the clocks of a node. */
export function settleClock(node: SimNode, world: Surroundings): void {
  const { clock, timers } = node;
  const now = world.nowMicros;
  if (!clock.changesTimers) {
    clock.settle(now);
    return;
  }
  const readings = timers.slots.map(({ deadline }) => clock.readingAt(deadline, now));
  clock.settle(now);
  for (const [slot, reading] of readings.entries()) {
    // A timer that is already due waits for its turn or for the end of a pause.
    const { token, deadline } = timers.slots[slot]!;
    if (token === 0 || deadline <= now) continue;
    moveTimer(node, slot, clock.deadlineFor(reading, now), world);
  }
}

/** Queues the timer again. The tie has its own random stream, so that other ties do not change. */
function moveTimer({ id, name, timers }: SimNode, slot: number, deadline: Micros, world: Surroundings): void {
  const pending = timers.slots[slot]!;
  pending.deadline = deadline;
  pending.queuedFor = deadline;
  const tie = world.streams.stream(`rearm/${name}`).next() >>> 12;
  world.queue.push(deadline, tie, TIMER, id, slot, pending.code, timers.newTicket(slot), undefined);
}
