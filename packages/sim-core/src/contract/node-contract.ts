/**
 * The contract between a node program and its host. It does not mention the simulator: the same program can run on real
 * sockets, disks and clocks.
 *
 * A node program is a state machine. Its handlers change the state in place, and use the host for everything else.
 *
 * 1. Values passed to the host (messages, timers, records, operations) are immutable, and share no mutable data with
 *    the state. Strict runs freeze them, so that a later change throws.
 * 2. The state is plain data: objects, arrays, Map, Set, strings, numbers, booleans, null and undefined.
 * 3. Time, randomness and I/O come from the host only.
 */
import type { DiskError } from '../disk/disk-error.ts';
import type { Disk } from '../disk/disk.ts';
import type { NodeId, OperationId, TimerId, Typed } from '../values/ids.ts';
import type { NodeKind } from './node-kind.ts';
import type { RandomStream } from '../random/stream.ts';
import type { Micros } from '../values/time.ts';

/** A program on the node contract: three handlers that do everything through their host. */
export interface NodeProgram<State, Message extends Typed, Timer extends Typed, Options> {
  /** Name of the program in output, such as `raft` or `chunk-server`. */
  readonly kind: string;
  /** Every message type that the program sends or receives. Reordering this list changes fingerprints. */
  readonly messageTypes: readonly Message['type'][];
  /** Every timer type that the program sets. Reordering this list changes fingerprints. */
  readonly timerTypes: readonly Timer['type'][];
  /**
   * Prepares the disk of a new node, like `mkfs`. Runs once, before the first boot, and its writes are durable at once.
   * A program that boots without this data knows that its disk was lost.
   */
  format?(disk: Disk, id: NodeId, options: Options): void;
  /** Returns the initial state, from the options and the data on disk. Runs at the first boot and at every restart. */
  start(host: Host<Message, Timer>, options: Options): State;
  onMessage(state: State, message: Message, from: NodeId, host: Host<Message, Timer>): void;
  onTimer(state: State, timer: Timer, host: Host<Message, Timer>): void;
  /**
   * Handles a failed sync. The writes that it covered are not durable, although they may still be readable from the
   * cache. Another sync does not save them: write them again, then sync. Messages and notifications that were waiting
   * for these writes are dropped.
   *
   * Without this handler, a failed sync stops the program. It restarts later, and reads what the cache has kept.
   */
  onSyncFailed?(state: State, error: DiskError, host: Host<Message, Timer>): void;
  /** Promises that each sent message is a new deep copy. If all programs do, a host may set `handsOverMessages`. */
  readonly sendsCopies?: boolean;
  /** Set by programs that run other code, such as a Node.js process. Default: `STATE_MACHINE`. */
  readonly nodeKind?: NodeKind<State>;
}

/** A program with its type parameters erased. */
export type AnyProgram = NodeProgram<any, any, any, any>;

/** The host of a program on the node contract. */
export interface Host<Message extends Typed = Typed, Timer extends Typed = Typed> {
  readonly id: NodeId;
  /**
   * Sends a message over the network, which may lose it. A message to the node itself is not lost. It arrives at the
   * same virtual time, after all events that are already due.
   */
  send(to: NodeId, message: Message): void;
  /**
   * Sends a message once all earlier writes of this node are durable. Starts a sync if necessary. A crash before that
   * drops the message.
   */
  sendWhenDurable(to: NodeId, message: Message): void;
  /** Like `sendWhenDurable`, but calls `onTimer` with `timer` instead of sending a message. */
  whenDurable(timer: Timer): void;
  /** Fires `timer` once, after `delay` on this node's monotonic clock. A crash cancels all timers. */
  after(delay: Micros, timer: Timer): TimerId;
  /**
   * Moves a pending timer, so that it fires `delay` from now. Returns false if the timer has fired or was cancelled.
   * Much cheaper than cancelling and setting a timer.
   */
  resetTimer(id: TimerId, delay: Micros): boolean;
  /** Cancels a timer. Does nothing if the timer has fired or the id is 0. */
  cancelTimer(id: TimerId): void;
  /**
   * Ends the program, and does not return. The state and the timers are lost, but no writes. The restart policy of the
   * node decides whether the program boots again.
   */
  exit(code: number): never;
  readonly clock: NodeClock;
  /** Whether the node can look up host names. Default: yes. */
  readonly resolvesNames?: boolean;
  /** Whether nothing else refers to a received message, so that the program may change it. Default: no. */
  readonly handsOverMessages?: boolean;
  /** Random numbers of this node. Using them does not affect other nodes. */
  readonly random: RandomStream;
  readonly disk: Disk;
  readonly probe: Probe;
  /** Records the operations of a client, for the history checkers. */
  readonly history: HistoryWriter;
}

/** The clocks of one node. Both may drift. */
export interface NodeClock {
  /** Time of day. May be offset from other nodes, and may step forward or back. */
  wall(): Micros;
  /** Never steps back, and continues across restarts. Not comparable between nodes. */
  monotonic(): Micros;
}

/** Assertions, coverage and notes of a program. A production host can turn them into assertions, metrics and logs. */
export interface Probe {
  /** Reports a violation of the property `name` if the condition is false. */
  always(condition: boolean, name: string, expected: string, seen: string): void;
  /** Counts that an interesting state was reached. The count is part of the coverage. */
  sometimes(name: string): void;
  /**
   * Adds a line of text to the trace. A function is called only if there is a trace. Stories of a failure leave out
   * details.
   */
  note(text: string | (() => string), isDetail?: boolean): void;
}

/** Records the operations of a client. */
export interface HistoryWriter {
  /** Records that an operation starts. `operation` is plain data, such as `{ f: 'put', key: 'a', value: 3 }`. */
  invoke(operation: unknown): OperationId;
  /** The operation took effect, with this result. */
  ok(id: OperationId, result: unknown): void;
  /** The operation did not take effect, and never will. */
  fail(id: OperationId, reason: string): void;
  /** The client gave up. The operation may have taken effect, or may still do so. */
  unknown(id: OperationId, reason: string): void;
}
