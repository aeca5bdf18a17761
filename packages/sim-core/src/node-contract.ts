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
import type { DiskError } from './disk/disk-error.ts';
import type { Tape } from './engine/tapes.ts';
import type { Call, Interference } from './faults/calls.ts';
import type { NodeKind } from './node-kind.ts';
import type { Payload } from './payload.ts';
import type { RuleFinding } from './properties/findings.ts';
import type { StepActivity } from './properties/tested.ts';
import type { Micros } from './time.ts';
import type { ActivityTrace } from './trace/call-records.ts';

/** Index of a node in the scenario's list of nodes. Traces and reports show names such as `n1` instead. */
export type NodeId = number;

/** Identifies a timer. Plain data, so a state may contain it. Never 0, so 0 can mean "no timer". */
export type TimerId = number;

/** Identifies an operation in the history. Never 0. */
export type OperationId = number;

/** A message or a timer. */
export interface Typed {
  readonly type: string;
}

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
  /** Random numbers of this node. Using them does not affect other nodes. */
  readonly random: RandomStream;
  readonly disk: Disk;
  readonly probe: Probe;
  /** Records the operations of a client, for the history checkers. */
  readonly history: OperationRecorder;
}

/** The clocks of one node. Both may drift. */
export interface NodeClock {
  /** Time of day. May be offset from other nodes, and may step forward or back. */
  wall(): Micros;
  /** Never steps back, and continues across restarts. Not comparable between nodes. */
  monotonic(): Micros;
}

/** Random numbers that follow from the seed. */
export interface RandomStream {
  /** Returns a uniform 32-bit integer, from -2^31 to 2^31 - 1. */
  next(): number;
  /** Returns a uniform integer from `low` to `high`, both included. `high - low` is at most 2^53 - 1. */
  int(low: number, high: number): number;
  /** Returns true with a probability of `ppm` parts per million. */
  chance(ppm: number): boolean;
  /** Returns a uniformly chosen item. Throws RangeError if the array is empty. */
  pick<T>(items: readonly T[]): T;
}

/**
 * The disk of a node, with logs, cells and files. Durable data survives a crash.
 *
 * Reads and writes may throw a `DiskError`. A failed write changes nothing. If a handler does not catch the error, the
 * program stops and restarts later.
 *
 * A write is durable once a sync that started after it has ended. A healthy disk makes writes durable in order. A fault
 * may reorder or tear the writes that a power loss interrupts.
 */
export interface Disk {
  /** Returns the log of that name. An unknown log is empty. Do not store the returned object in the state. */
  log<Record = unknown>(name: string): Log<Record>;
  /** Returns the cell of that name. */
  cell<Value = unknown>(name: string): Cell<Value>;
  /** Names of the cells that have a value, in order of creation. */
  cellNames(): readonly string[];
  /** Returns the file of that name. The first write or truncation creates it. */
  file(name: string): File;
  /** Names of the existing files, in order of creation. */
  fileNames(): readonly string[];
  /** Returns the free space. A simulated disk has `Number.MAX_SAFE_INTEGER` bytes, unless a fault limits it. */
  freeBytes(): number;
  /** Starts to make all earlier writes durable. Does nothing if there are none. */
  sync(): void;
  /** Orders writes without waiting: later ones can only become durable if all earlier ones do. */
  barrier(): void;
}

/**
 * A list of records that grows at the end. Indexes start at 1 and do not change when the log is compacted. Each record
 * has a checksum, so reading a damaged record throws a `DiskError`.
 */
export interface Log<Record> {
  /** Index of the oldest record, or `lastIndex + 1` if the log is empty. */
  readonly firstIndex: number;
  /** Index of the newest record, or `firstIndex - 1` if the log is empty. */
  readonly lastIndex: number;
  /**
   * Returns a record. Throws RangeError outside `firstIndex..lastIndex`, and DiskError if the record is unreadable:
   *
   * - `ETORN`: the record was never written completely. At the end of the log, it was never durable. Before intact
   *   records, a sync may have reported it as durable by mistake.
   * - `ECORRUPT`: the record was complete, and was damaged later.
   *
   * To repair the log, truncate it and append the records again.
   */
  get(index: number): Record;
  /** Adds a record and returns its index. */
  append(record: Record): number;
  /**
   * Writes an existing record again. Use this after a restart, if a sync may have failed before: a record can then be
   * readable from the cache without being on disk. Throws what `get` throws.
   */
  rewrite(index: number): void;
  /** Removes the record at `index` and all later ones. Throws RangeError if `index` is below `firstIndex`. */
  truncateFrom(index: number): void;
  /** Removes all records below `index`. If `index` is past the end, the log is empty and continues at `index`. */
  compactTo(index: number): void;
}

/**
 * A single value. Writes are atomic: after a crash, the cell has either the old or the new value. After bit rot, `read`
 * throws `ECORRUPT`. A misdirected read or write can still give it another valid value.
 */
