/** The findings of the built-in rules at the end of a run. */
import type { TcpConnection } from '@barksim/processes';
import { SECOND, type Micros, type Suspicion, type TraceFact } from '@barksim/sim-core';
import type { WatchedProcess } from '../watch/watched-process.ts';

/** A warning waits this long. It exceeds the usual timeouts of 60 s, and Fastify's 72 s. */
export const WARNING_MICROS: Micros = 80 * SECOND;

/** Something that is wrong if it lasts. A timeout of the program may still end it. */
export interface ProcessSuspicion {
  /** Follows the name of the group in the title. It has no ids, times or line numbers. */
  readonly subject: string;
  /** Follows the name of the node: what it does, where, and what to do about it. */
  readonly seen: string;
  readonly about?: readonly TraceFact[];
  /** See `Suspicion.cause`. Its subject follows the name of the group. */
  readonly cause?: Suspicion['cause'];
  /** On the clock of the node. */
  readonly sinceMicros: Micros;
  /** Whether a correct program may do this too. */
  readonly isWarning?: boolean;
  /** Set while its evidence is being collected. It keeps the run going, and is never reported. */
  readonly isUndecided?: boolean;
}

/** Facts about the run outside of the process. */
export interface Surroundings {
  /** On the clock of the node. */
  readonly faultsEndMicros: Micros;
  /** The routes of the group that must work again after the faults. */
  readonly usualRoutes: readonly string[];
  /** Whether the test still sends requests that tell a leak from a pool. */
  readonly isProbing: boolean;
  /** Whether the other end has the connection no more. */
  isLost(connection: TcpConnection): boolean;
}

export type FindSuspicions = (watched: WatchedProcess, surroundings: Surroundings) => ProcessSuspicion[];
