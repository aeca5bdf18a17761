/** Failures in the servers themselves, as opposed to node and network faults. */

/** The probability of each failure, from 0 (never) to 1 (always). The run's seed decides when they occur. */
export interface ServerFailures {
  /** The fraction of connections that the server resets immediately. It then refuses connections for one second. */
  readonly refuse?: number;
  /** The fraction of replies that stall. The connection stays open, but the server sends nothing more on it. */
  readonly stall?: number;
  /** The fraction of replies that are delayed by up to two seconds. */
  readonly delay?: number;
  /** The fraction of replies that are cut short. The server then closes the connection. */
  readonly truncate?: number;
}

/** Randomly decides whether a failure occurs. */
export function occurs(share = 0): boolean {
  return share > 0 && Math.random() < share;
}
