/** The part of a relay that differs between the servers. It sees only the connections to the main port. */
import type { DataSource, DeviceHost } from '@barksim/services/internal';
import type { Micros } from '@barksim/sim-core';
import type { ServerLink } from '../supervised/server-link.ts';

/** Sees the bytes of one connection. */
export interface Session {
  onData?(bytes: string): void;
  onClose?(): void;
  onInput?(bytes: string): void;
  /** Changes the bytes of the client, after `onInput` has seen them. */
  adaptInput?(bytes: string): string;
  /** Changes the bytes of the server, after `onData` has seen them. */
  adaptOutput?(bytes: string): string;
}

export interface Protocol extends Partial<DataSource> {
  /** A sync takes up to this long. Default: 1 ms. */
  readonly maxSyncMicros?: Micros;
  /** Makes the server end its sessions and shut down. Default: SIGTERM. */
  readonly stopSignal?: NodeJS.Signals | undefined;
  /**
   * Whether the server sends nothing before the client does. It then gets a connection only with its first bytes, so the
   * probes of `waitFor` cost no session.
   */
  readonly waitsForClient?: boolean | undefined;
  /**
   * The first boot of a run starts this much earlier, at most by a minute, so that the server is ready when its clients
   * start. It reaches no other node meanwhile.
   */
  readonly headStartMicros?: Micros | undefined;
  /**
   * For a server that polls. Its timers may fire late by an eighth of the time since its last input, and at most by this much.
   * Several of them then share one event.
   */
  readonly timerSlackMicros?: Micros;
  /** The first boot of a run starts this much later. */
  readonly startDelayMicros?: Micros;
  /** See `ServerLink.boot`. */
  readonly variesBootTime?: boolean;
  /** Whether the server may exit and restart while its peers start, without that counting as a crash. */
  readonly retriesJoin?: boolean;
  /** The error that a new connection gets from a server without a free slot. */
  readonly refusal?: string;
  /**
   * Whether the boot has ended. Until then, the main port of the node stays closed, and syncs take no time. It is
   * called once the server listens on its main port, and may use the link. Default: true.
   */
  isReady?(): boolean;
  /** Whether a client waits for a reply. Otherwise, a slow sync is no slow commit. Default: true. */
  isServing?(): boolean;
  /** Follows a connection of the node `client`. */
  openSession?(client: string): Session;
  /** Default: closes the connection. */
  terminateSession?(connection: number, session?: Session): void;
  /** Runs after each input to a ready server, and may use the link. Returns the monotonic time of its next call. */
  afterInput?(isTick: boolean): Micros | undefined;
  /** Gets each line of the output. Returns true to keep it out of the node's log. */
  takesLine?(line: string): boolean;
  /** Gets each line of the output and of the reports. See `Launch.showsOutput`. */
  onLine?(line: string): void;
  /** Returns the lines of the result. */
  query?(link: ServerLink, text: string): string[];
}

/** `previous` is the protocol of the node's last life in this run. `run` is the same object for all nodes. */
export type CreateProtocol<P extends Protocol = Protocol> = (
  link: ServerLink,
  host: DeviceHost,
  previous: Protocol | undefined,
  run: object,
) => P;
