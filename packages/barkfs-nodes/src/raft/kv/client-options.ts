/** Options for a key-value client. */
import type { Micros } from '@barksim/authoring';

export interface KeyValueClientOptions {
  /** The servers are nodes 0 to `serverCount - 1`. */
  readonly serverCount: number;
  /** This client's index, from 0 to 9. It is encoded in every value that the client writes. */
  readonly slot: number;
  /** Keys are 0 to `keyCount - 1`. */
  readonly keyCount: number;
  /** Range of the random delay between a reply and the next operation. */
  readonly thinkMinMicros: Micros;
  readonly thinkMaxMicros: Micros;
  /** Range of the random delay before a retry. */
  readonly retryMinMicros: Micros;
  readonly retryMaxMicros: Micros;
  /** Probabilities of `put` and `cas` in parts per million. The other operations are `get`. */
  readonly putPpm: number;
  readonly casPpm: number;
  /** Probability that a `get` is sent as a direct read, which bypasses the log (dissertation 6.4). */
  readonly directReadPpm: number;
  /** Probability that a read that bypasses the log is first sent to a random server. */
  readonly anyServerPpm: number;
  /** Probability that the client requests a leadership transfer before an operation. */
  readonly transferPpm: number;
  /** When the client stops requesting transfers, on its monotonic clock. By default, it never stops. */
  readonly transfersUntilMicros?: Micros;
  /** Number of attempts before the client gives up on an operation, or 0 to retry forever. */
  readonly giveUpAfterTries: number;
  /** Whether the client opens sessions explicitly. Needed if servers have a `sessionLimit` (Raft dissertation 6.3). */
  readonly opensSessions: boolean;
  /**
   * Whether the client immediately tries the next server when one doesn't know who the leader is. This helps when most
   * servers have been removed from the cluster (dissertation 6.2).
   */
  readonly asksOn: boolean;
}

/** Client options with all optional features turned off. */
export const PLAIN_CLIENT = {
  directReadPpm: 0,
  anyServerPpm: 0,
  transferPpm: 0,
  giveUpAfterTries: 0,
  opensSessions: false,
  asksOn: false,
} as const;
