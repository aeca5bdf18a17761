/** Hooks that let barksim follow a particular server's wire protocol. They only see the client-facing port. */
import type { DataSource, DeviceHost } from '@barksim/services/internal';
import type { Micros } from '@barksim/sim-core';
import type { ServerLink, Tap } from '../supervised/server-link.ts';

export interface Session extends Tap {
  /** Ends the session for a `terminated-sessions` fault. By default, the relay just closes the connection. */
  terminate?(connection: number): void;
}

export interface Protocol extends Partial<DataSource> {
  /** The maximum duration of a simulated `fsync`. Default: 1 ms. */
  readonly maxSyncMicros?: Micros;
  /** The signal that makes the server end its sessions and shut down. Default: SIGTERM. */
  readonly stopSignal?: NodeJS.Signals | undefined;
  /**
   * Whether the client always speaks first. If so, the server only sees a connection once its first bytes arrive, so
   * merely probing the port doesn't create a session.
   */
  readonly waitsForClient?: boolean | undefined;
  /**
   * Makes the server's first boot begin this long before its node starts (up to a minute), so that it is ready when its
   * clients start. The server can't reach other nodes during this time.
   */
  readonly headStartMicros?: Micros | undefined;
  /**
   * How late the server's timers may fire. This speeds up servers that poll, because one simulation event can then fire
   * several timers. The delay never exceeds an eighth of the time since the last input.
   */
  readonly timerSlackMicros?: Micros;
  /** Delays the first boot by this long. */
  readonly startDelayMicros?: Micros;
  /** Whether nodes that boot together see slightly different times, so that time-based random seeds differ. */
  readonly variesBootTime?: boolean;
  /** Whether the server may exit and restart while its peers start, without that counting as a crash. */
  readonly retriesJoin?: boolean;
  /**
   * Whether the server's own storage code is being tested. If so, faults can hit its file operations, and its syncs
   * take time during recovery too.
   */
  readonly isUnderTest?: boolean;
  /** The error sent to a new client when the server is at its connection limit. */
  readonly refusal?: string;
  /**
   * Returns whether the server has finished booting. Until then, the node's main port stays closed.
   * This is only called once the server is listening on its main port, and it may use the `ServerLink`.
   * Default: true.
   */
  isReady?(): boolean;
  /** Whether a client is waiting for a reply. If not, `slow-commits` is reported as having no effect. Default: true. */
  isServing?(): boolean;
  /** Starts tracking a connection from the node named `client`. */
  openSession?(client: string): Session;
  /** Runs after the booted server handles network input or a timer. Returns the monotonic time to call it again. */
  afterInput?(isTick: boolean): Micros | undefined;
  /** Called with each output line. Returns true to keep the line out of the node's log. */
  takesLine?(line: string): boolean;
  /** Called with each line that the server prints or writes to `REPORT_FILE`. Requires `Launch.showsOutput`. */
  onLine?(line: string): void;
  /** Runs a debugger query and returns the result as lines. */
  query?(link: ServerLink, text: string): string[];
}

/** Creates the hooks for one boot. `previous` is from the node's last boot, and `run` identifies the current run. */
export type CreateProtocol = (
  link: ServerLink,
  host: DeviceHost,
  previous: Protocol | undefined,
  run: object,
) => Protocol;
