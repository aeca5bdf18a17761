/** Lets a tool show progress during a run, or stop it. Runs are synchronous, so timers cannot do that. */
import type { Micros } from '../values/time.ts';
import { withoutGuards } from '../guards/guards.ts';
import { checkRunaway, RUNAWAY_MASK } from './runaway.ts';
import type { World } from './world.ts';

/** `beat` runs at least when these bits of the event count are 0. */
const HEARTBEAT_MASK = 0x3ff;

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

/**
 * Runs between events, with the guards of the run, and stops the run by throwing. Returns true if it may be called less
 * often. Otherwise it is called again after the next event.
 */
export type RunLimit = (position: () => Heartbeat) => boolean;

let limit: RunLimit | undefined;

/** Sets the limit of all runs in this thread, or removes it. */
export function limitRuns(next: RunLimit | undefined): void {
  limit = next;
}

/** Does the work that is too slow for every event. */
export function beat(world: World): void {
  const { eventCount: events, nowMicros: atMicros, realms, overtime } = world;
  const position = (): Heartbeat => ({ events, atMicros, awaited: overtime.awaited });
  const isRare = (events & RUNAWAY_MASK) === 0;
  if (isRare) checkRunaway(world);
  if (limit === undefined) world.beatMask = HEARTBEAT_MASK;
  else world.beatMask = limit(position) ? (4 * world.beatMask + 3) & HEARTBEAT_MASK : 0;
  // Events without a realm are many times faster.
  if (listener !== undefined && (isRare || (realms.length > 0 && (events & HEARTBEAT_MASK) === 0)))
    withoutGuards(() => listener!(position()));
}
