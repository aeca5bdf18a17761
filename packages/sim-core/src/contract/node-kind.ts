/**
 * Node kinds. Every node runs a program that implements the node contract. Its kind describes what is behind that
 * program: either a state machine or hosted code, such as a Node.js process.
 *
 * Each kind declares its capabilities and requirements. Tools check those rather than testing for a specific kind.
 */
import type { DiskImage, StoppedDisk } from '../disk/sim-disk.ts';
import type { AddedFeature } from '../values/extension-types.ts';
import type { AnyFault } from '../values/fault-data.ts';
import type { Realm } from '../guards/realm.ts';
import type { NodeId, Typed } from '../values/ids.ts';
import type { Host } from './node-contract.ts';
import type { Micros } from '../values/time.ts';
import type { Holding } from '../trace/call-records.ts';

/** The capabilities and requirements shared by all nodes of one kind. */
export interface NodeKind<State = any> {
  /** The name used in error messages, such as `Node.js process`. */
  readonly name: string;
  /**
   * Whether the state object holds all of the node's memory, so that it can be saved and restored. If not, it is only a
   * summary, and tools such as the debugger must rerun from the start to go back in time.
   */
  readonly canCheckpoint: boolean;
  /** Where the program can run besides the simulator in Node.js. */
  readonly runsOn: readonly ('browser' | 'real-host')[];
  /** CPU time per event, relative to a state machine. Event budgets are divided by this factor. */
  readonly eventCost: number;
  /** The node's features, such as `dns`, which determine the kinds of random faults that can apply to it. */
  readonly features: readonly NodeFeature[];
  /** Fault kinds that can't be simulated for this node. They're never picked at random, and listing one is an error. */
  readonly unsupportedFaults?: readonly string[];
  /**
   * Advice appended to the error when the node is sent a message outside its `messageTypes`. Set this for kinds that
   * only speak their own protocol.
   */
  readonly protocolAdvice?: string;
  /** The message type that opens a connection. It is never duplicated, since a real handshake rejects duplicates. */
  readonly handshakeType?: string;
  /** The message type for connectionless datagrams. */
  readonly datagramType?: string;
  /**
   * Whether the program reports activity, such as sending data, to `probe.countAction`. If so, a node that reports none
   * counts as untested.
   */
  readonly countsActions?: boolean;
  /** Whether the program reports its requests with `probe.beginCall`. If not, a `call-fault` targets its messages. */
  readonly reportsCalls?: boolean;
  /** Whether the node forwards its input to an unsandboxed program outside the simulation. */
  readonly isUnconfined?: boolean;
  /** Whether the program under test can only be observed through its traffic and log. */
  readonly isBlackBox?: boolean;
  readonly moments?: Moments;
  readonly inspector: NodeInspector<State>;
  /** Simulated replacements for globals such as `Date` and `setTimeout`, for programs that use them directly. */
  readonly realm?: Realm;

  /** Called when the process ends but its machine stays up, so that the OS can send final messages. */
  onProcessEnd?(state: State, host: Host): void;
  /** Called when a message reaches a running machine whose process has ended, so that the OS can reply. */
  onMessageAfterEnd?(message: Typed, from: NodeId, host: Host): void;
  /** Called when a message reaches a paused process, so that the OS can reply. The process handles it later. */
  onMessageDuringPause?(state: State, message: Typed, from: NodeId, host: Host): void;
  /** Truncates the node's next send, then closes or resets the connection. Part of the `connections` feature. */
  breakConnection?(state: State, how: 'close' | 'reset'): void;
  /** Resets all inbound connections in a later event. Part of the `connections` feature. */
  resetAcceptedConnections?(state: State): void;
  /** Breaks idle outbound connections and returns whether there were any. Part of the `connections` feature. */
  dropIdleConnections?(state: State, idle: IdleConnections): boolean;
  /** Returns midnights and daylight saving changes in a zone such as `Europe/Paris`. Part of the `dates` feature. */
  findDateChanges?(timeZone: string): readonly DateChange[];
  /** Sends SIGTERM, leaving the program to exit in a later event. Part of the `signals` feature. */
  askToStop?(state: State): void;
  /** Whether the program has opened a port since it booted, which makes it a server rather than a script. */
  hasListened?(state: State): boolean;
  /** Called when an instantaneous fault defined by an extension hits the program, which reacts in a later event. */
  onFault?(state: State, fault: AnyFault): void;
  /** Frees memory held outside the state. Called whenever the program stops, possibly more than once. */
  dispose?(state: State): void;
}

/**
 * Tests a fault trigger's condition against a node's state after each event. Returns undefined or false if it isn't
 * met. Any other result is a match. A trigger with `rareMicros` ignores a match if the same result occurred within that
 * time.
 */
export type MomentWatcher = (state: any) => unknown;

/**
 * The conditions that can trigger a fault on a node, by name. Each function creates a watcher, once per boot. In a name
 * such as `prints:TEXT`, `TEXT` is a placeholder, and the function receives the actual text.
 */
export type Moments = Readonly<Record<string, (text: string) => MomentWatcher>>;

