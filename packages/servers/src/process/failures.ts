/** How the servers can fail, beyond what happens to their node and network. */

/** For each failure, how often it occurs: 0 for never, 1 for always. The seed of the run decides when. */
export interface ServerFailures {
  /** Share of the connections that the server resets at once. It then refuses connections for one second. */
  readonly refuse?: number;
  /** Share of the replies from which on a connection gets nothing more, although it stays open. */
  readonly stall?: number;
  /** Share of the replies that are up to two seconds late. */
  readonly delay?: number;
  /** Share of the replies of which the server sends only a part. It then closes the connection. */
  readonly truncate?: number;
}

/** Draws whether a failure occurs. */
export function occurs(share = 0): boolean {
  return share > 0 && Math.random() < share;
}
