/**
 * Kinds of nodes. Every node runs a program on the node contract. Its kind tells the engine and the tools what is behind
 * that program: a state machine, or other code that the program runs, such as a Node.js process.
 *
 * A kind says what it can do and what it needs. Tools ask for that, and never which kind it is.
 */
import type { DiskSave } from '../disk/disk-save.ts';
import type { AddedFeature } from '../values/extension-types.ts';
import type { AnyFault } from '../values/fault-data.ts';
import type { Realm } from '../guards/realm.ts';
import type { NodeId, Typed } from '../values/ids.ts';
import type { Host } from './node-contract.ts';
import type { Micros } from '../values/time.ts';
import type { Holding } from '../trace/call-records.ts';

/** The abilities and needs that all nodes of one kind share. */
export interface NodeKind<State = any> {
  /** Names the kind in errors, such as `Node.js process`. */
  readonly name: string;
  /**
   * Whether the state is all of the node's memory. Checkpoints, exhaustive searches and the tracking of reads and
   * changes depend on it. Otherwise the state is a summary in plain data, and tools execute a run again from its start.
   */
  readonly canCheckpoint: boolean;
  /** Where the program also runs, besides the simulator in Node.js. */
  readonly runsOn: readonly ('browser' | 'real-host')[];
  /** The processor time of an event, relative to one of a state machine. Budgets of events are divided by it. */
  readonly eventCost: number;
  /** Decides which faults swarms draw for the node. */
  readonly features: readonly NodeFeature[];
  /** Kinds of faults that are not simulated for the node. Swarms leave them out, and scenarios cannot list them. */
  readonly unsupportedFaults?: readonly string[];
  /**
   * Set if the kind has a protocol of its own, and so understands only the `messageTypes` of its program. The error for
   * any other message ends with this advice.
   */
  readonly protocolAdvice?: string;
  /** The type of the message that opens a connection. The network never copies it: a real handshake refuses a copy. */
  readonly handshakeType?: string;
  /** The type of the messages that need no connection. */
  readonly datagramType?: string;
  /** Whether the program calls `countAction` of its probe. A node without actions has then tested nothing. */
  readonly countsActions?: boolean;
  /** Whether the program calls `beginCall` of its probe. Otherwise each message that it sends is a call. */
  readonly reportsCalls?: boolean;
  /** Whether the node passes what it receives to a program outside of the simulation, which has no sandbox. */
  readonly isUnconfined?: boolean;
  /** Whether it runs a program under test of which only the traffic and the log are visible. */
  readonly isBlackBox?: boolean;
  readonly moments?: Moments;
  readonly inspector: NodeInspector<State>;
  /** Set if the program uses the clocks and timers of the platform. Otherwise guards forbid them. */
  readonly realm?: Realm;

  /** The process has ended, but not its machine: the operating system may send last messages. */
  onProcessEnd?(state: State, host: Host): void;
  /** A message has arrived after the end of the process, at a machine that still runs: its operating system may reply. */
  onMessageAfterEnd?(message: Typed, from: NodeId, host: Host): void;
  /** A message has arrived while the process is paused. It handles the message later, but its operating system may reply. */
  onMessageDuringPause?(state: State, message: Typed, from: NodeId, host: Host): void;
  /** Cuts off the next data that the node sends, and closes or resets the connection. For the feature `connections`. */
  breakConnection?(state: State, how: 'close' | 'reset'): void;
  /** Resets the connections that other nodes have opened, in a later event. For `connections`. */
  resetAcceptedConnections?(state: State): void;
  /** Makes idle connections that the node has opened useless. Returns whether there were any. For `connections`. */
  dropIdleConnections?(state: State, idle: IdleConnections): boolean;
  /** Returns midnights and changes of summer time in a zone such as `Europe/Paris`. For the feature `dates`. */
  findDateChanges?(timeZone: string): readonly DateChange[];
  /** Sends SIGTERM. The program ends by itself, in a later event. For the feature `signals`. */
  askToStop?(state: State): void;
  /** A fault without a duration, which an extension has added, affects the program. It reacts in a later event. */
  onFault?(state: State, fault: AnyFault): void;
  /** Frees the memory outside of the state. Runs when the program stops for any reason, and may run again after that. */
  dispose?(state: State): void;
}

/**
 * Gets the state of a node after each of its events. Returns undefined or false unless the moment has just occurred.
 * Any other value tells its occurrences apart, for `rareMicros`.
 */
export type MomentWatcher = (state: any) => unknown;

/**
 * The moments of a node for which triggers can wait, by name. Each function creates a watcher for one boot of the node. A
 * name such as `prints:TEXT` stands for all with its prefix, and its function gets the text.
 */
export type Moments = Readonly<Record<string, (text: string) => MomentWatcher>>;

/** The connections to these peers that have had no segment for at least this long. */
export interface IdleConnections {
  readonly peers: readonly NodeId[];
  readonly idleMicros: Micros;
  /** Whether the sender of a later segment gets a reset. */
  readonly resets: boolean;
}

