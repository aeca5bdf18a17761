/** The findings of the built-in rules at the end of a run. */
import { SECOND, type Micros } from '@barksim/sim-core';
import type { Guest } from '../guest/guest.ts';
import type { TcpConnection } from '../tcp/tcp-connection.ts';

/** How long a process gets to put things right. It exceeds the usual timeouts of 60 s, and Fastify's 72 s. */
export const PATIENCE: Micros = 80 * SECOND;

/** Something that is wrong if it lasts. A timeout of the program may still end it. */
export interface Suspicion {
  /** Follows the name of the node: what it does, where, and what to do about it. */
  readonly seen: string;
  /** On the clock of the node. */
  readonly sinceMicros: Micros;
}

/** Facts about the run outside of the process. */
export interface Surroundings {
  /** On the clock of the node. */
  readonly faultsEndMicros: Micros;
  /** The processes of its group. */
  readonly group: readonly Guest[];
  /** The most calls of the group within `CALL_RATE_WINDOW` of a run without faults, if that is known. */
  readonly usualCalls: number | undefined;
  /** The routes of the group that must work again after the faults. */
  readonly usualRoutes: readonly string[];
  /** Whether the other end has lost the connection, and this end has sent nothing that would show it. */
  isHalfOpen(connection: TcpConnection): boolean;
}

export type FindSuspicions = (guest: Guest, surroundings: Surroundings) => Suspicion[];

/** Whether the process has set a timeout around these times that exceeds the patience of the rules. */
export function hasLongTimeout({ timers }: Guest, fromMicros: Micros, untilMicros = fromMicros): boolean {
  return timers.list().some(({ isInterval, delayMicros, setAtMicros = 0 }) => {
    const isNear = setAtMicros > fromMicros - SECOND && setAtMicros < untilMicros + SECOND;
    return !isInterval && isNear && delayMicros >= PATIENCE;
  });
}

/** Whether the process has an interval that may be a heartbeat, and would need too long for two turns. */
export function hasSlowHeartbeat({ timers }: Guest): boolean {
  return timers.list().some(({ resource, delayMicros }) => resource !== undefined && 2 * delayMicros > PATIENCE);
}

/** Returns ` (src/server.ts:12)`, or nothing if no line of the program is known. */
export function at(place: string | undefined): string {
  return place === undefined ? '' : ` (${place})`;
}
