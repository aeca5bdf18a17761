/** The options of a real node. */
import type { Micros, NodeProgram, NodeId, HistoryWriter, Typed } from '@barksim/sim-core';
import type { Cluster } from './cluster-file.ts';
import type { Logger } from './logger.ts';
import type { Credentials } from './network/transport.ts';

export interface NodeOptions<State = any, Options = any> {
  readonly cluster: Cluster;
  /** Name of this node in the cluster. */
  readonly name: string;
  readonly program: NodeProgram<State, any, any, Options>;
  /** Passed to `format` and `start`. */
  readonly options: Options;
  /** The disk of the node. */
  readonly directory: string;
  /** Settings that the stored data depends on, such as a block size. A disk that was formatted with others is refused. */
  readonly layout?: Readonly<Record<string, string | number>>;
  /** Returns why a message of another node must not reach the program, or undefined. It may have any fields. */
  readonly refusalOf?: (message: Typed, from: NodeId) => string | undefined;
  /** Texts for the log, by the name of a `probe.sometimes` that an operator should know about. */
  readonly warnings?: Readonly<Record<string, string>>;
  /** The same for events that are no problem. */
  readonly notices?: Readonly<Record<string, string>>;
  /** Without credentials, all nodes must have loopback addresses. */
  readonly credentials?: Credentials | undefined;
  /** `host:port`, for example behind NAT. Default: the address of the node in the cluster. */
  readonly listen?: string | undefined;
  /** Receives the operations of a client program, and their results. */
  readonly history?: HistoryWriter;
  /** Returns what other nodes get from `statusOf`, as plain data. `events` has those since the boot, by name. */
  readonly status?: (state: State, monotonicMicros: Micros, events: ReadonlyMap<string, NodeEvent>) => unknown;
  /** Captures the inputs of the node, for `barksim replay`. All nodes must do so from their first boot. */
  readonly capture?: CaptureOptions | undefined;
  /** Default: JSON lines on standard error. */
  readonly log?: Logger;
  /** Default: 64 MiB for a message, and 128 MiB for the others. */
  readonly limits?: Partial<NodeLimits>;
}

/** One of the `warnings` or `notices`, or the boot. */
export interface NodeEvent {
  readonly level: 'warn' | 'info';
  readonly text: string;
  readonly count: number;
  /** Wall-clock time of the last one. */
  readonly atMillis: number;
}

export interface CaptureOptions {
  /** Each boot of each node adds a file. */
  readonly directory: string;
  /** Name of a scenario that builds the same nodes from `settings`. Its properties are checked in a replay. */
  readonly scenario: string;
  /** Default: the settings that the scenario draws for seed 0. */
  readonly settings?: unknown;
  /** The known bug of the scenario that the programs contain. */
  readonly bug?: string | undefined;
}

export interface NodeLimits {
  /** Larger messages are dropped. */
  readonly maxMessageBytes: number;
  /** Messages to a node are dropped while more bytes wait for it. */
  readonly maxQueuedBytes: number;
  /** The node reads no messages while more bytes await a sync. */
  readonly maxUnsyncedBytes: number;
}

export const DEFAULT_LIMITS: NodeLimits = {
  maxMessageBytes: 64 * 2 ** 20,
  maxQueuedBytes: 128 * 2 ** 20,
  maxUnsyncedBytes: 128 * 2 ** 20,
};