/** A moment at which code that computes with dates often fails. */
export interface DateChange {
  /** Whether the offset of the zone changes. Few programs expect that, so it is drawn more often. */
  readonly changesOffset?: boolean;
  /** Since 1970. */
  readonly millis: number;
  /** Such as `midnight in UTC`. */
  readonly name: string;
}

/**
 * Something that only some kinds of nodes have, and that faults affect.
 *
 * - `dns`: looks up host names.
 * - `connections`: has connections that can break.
 * - `signals`: can be asked to stop.
 * - `dates`: its wall clock shows a date of the calendar.
 * - `partial-writes`: a write to a nearly full disk stores a part of its bytes.
 * - `long-timeouts`: has timeouts and caches of minutes, as ordinary programs do.
 */
export type NodeFeature =
  | 'dns'
  | 'connections'
  | 'signals'
  | 'dates'
  | 'partial-writes'
  | 'long-timeouts'
  // oxlint-disable-next-line typescript/no-redundant-type-constituents -- empty until another package adds to it
  | AddedFeature;

/** The kind of a program that names none: its handlers and its state are all there is. */
export const STATE_MACHINE: NodeKind = {
  name: 'state machine',
  canCheckpoint: true,
  runsOn: ['browser', 'real-host'],
  eventCost: 1,
  features: [],
  inspector: {},
};

/** Returns the kind of the nodes that run a program. */
export function nodeKindOf(program: { readonly nodeKind?: NodeKind }): NodeKind {
  return program.nodeKind ?? STATE_MACHINE;
}

/** Returns the kinds of the nodes of a scenario. */
export function nodeKindsOf(scenario: { readonly nodeKinds?: readonly NodeKind[] }): readonly NodeKind[] {
  return scenario.nodeKinds ?? [STATE_MACHINE];
}

/** Describes a node for reports and the debugger. Without a method, they show the plain data of the node contract. */
export interface NodeInspector<State = any> {
  /** Returns the open connections, timers and other things that a user looks for, as plain data. */
  stateOf?(state: State): unknown;
  /** Describes a message or timer in one line, such as `POST /orders`. */
  describe?(payload: Typed): string;
  /** Returns the whole text that a message carries, or undefined if it has none. */
  textOf?(payload: Typed): string | undefined;
  /** Returns what a message carries, without the parts that the transport changes each time. */
  contentOf?(message: Typed): unknown;
  /** Whether a message or timer only belongs to the transport or the system, such as an acknowledgement. */
  isRoutine?(payload: Typed): boolean;
  /**
   * Finds the cause of a timer event, if one timer of the host stands for many of the program. Returns when the program
   * set the one that fires next, on the monotonic clock of the node. Returns undefined for timers of the system.
   */
  whenSet?(state: State, timer: Typed): Micros | undefined;
  /** Returns the files that the program sees on this disk. */
  filesOf?(disk: DiskSave): readonly NamedFile[];
  /** Returns the content of such a file as text. Required with `filesOf`. */
  showFile?(bytes: Uint8Array): string;
  statusOf?(state: State): ProcessStatus;
  /** Returns the longest delay of the timers that the program has set, among those that a run would wait for. */
  longestTimerOf?(state: State): Micros;
  /**
   * Returns the timers, connections and files of the program, the most notable first. `nowMicros` is on the monotonic
   * clock of the node. `stateOf` returns undefined for a node that is down. The result is undefined if the program is
   * not that of the user.
   */
  holdingsOf?(state: State, nowMicros: Micros, stateOf: (node: NodeId) => unknown): readonly Holding[] | undefined;
  /** Runs a query in a copy of the node's data, and returns the lines of its result. The run stays the same. */
  query?(state: State, text: string): readonly string[];
  /** Whether a text looks like the language of `query`. */
  isQuery?(text: string): boolean;
}

/** How far a running process has come. */
export interface ProcessStatus {
  /** The server that must accept connections before the program starts, such as `db:5432`. */
  readonly waitsFor: string | undefined;
  /** Whether the top-level code of the program has not ended. */
  readonly isLoading: boolean;
  /** The code with which it would exit now: `process.exitCode`. */
  readonly exitCode: number;
  /** Such as `80`, or `localhost:80` if other hosts cannot connect. */
  readonly ports: readonly string[];
  /**
   * How long all connections that it has opened to a host have been idle, by the name of the host. 0 if an idle one has
   * been closed, as a pool does.
   */
  readonly idleMicros: Readonly<Record<string, Micros>>;
  /** Its own time zone, and those that it has named to `Intl`. Empty if it has never read the date. */
  readonly timeZones: readonly string[];
}

export interface NamedFile {
  readonly path: string;
  /** Undefined if the file does not exist. */
  readonly bytes: Uint8Array | undefined;
  /** The content after a power loss. */
  readonly durable: Uint8Array | undefined;
  /** Set if only a sync of the directory is missing: the data is durable, but this change of its name is not. */
  readonly unsyncedEntry?: EntryChange;
}

/** The creation, rename or deletion of a file, as two paths. `from` is null for a creation, and `to` for a deletion. */
export interface EntryChange {
  readonly from: string | null;
  readonly to: string | null;
}
