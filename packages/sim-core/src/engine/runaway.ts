/**
 * Ends runs that would never finish: nodes that exchange messages without any delay, or that fill the event queue. A
 * bug in a program can cause both, and would otherwise block a campaign.
 */
import type { World } from './world.ts';

/** The property that a runaway run violates. */
export const NO_RUNAWAY = 'run/no-runaway';

/** `checkRunaway` runs once every 65,536 events, when `eventCount & RUNAWAY_MASK` is 0. */
export const RUNAWAY_MASK = 0xffff;

/** The event queue limit, far above what scenarios with dozens of nodes need. */
const MAX_QUEUE_SIZE = 1_000_000;

type CheckedRun = Pick<World, 'queue' | 'eventCount' | 'nowMicros' | 'lastRunawayCheckMicros' | 'results'>;

/** Reports a violation if the queue is too long, or if no virtual time has passed since the last check. */
export function checkRunaway(world: CheckedRun): void {
  const { nowMicros, queue } = world;
  if (queue.size > MAX_QUEUE_SIZE) {
    const seen = `${queue.size} entries in the event queue after ${world.eventCount} events`;
    world.results.findings.violation(NO_RUNAWAY, `at most ${MAX_QUEUE_SIZE} entries in the event queue`, seen, []);
  } else if (nowMicros === world.lastRunawayCheckMicros) {
    const seen = `at least ${RUNAWAY_MASK + 1} events at ${nowMicros} us`;
    world.results.findings.violation(NO_RUNAWAY, 'virtual time advances', seen, queue.node >= 0 ? [queue.node] : []);
  }
  world.lastRunawayCheckMicros = nowMicros;
}
