/** The messages between the simulated process of a real server and its relay. */
import type { Micros } from '@barksim/sim-core';

/** The event of `process` that starts the fault `terminated-sessions`. */
export const TERMINATE_SESSIONS = 'terminate-sessions';

/** Clients are numbered by the process. Bytes have one character each. */
export type RelayInput =
  | { readonly type: 'boot' | 'tick' | 'stop' | 'terminate-sessions' }
  | { readonly type: 'data'; readonly client: number; readonly address: string; readonly bytes: string }
  | { readonly type: 'close'; readonly client: number };

export interface RelayOutput {
  /** Bytes for a client, or null for the end of its connection. */
  readonly sends: readonly (readonly [client: number, bytes: string | null])[];
  /** The time until the next `tick`. */
  readonly delayMicros: Micros | null;
  readonly hasExited: boolean;
}
