/** The activity of the nodes in a run without faults. Drawn faults target it. */
import type { Call, Micros, Profile } from '@barksim/sim-core';

export interface ActivityProfile extends Profile {
  /** Estimates the cost of a run: the number of events of a process that would take as long. */
  readonly work: number;
  /** One duration for each place in the code that sets a timeout, or any timer if there are no timeouts. Not empty. */
  readonly timeouts: readonly Micros[];
  /** The same for all timers. A protocol may notice a failure by a periodic one. */
  readonly timers: readonly Micros[];
  /** In the order of their first occurrence. */
  readonly calls: readonly ProfiledCall[];
  /** The groups of real servers, of processes that change files, and of state machines that touch their disks. */
  readonly diskUsers: readonly string[];
  readonly readsWallClock: boolean;
  /** Whether any node has sent a message to another one. */
  readonly usesNetwork: boolean;
  /** Whether a node sends a UDP datagram to another node. */
  readonly sendsDatagrams: boolean;
  readonly opensConnections: boolean;
  /** The groups at both ends of each connection or datagram between two nodes. */
  readonly contacts: readonly (readonly [from: string, to: string])[];
  /** See `Plan.busyRoutes`. */
  readonly busyRoutes: readonly string[];
}

/** The calls of one kind that the nodes of one group make. */
export interface ProfiledCall extends Omit<Call, 'isRead' | 'callee'> {
  /** Whether the first one is known to change nothing. */
  readonly onlyReads: boolean;
  readonly group: string;
  /** The group that gets the first one. Only calls on connections have it. */
  readonly calleeGroup?: string;
  /** When they were made. */
  readonly times: readonly Micros[];
  /** The timeouts that the callers set for them. May be empty. */
  readonly timeouts: readonly Micros[];
}
