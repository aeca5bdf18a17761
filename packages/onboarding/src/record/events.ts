/** The events that each recorded process sends to `barksim record`, as lines of JSON in one shared file. */

/** The environment variable with the path of that file. */
export const EVENTS_VARIABLE = 'BARKSIM_RECORD';
/** The environment variable with the scenario's value for `NODE_ENV`. */
export const NODE_ENV_VARIABLE = 'BARKSIM_RECORD_NODE_ENV';
/** The environment variable with the path of the project's copy. */
export const COPY_VARIABLE = 'BARKSIM_RECORD_COPY';

export interface Header {
  readonly name: string;
  readonly value: string;
}

export interface RequestStart {
  readonly kind: 'request';
  readonly id: string;
  readonly pid: number;
  /** Identifies the handler. supertest starts a new server with the same handler for each request. */
  readonly handler: string;
  /** Both ports are undefined without TCP. */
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
  /** A process opens a connection. `caller` is the handler for which it does so, if any. */
  | {
      readonly kind: 'connect';
      readonly pid: number;
      readonly port: number;
      readonly clientPort: number;
      readonly caller: string | undefined;
    };

/** `atMillis` is wall-clock time, with fractions. In the file, it is monotonic time, on which all processes agree. */
export type Timed<Event> = Event & { readonly atMillis: number };
