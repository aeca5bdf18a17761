/**
 * The messages between the simulated process of a real server and its relay. The process numbers the sockets that it
 * accepts from 1, and the relay numbers outbound ones from -1 downward. Bytes have one character each.
 */
import type { Micros } from '@barksim/sim-core';

/** The event of `process` that starts the fault `terminated-sessions`. */
export const TERMINATE_SESSIONS = 'terminate-sessions';

export interface Endpoint {
  /** Of IPv4. */
  readonly address: string;
  readonly port: number;
}

/** In either direction. `port` is that of the server. */
export interface Datagram {
  readonly port: number;
  readonly peer: Endpoint;
  readonly bytes: string;
}

export type RelayInput =
  | ({ readonly type: 'datagram' } & Datagram)
  | { readonly type: 'boot' | 'tick' | 'stop' | 'terminate-sessions' }
  | { readonly type: 'accept'; readonly socket: number; readonly port: number; readonly peer: Endpoint }
  | { readonly type: 'data'; readonly socket: number; readonly bytes: string }
  | { readonly type: 'connected' | 'end' | 'reset' | 'close'; readonly socket: number };

export type RelayAction =
  | ({ readonly type: 'datagram' } & Datagram)
  | { readonly type: 'listen' | 'receive'; readonly port: number }
  | { readonly type: 'connect'; readonly socket: number; readonly peer: Endpoint }
  | { readonly type: 'send'; readonly socket: number; readonly bytes: string }
  | { readonly type: 'close' | 'reset'; readonly socket: number }
  | { readonly type: 'tick'; readonly delayMicros: Micros }
  | { readonly type: 'print'; readonly text: string }
  | { readonly type: 'exit'; readonly code: number };
