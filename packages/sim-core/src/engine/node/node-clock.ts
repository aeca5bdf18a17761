/**
 * Changes the rate of a node's clocks. Moves its pending timers too, because their delays are measured on the monotonic
 * clock.
 */
import type { Micros } from '../../values/time.ts';
import { TIMER } from '../../events/event-kind.ts';
import type { World } from '../world.ts';
import type { SimNode } from './sim-node.ts';

type WorldContext = Pick<World, 'queue' | 'streams' | 'nowMicros'>;

/** Call this after faults have adjusted a node's clocks. It puts the changes into effect and reschedules timers. */
export function settleClock(node: SimNode, world: WorldContext): void {
  const { clock, timers } = node;
  const now = world.nowMicros;
  if (!clock.changesTimers) {
    clock.settle(now);
    return;
  }
  const readings = timers.slots.map(({ deadline }) => clock.readingAt(deadline, now));
  clock.settle(now);
  for (const [slot, reading] of readings.entries()) {
    // Leave timers that are already due. They are only waiting for their turn or for a pause to end.
    const { token, deadline } = timers.slots[slot]!;
    if (token === 0 || deadline <= now) continue;
    moveTimer(node, slot, clock.deadlineFor(reading, now), world);
  }
}

/** Requeues a timer. A separate random stream orders it among simultaneous events, so the others keep their order. */
function moveTimer({ id, name, timers }: SimNode, slot: number, deadline: Micros, world: WorldContext): void {
  const pending = timers.slots[slot]!;
  pending.deadline = deadline;
  pending.queuedFor = deadline;
  const tie = world.streams.stream(`rearm/${name}`).next() >>> 12;
  world.queue.push(deadline, tie, TIMER, id, slot, pending.code, timers.newTicket(slot), undefined);
}
