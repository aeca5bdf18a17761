/** Lets a tool show progress during a run. Runs are synchronous, so timers cannot do that. */
import type { Micros } from '../time.ts';
import { withoutGuards } from '../guards/guards.ts';
import { checkRunaway, RUNAWAY_MASK } from './runaway.ts';
import type { World } from './world.ts';

/** `beat` runs when these bits of the event count are 0. */
export const HEARTBEAT_MASK = 0x3ff;

/** The position of the run that is being executed. */
export interface Heartbeat {
  readonly events: number;
  readonly atMicros: Micros;
  /** The property for which the run is in overtime, if any. */
  readonly awaited: string | undefined;
}

let listener: ((heartbeat: Heartbeat) => void) | undefined;

/**
 * Calls `listen` between events of all runs in this thread, a few times per second, instead of the listener so far.
 * Returns a function that restores that one.
 */
export function listenToHeartbeat(listen: (heartbeat: Heartbeat) => void): () => void {
  const outer = listener;
  listener = listen;
  return () => void (listener = outer);
}

/** Does the work that is too slow for every event. */
export function beat(world: World): void {
  const { eventCount: events, nowMicros: atMicros, realms, overtime } = world;
  const isRare = (events & RUNAWAY_MASK) === 0;
  if (isRare) checkRunaway(world);
  // Events without a realm are many times faster.
  if (listener !== undefined && (isRare || realms.length > 0))
    withoutGuards(() => listener!({ events, atMicros, awaited: overtime.awaited }));
}