/** Selects the connections to `peers` that have been idle for at least `idleMicros`. */
export interface IdleConnections {
  readonly peers: readonly NodeId[];
  readonly idleMicros: Micros;
  /** Whether a later send on a dropped connection is answered with a reset. */
  readonly resets: boolean;
}

/** A point in time that often breaks date arithmetic. */
export interface DateChange {
  /** Whether the zone's UTC offset changes. Few programs expect this, so clock faults favor these dates. */
  readonly changesOffset?: boolean;
  /** Milliseconds since the Unix epoch. */
  readonly millis: number;
  /** A description, such as `midnight in UTC`. */
  readonly name: string;
}

/**
 * A capability that only some node kinds have and that faults can target.
 *
 * - `dns`: looks up host names.
 * - `connections`: has connections that can break.
 * - `signals`: can be asked to stop.
 * - `dates`: its wall clock shows a calendar date.
 * - `partial-writes`: a write to a nearly full disk stores only some of its bytes.
 * - `long-timeouts`: has timeouts and caches that last minutes, as ordinary programs do.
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

/** The default node kind, for programs that consist only of handlers and plain state. */
export const STATE_MACHINE: NodeKind = {
  name: 'state machine',
  canCheckpoint: true,
  runsOn: ['browser', 'real-host'],
  eventCost: 1,
  features: [],
  inspector: {},
};

/** Returns a program's node kind, which defaults to `STATE_MACHINE`. */
export function nodeKindOf(program: { readonly nodeKind?: NodeKind }): NodeKind {
  return program.nodeKind ?? STATE_MACHINE;
}

/** Returns the node kinds that a scenario uses. */
export function nodeKindsOf(scenario: { readonly nodeKinds?: readonly NodeKind[] }): readonly NodeKind[] {
  return scenario.nodeKinds ?? [STATE_MACHINE];
}

/** Describes a node for reports and the debugger. If a method is missing, they fall back to the raw data. */
export interface NodeInspector<State = any> {
  /** Returns a plain-data summary for the user, including open connections and timers. */
  stateOf?(state: State): unknown;
  /** Describes a message or timer in one line, such as `POST /orders`. */
  describe?(payload: Typed): string;
  /** Returns a message's full text, or undefined if it doesn't carry text. */
  textOf?(payload: Typed): string | undefined;
  /** Returns a message's content without the transport fields that change on every send. */
  contentOf?(message: Typed): unknown;
  /** Whether a message or timer is just transport or system housekeeping, such as an ack. */
  isRoutine?(payload: Typed): boolean;
  /**
   * Returns when the program set the timer that fires next, on the node's monotonic clock, or undefined for system
   * timers. This identifies the cause of a timer event when many program timers share one host timer.
   */
  whenSet?(state: State, timer: Typed): Micros | undefined;
  /** Returns the files that the program sees on this disk. */
  filesOf?(disk: DiskImage): readonly NamedFile[];
  /** Copies the files to a real folder, as the program will find them. Only called right before it starts. */
  saveFiles?(disk: StoppedDisk, folder: string): void;
  /** Renders a file's contents as text. Required if `filesOf` is defined. */
  showFile?(bytes: Uint8Array): string;
  statusOf?(state: State): ProcessStatus;
  /** Returns the program's longest timer delay, ignoring very long ones. Checks allow extra time based on this. */
  longestTimerOf?(state: State): Micros;
  /**
   * Returns the program's timers, connections and files, most notable first, or undefined if the program is not the
   * user's. `nowMicros` is on the node's monotonic clock. `stateOf` returns undefined for a node that is down.
   */
  holdingsOf?(state: State, nowMicros: Micros, stateOf: (node: NodeId) => unknown): readonly Holding[] | undefined;
  /** Runs a query against a copy of the node's data and returns the result lines. This does not affect the run. */
  query?(state: State, text: string): readonly string[];
  /** Whether a string looks like valid input for `query`. */
  isQuery?(text: string): boolean;
}

/** The status of a running process. */
export interface ProcessStatus {
  /** The server that must accept connections before the program starts, such as `db:5432`. */
  readonly waitsFor: string | undefined;
  /** Whether the program's top-level code is still running. */
  readonly isLoading: boolean;
  /** The current value of `process.exitCode`. */
  readonly exitCode: number;
  /** The ports it listens on, such as `80`, or `localhost:80` if other hosts cannot connect. */
  readonly ports: readonly string[];
  /**
   * For each host name, how long all outbound connections to that host have been idle. The value is 0 if an idle
   * connection was closed, for example by a pool.
   */
  readonly idleMicros: Readonly<Record<string, Micros>>;
  /** The process's time zone and any zones it passed to `Intl`. Empty if it never read the date. */
  readonly timeZones: readonly string[];
}

export interface NamedFile {
  readonly path: string;
  /** The current contents, or undefined if the file does not exist. */
  readonly bytes: Uint8Array | undefined;
  /** The contents that would survive a power loss. */
  readonly durable: Uint8Array | undefined;
  /** A directory change that is not durable yet. Set if the file's data was synced but its directory was not. */
  readonly unsyncedEntry?: EntryChange;
}

/** A file creation, rename or deletion. `from` is null for a creation, and `to` is null for a deletion. */
export interface EntryChange {
  readonly from: string | null;
  readonly to: string | null;
}
