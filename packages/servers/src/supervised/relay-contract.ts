/**
 * Messages between the simulated process that owns a real server's simulated sockets, and the relay (`relay.ts`) that
 * passes their bytes to the server. The process numbers accepted sockets up from 1, and the relay numbers outbound
 * sockets down from -1. Bytes are stored as Latin-1 strings.
 */
import type { TcpTimeouts } from '@barksim/processes';
import type { Micros } from '@barksim/sim-core';

/** The event emitted on the simulated `process` object when a `terminated-sessions` fault starts. */
export const TERMINATE_SESSIONS = 'terminate-sessions';

export interface Endpoint {
  /** An IPv4 address. */
  readonly address: string;
  readonly port: number;
}

/** An incoming or outgoing datagram. `port` is always the server's port. */
export interface Datagram {
  readonly port: number;
  readonly peer: Endpoint;
  readonly bytes: string;
}

export type RelayInput =
  | ({ readonly type: 'datagram' } & Datagram)
  | { readonly type: 'boot' | 'tick' | 'stop' | 'terminate-sessions' | 'flushed' }
  | { readonly type: 'accept'; readonly socket: number; readonly port: number; readonly peer: Endpoint }
  | { readonly type: 'data'; readonly socket: number; readonly bytes: string }
  /** The connection has failed with an error such as `ETIMEDOUT`. */
  | { readonly type: 'reset'; readonly socket: number; readonly code: string }
  | { readonly type: 'connected' | 'acknowledged' | 'end' | 'close'; readonly socket: number };

export type RelayAction =
  | ({ readonly type: 'datagram' } & Datagram)
  | { readonly type: 'listen' | 'receive'; readonly port: number }
  | { readonly type: 'connect'; readonly socket: number; readonly peer: Endpoint }
  | { readonly type: 'send'; readonly socket: number; readonly bytes: string }
  | { readonly type: 'close' | 'abort' | 'reset'; readonly socket: number }
  | { readonly type: 'set-timeouts'; readonly socket: number; readonly timeouts: TcpTimeouts }
  /** Asks for the input `acknowledged`, once the peer has everything that was sent on the socket. */
  | { readonly type: 'await-ack'; readonly socket: number }
  | { readonly type: 'tick'; readonly delayMicros: Micros }
  /** Asks for the input `flushed`, which confirms that all earlier actions have been carried out. */
  | { readonly type: 'flush' }
  | { readonly type: 'print'; readonly text: string }
  | { readonly type: 'exit'; readonly code: number };
