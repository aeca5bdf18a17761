/** Describes the nodes' activity in a fault-free run. Random faults use this to choose their targets. */
import type { Call, Micros, Profile } from '@barksim/sim-core';

export interface ActivityProfile extends Profile {
  /** The estimated cost of a run, expressed as an equivalent number of process events. */
  readonly work: number;
  /** The programs' timeout durations, one per call site. Falls back to all timers if there are none. Never empty. */
  readonly timeouts: readonly Micros[];
  /** Like `timeouts`, but for all timers, because a protocol might detect failures with a periodic timer. */
  readonly timers: readonly Micros[];
  /** The calls that the nodes made, in order of first occurrence. */
  readonly calls: readonly ProfiledCall[];
  /** When the first boot ends. Like the calls' `times`, this is relative to the setup's end. Default: 0. */
  readonly bootEndMicros?: Micros;
  /** The groups that use their disks: real servers, processes that modify files, and state machines that do I/O. */
  readonly diskUsers: readonly string[];
  /** Whether any node sent a message to another. */
  readonly usesNetwork: boolean;
  /** Whether any node sent a UDP datagram or a state machine's message to another. */
  readonly sendsDatagrams: boolean;
  readonly opensConnections: boolean;
  /** The groups at both ends of each connection or datagram between two nodes. */
  readonly contacts: readonly (readonly [from: string, to: string])[];
  /** The senders and message types that loop nonstop even without faults, such as `follower fetch`. */
  readonly busyRoutes: readonly string[];
}

/** All calls of one kind made by one group. */
export interface ProfiledCall extends Omit<Call, 'isRead' | 'callee'> {
  /** Whether these calls are known to be read-only, judging by the first one. */
  readonly onlyReads: boolean;
  readonly group: string;
  /** The group that received the first call. Only set for calls over a connection. */
  readonly calleeGroup?: string;
  /** When each call was made. */
  readonly times: readonly Micros[];
  /** The timeouts that the callers set for these calls. May be empty. */
  readonly timeouts: readonly Micros[];
}
