/** Types for the possible problems that built-in rules find at the end of a run. */
import type { TcpConnection } from '@barksim/processes';
import { SECOND, type Micros, type Suspicion, type TraceFact } from '@barksim/sim-core';
import type { WatchedProcess } from '../watch/watched-process.ts';

/** How long a problem must last to get a warning. Longer than the common 60 s timeouts and Fastify's 72 s. */
export const WARNING_MICROS: Micros = 80 * SECOND;

/** A problem that is only reported if it persists, since one of the program's timeouts might still resolve it. */
export interface ProcessSuspicion {
  /** The part of the finding's title after the group name. It must not contain ids, times or line numbers. */
  readonly subject: string;
  /** The part of the message after the node name: what the node is doing, where, and how to fix it. */
  readonly seen: string;
  readonly about?: readonly TraceFact[];
  /** The finding that probably caused this one, such as a stuck call. Leave the group name out of its `subject`. */
  readonly cause?: Suspicion['cause'];
  /** When the problem began, on the node's clock. */
  readonly sinceMicros: Micros;
  /** Set if a correct program might also behave this way. */
  readonly isWarning?: boolean;
  /** Gives the program as long to resolve a warning as a violation, so that a slow timeout or keepalive counts. */
  readonly awaitsTimers?: boolean;
  /** Set while evidence is still being collected. The suspicion then keeps the run going, but isn't reported. */
  readonly isUndecided?: boolean;
}

/** Information about the rest of the run that a rule needs when it checks one process. */
export interface Surroundings {
  /** When the faults ended, on the node's clock. */
  readonly faultsEndMicros: Micros;
  /** The routes that the group must serve again after the faults. */
  readonly usualRoutes: readonly string[];
  /** Whether the test is still repeating requests to see if open resources pile up (a leak) or get reused (a pool). */
  readonly isProbing: boolean;
  /** Whether the other end no longer knows about the connection. */
  isLost(connection: TcpConnection): boolean;
}

export type FindSuspicions = (watched: WatchedProcess, surroundings: Surroundings) => ProcessSuspicion[];
