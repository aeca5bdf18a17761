/** Options of a key-value client. */
import type { Micros } from '@barksim/authoring';

export interface KeyValueClientOptions {
  /** The servers are nodes 0 to `serverCount - 1`. */
  readonly serverCount: number;
  /** Index among the clients, from 0 to 9. Part of each written value. */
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
  /** Probability that a `get` is sent as a read without a log entry (dissertation 6.4). */
  readonly directReadPpm: number;
  /** Probability that such a read first goes to a random server. */
  readonly anyServerPpm: number;
  /** Probability that the client requests a leadership transfer before an operation. */
  readonly transferPpm: number;
  /** Number of attempts after which the client gives up an operation. 0: never. */
  readonly giveUpAfterTries: number;
  /** Whether the client must open sessions. Must match the `sessionLimit` of the servers (dissertation 6.3). */
  readonly opensSessions: boolean;
  /**
   * Whether the client immediately tries the next server if a server knows no leader. This helps if most servers were
   * removed (dissertation 6.2).
   */
  readonly asksOn: boolean;
}

/** Options of a client that uses no optional feature. */
export const PLAIN_CLIENT = {
  directReadPpm: 0,
  anyServerPpm: 0,
  transferPpm: 0,
  giveUpAfterTries: 0,
  opensSessions: false,
  asksOn: false,
} as const;