export interface Cell<Value> {
  read(): Value | undefined;
  write(value: Value): void;
  /** Removes the value, so that `read` returns undefined. Needs a sync to be durable, like a write. */
  remove(): void;
}

/**
 * A file of bytes, without checksums. `read` and `write` copy the bytes. Handlers may use typed arrays, but states and
 * messages must not contain them: use a `Payload`.
 */
export interface File {
  /** Length in bytes, or 0 if the file does not exist. */
  readonly length: number;
  /** Returns up to `length` bytes from `offset`, fewer at the end of the file. */
  read(offset: number, length: number): Uint8Array;
  /** Like `read`, for messages, records and states. */
  readPayload(offset: number, length: number): Payload;
  /**
   * Loads a range into the page cache, and then calls `onTimer` with `timer`. Reads in that handler do not wait for the
   * disk, and show all writes up to then. Other reads may block the program until the disk replies. Errors only show
   * when the program reads. A crash cancels the timer.
   */
  prefetch<Timer extends Typed>(offset: number, length: number, timer: Timer): void;
  /** Overwrites bytes from `offset`. Fills a gap after the old end with zeros. */
  write(offset: number, bytes: Uint8Array): void;
  /** Shortens the file, or extends it with zeros. */
  truncate(length: number): void;
  /** Removes the file. Needs a sync to be durable, like a write. */
  remove(): void;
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

/** The probe that the simulator gives to programs. Those that run other code also count what it does. */
export interface RuntimeProbe extends Probe {
  /** Says that the program contains this check. A campaign in which it never runs is not a pass. */
  declareCheck(name: string): void;
  /** Reports a finding of a built-in rule about this node. The run goes on. */
  report(finding: RuleFinding): void;
  /** Makes the run inconclusive. */
  giveUp(property: string, reason: string): void;
  /** Adds to the counts of a step of the workload. */
  countStep(name: string, activity: StepActivity): void;
  /** Counts a request to a node, or to a host that does not exist. Call the result with its outcome. */
  countRequest(target: NodeId | string): (outcome: string) => void;
  /** Reports a call that the program is about to make. Returns what a fault does to it, if anything. */
  beginCall(call: Call): Interference | undefined;
  /**
   * Only set while barksim learns the timeouts of the program. Reports a timer, and the place in the code that sets it. Call
   * the result if the timer turns out to be a timeout.
   */
  watchTimer?(site: string, delay: Micros): () => void;
  /** Only set at the same time. Reports a response of the program to a route such as `GET /orders/*`. */
  watchAnswer?(route: string, isError: boolean): void;
  /** Returns where the program records its calls and its output, or undefined if nobody reads them. */
  activityTrace(): ActivityTrace | undefined;
  /** Counts that the process has done something that others can see. */
  countAction(): void;
  /** Counts slow work, such as loading a module, as the number of events that would take as long. */
  countWork(events: number): void;
  /** Says that the current event keeps the node busy for this long on its clock. Its other events wait, as in a pause. */
  stall(delay: Micros): void;
  /** Returns what the name service knows about a node. Deploys change it. */
  lookUp(node: NodeId): { readonly addressChanges: number; readonly isInRotation: boolean };
  /** Returns true until a fault starts, or a program fails. */
  isUndisturbed(): boolean;
  /** Returns false while a fault keeps other nodes from connecting to this one. */
  acceptsConnections(): boolean;
  /** Returns what faults do to the database of this node now. */
  databaseLoad(): DatabaseLoad;
  /**
   * Returns the tape of this node. `create` runs in its first life. It gets the tape of the plan, if there is one, and an
   * object that is the same for all tapes of the run.
   */
  openTape<T extends Tape>(create: (recorded: string | undefined, run: object) => T): T;
  /** Masks the secret values of these environment variables in all reports. Returns the function that masks data. */
  maskSecrets(variables: Readonly<Record<string, string | undefined>>): <T>(value: T) => T;
  /** Masks the value of a secret column in all reports, from now on. */
  noteSecret(value: string): void;
  /** Finds credentials by their place in what the node sends or prints, and masks them in all reports. */
  searchForSecrets(text: string): void;
}

/** The effect of the faults `slow-commits` and `too-many-connections`. */
export interface DatabaseLoad {
  readonly extraCommitMicros: Micros;
  readonly isFull: boolean;
}

/** Records the operations of a client. */
export interface OperationRecorder {
  /** Records that an operation starts. `operation` is plain data, such as `{ f: 'put', key: 'a', value: 3 }`. */
  invoke(operation: unknown): OperationId;
  /** The operation took effect, with this result. */
  ok(id: OperationId, result: unknown): void;
  /** The operation did not take effect, and never will. */
  fail(id: OperationId, reason: string): void;
  /** The client gave up. The operation may have taken effect, or may still do so. */
  unknown(id: OperationId, reason: string): void;
}
