/** The events that recorded processes send to `barksim record` by appending JSON lines to a shared file. */

/** The environment variable that holds the path of the events file. */
export const EVENTS_VARIABLE = 'BARKSIM_RECORD';
/** The environment variable that holds the scenario's `NODE_ENV`. */
export const NODE_ENV_VARIABLE = 'BARKSIM_RECORD_NODE_ENV';
/** The environment variable that holds the path of the temporary copy of the project in which the command runs. */
export const COPY_VARIABLE = 'BARKSIM_RECORD_COPY';

export interface Header {
  readonly name: string;
  readonly value: string;
}

export interface RequestStart {
  readonly kind: 'request';
  readonly id: string;
  readonly pid: number;
  /** Identifies the server's request listener. Ports can't, because supertest starts a new server for each request. */
  readonly handler: string;
  /** The server's port. Like `clientPort`, it is undefined if the request didn't arrive over TCP. */
  readonly port: number | undefined;
  readonly clientPort: number | undefined;
  readonly method: string;
  readonly url: string;
  readonly headers: readonly Header[];
}

export type RecorderEvent =
  | RequestStart
  | { readonly kind: 'request-body' | 'response-body'; readonly id: string; readonly base64: string }
  | { readonly kind: 'response'; readonly id: string; readonly status: number; readonly headers: readonly Header[] }
  | { readonly kind: 'changed-files'; readonly id: string; readonly files: readonly string[] }
  /** A process opened a connection. `caller` is the request handler that opened it, if any. */
  | {
      readonly kind: 'connect';
      readonly pid: number;
      readonly port: number;
      readonly clientPort: number;
      readonly caller: string | undefined;
    };

/**
 * Adds a timestamp in fractional milliseconds. It is stored as monotonic time and converted to wall-clock time when
 * read.
 */
export type Timed<Event> = Event & { readonly atMillis: number };
