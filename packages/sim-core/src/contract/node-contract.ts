/**
 * The contract between a node program and its host. It is independent of the simulator, so the same program can run on
 * real sockets, disks and clocks.
 *
 * A node program is a state machine. Its handlers change the state in place and use the host for everything else.
 *
 * 1. Values passed to the host (messages, timers, records, operations) are immutable and share no mutable data with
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

/** A program that implements the node contract: three handlers whose side effects all go through the host. */
export interface NodeProgram<State, Message extends Typed, Timer extends Typed, Options> {
  /** The program's display name, such as `raft` or `chunk-server`. */
  readonly kind: string;
  /** Every message type that the program sends or receives. Reordering this list changes fingerprints. */
  readonly messageTypes: readonly Message['type'][];
  /** Every timer type that the program sets. Reordering this list changes fingerprints. */
  readonly timerTypes: readonly Timer['type'][];
  /**
   * Prepares a new node's disk, like `mkfs`. Runs once before the first boot, and its writes are durable immediately.
   * If this data is missing at boot, the program can conclude that its disk was lost.
   */
  format?(disk: Disk, id: NodeId, options: Options): void;
  /** Builds the initial state from the options and the data on disk. Runs on the first boot and on every restart. */
  start(host: Host<Message, Timer>, options: Options): State;
  onMessage(state: State, message: Message, from: NodeId, host: Host<Message, Timer>): void;
  onTimer(state: State, timer: Timer, host: Host<Message, Timer>): void;
  /**
   * Handles a failed sync. The writes it covered are not durable, although they may still be readable from the page
   * cache. Retrying the sync won't save them unless you write them again first. Messages and notifications that were
   * waiting for these writes are dropped.
   *
   * Without this handler, a failed sync stops the program. It restarts later and sees whatever is still in the cache.
   */
  onSyncFailed?(state: State, error: DiskError, host: Host<Message, Timer>): void;
  /** Whether every message is deep-copied before it is sent. If all programs do this, receivers can skip their copy. */
  readonly sendsCopies?: boolean;
  /** The kind of node, for programs that host other code, such as a Node.js process. Default: `STATE_MACHINE`. */
  readonly nodeKind?: NodeKind<State>;
}

/** A program with its type parameters erased. */
export type AnyProgram = NodeProgram<any, any, any, any>;

/** A node program's interface to the network, timers, clocks, randomness and disk. */
export interface Host<Message extends Typed = Typed, Timer extends Typed = Typed> {
  readonly id: NodeId;
  /**
   * Sends a message over the network, which may lose it. A message that a node sends to itself is never lost, and it
   * arrives at the same virtual time, after all events that are already due.
   */
  send(to: NodeId, message: Message): void;
  /**
   * Sends a message once all of this node's earlier writes are durable, starting a sync if necessary. The message is
   * dropped if the node crashes first. These messages leave in the order of the calls, but `send` can overtake them.
   */
  sendWhenDurable(to: NodeId, message: Message): void;
  /**
   * Like `sendWhenDurable`, but calls `onTimer` with `timer` instead of sending a message. If all writes are durable
   * already, it fires like a timer with no delay.
   */
  whenDurable(timer: Timer): void;
  /** Fires `timer` once, after `delay` on this node's monotonic clock. A crash cancels all timers. */
  after(delay: Micros, timer: Timer): TimerId;
  /**
   * Reschedules a pending timer to fire `delay` from now. Returns false if the timer already fired or was canceled.
   * This is much cheaper than canceling the timer and setting a new one.
   */
  resetTimer(id: TimerId, delay: Micros): boolean;
  /** Cancels a timer. Does nothing if the timer has fired or the id is 0. */
  cancelTimer(id: TimerId): void;
  /**
   * Ends the program and never returns. State and timers are lost, but writes are kept. The node's restart policy
   * decides whether the program boots again.
   */
  exit(code: number): never;
  readonly clock: NodeClock;
  /** Whether the node can look up host names. Default: true. */
  readonly resolvesNames?: boolean;
  /** Whether the program has sole ownership of received messages and may mutate them. Default: false. */
  readonly handsOverMessages?: boolean;
  /** This node's random number stream. Using it does not affect other nodes. */
  readonly random: RandomStream;
  readonly disk: Disk;
  readonly probe: Probe;
  /** Records client operations for the history checkers. */
  readonly history: HistoryWriter;
}

/** A node's two clocks. Both may drift. */
export interface NodeClock {
  /** Returns the time of day, which may differ between nodes and may jump forward or backward. */
  wall(): Micros;
  /**
   * Returns a time that never decreases while the machine is up. Readings from different nodes are not comparable.
   * It may start over after a reboot, as Linux's does.
   */
  monotonic(): Micros;
}

/** Reports assertions, coverage and notes. A production host can map them to assertions, metrics and logs. */
export interface Probe {
  /** Reports a violation of the property `name` if the condition is false. */
  always(condition: boolean, name: string, expected: string, seen: string): void;
  /** Records that an interesting state was reached. The count appears in the coverage report. */
  sometimes(name: string): void;
  /**
   * Adds a line of text to the trace. If `text` is a function, it is only called when tracing. Notes marked with
   * `isDetail` are omitted from failure stories.
   */
  note(text: string | (() => string), isDetail?: boolean): void;
}

/** Records a client's operations. */
export interface HistoryWriter {
  /** Records that an operation starts. `operation` is plain data, such as `{ f: 'put', key: 'a', value: 3 }`. */
  invoke(operation: unknown): OperationId;
  /** Records that the operation took effect and returned `result`. */
  ok(id: OperationId, result: unknown): void;
  /** Records that the operation did not take effect and never will. */
  fail(id: OperationId, reason: string): void;
  /** Records that the client gave up. The operation may have taken effect, or may still do so. */
  unknown(id: OperationId, reason: string): void;
}
