/** Options for running a node on a real machine. */
import type { Micros, NodeProgram, NodeId, HistoryWriter, Typed } from '@barksim/sim-core';
import type { Cluster } from './cluster-file.ts';
import type { Logger } from './logger.ts';
import type { Credentials } from './network/transport.ts';

export interface NodeOptions<State = any, Options = any> {
  readonly cluster: Cluster;
  /** Name of this node in the cluster. */
  readonly name: string;
  readonly program: NodeProgram<State, any, any, Options>;
  /** The options to pass to the program's `format` and `start` methods. */
  readonly options: Options;
  /** The directory where the node stores its data. */
  readonly directory: string;
  /** Settings that the stored data depends on, such as a block size. They must match those used to format the disk. */
  readonly layout?: Readonly<Record<string, string | number>>;
  /** Returns a reason to reject an incoming message, or undefined to accept it. Treat its fields as untrusted. */
  readonly refusalOf?: (message: Typed, from: NodeId) => string | undefined;
  /** Warning texts, keyed by name. A warning is logged when the program calls `probe.sometimes` with its name. */
  readonly warnings?: Readonly<Record<string, string>>;
  /** Like `warnings`, but for informational events. */
  readonly notices?: Readonly<Record<string, string>>;
  /** The node's TLS credentials. If omitted, all nodes must use loopback addresses. */
  readonly credentials?: Credentials | undefined;
  /** The `host:port` to listen on if it differs from the node's cluster address, for example behind NAT. */
  readonly listen?: string | undefined;
  /** Records a client program's operations and their results. */
  readonly history?: HistoryWriter;
  /** Answers `RealNode.statusOf` requests with plain data. `events` holds this node's events since boot, by name. */
  readonly status?: (state: State, monotonicMicros: Micros, events: ReadonlyMap<string, NodeEvent>) => unknown;
  /** Records the node's inputs for `barksim replay`. Must be enabled on every node from its first boot. */
  readonly capture?: CaptureOptions | undefined;
  /** The logger. By default, JSON lines are written to standard error. */
  readonly log?: Logger;
  /** Size limits. `maxMessageBytes` defaults to 64 MiB, and the others to 128 MiB. */
  readonly limits?: Partial<NodeLimits>;
}

/** A notable event on a node: its boot, or one of its `warnings` or `notices`. */
export interface NodeEvent {
  readonly level: 'warn' | 'info';
  readonly text: string;
  readonly count: number;
  /** Wall-clock time of the most recent occurrence. */
  readonly atMillis: number;
}

export interface CaptureOptions {
  /** The directory for capture files. Each node writes one file per boot. */
  readonly directory: string;
  /** Name of a scenario that builds the same nodes from `settings`. Its properties are checked during replay. */
  readonly scenario: string;
  /** The scenario's settings. Default: the settings that the scenario generates for seed 0. */
  readonly settings?: unknown;
  /** Which of the scenario's known bugs the programs contain, if any. */
  readonly bug?: string | undefined;
}

export interface NodeLimits {
  /** Messages larger than this are dropped. */
  readonly maxMessageBytes: number;
  /** Messages to a node are dropped while its send queue is larger than this. */
  readonly maxQueuedBytes: number;
  /** The node stops reading messages while more than this many bytes are waiting to be synced. */
  readonly maxUnsyncedBytes: number;
}

export const DEFAULT_LIMITS: NodeLimits = {
  maxMessageBytes: 64 * 2 ** 20,
  maxQueuedBytes: 128 * 2 ** 20,
  maxUnsyncedBytes: 128 * 2 ** 20,
};
