/** Lets a tool show progress during a run, or stop it. Runs are synchronous, so timers cannot do that. */
import type { ConfiguredBy } from '../properties/rules.ts';
import type { Micros } from '../values/time.ts';
import { withoutGuards } from '../guards/guards.ts';
import { checkRunaway, RUNAWAY_MASK } from './runaway.ts';
import type { World } from './world.ts';

/** The largest `beatMask`, which makes `beat` run at least once every 1,024 events. */
const HEARTBEAT_MASK = 0x3ff;

/** The current run's progress. */
export interface Heartbeat {
  readonly events: number;
  readonly atMicros: Micros;
  /** The property that missed its deadline and is still being waited for, if any. */
  readonly awaited: string | undefined;
  readonly configuredBy: ConfiguredBy;
  /** Describes the link with the most recent messages, if there is one. */
  describeBusiestLink(): string | undefined;
}

let listener: ((heartbeat: Heartbeat) => void) | undefined;

/**
 * Calls `listen` a few times per second, between the events of any run in this thread. It replaces the previous
 * listener until you call the returned function.
 */
export function listenToHeartbeat(listen: (heartbeat: Heartbeat) => void): () => void {
  const outer = listener;
  listener = listen;
  return () => void (listener = outer);
}

/**
 * A callback that can stop a run by throwing. It is called between events, but still inside the simulation, so attempts
 * to read the real clock or do I/O may throw. Return true to be called less often, or false to be called again after
 * the next event.
 */
export type RunLimit = (position: () => Heartbeat) => boolean;

let limit: RunLimit | undefined;

/** Sets or removes the callback that enforces a time limit on all runs in this thread. */
export function limitRuns(next: RunLimit | undefined): void {
  limit = next;
}

/** Does periodic work that is too expensive to do after every event. */
export function beat(world: World): void {
  const { eventCount: events, nowMicros: atMicros, realms, overtime, exchanges } = world;
  const position = (): Heartbeat => ({
    events,
    atMicros,
    awaited: overtime.awaited,
    configuredBy: world.configuredBy,
    describeBusiestLink: () => exchanges.describeBusiestLink(),
  });
  const isRare = (events & RUNAWAY_MASK) === 0;
  if (isRare) checkRunaway(world);
  if (limit === undefined) world.beatMask = HEARTBEAT_MASK;
  else world.beatMask = limit(position) ? (4 * world.beatMask + 3) & HEARTBEAT_MASK : 0;
  // Events in processes are many times slower, so report progress after fewer of them.
  const isProgressDue = isRare || (realms.length > 0 && (events & HEARTBEAT_MASK) === 0);
  if (listener !== undefined && isProgressDue) withoutGuards(() => listener!(position()));
}
