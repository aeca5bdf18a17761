/**
 * Observers check properties from outside the nodes. They see the state and the disk of every node, even of nodes that
 * are down.
 *
 * An observer is called after every event, and should look only at the node that the event touched.
 */
import type { Disk } from '../disk/disk.ts';
import type { DurableView } from '../disk/durable-image.ts';
import type { AnyFault } from '../values/fault-data.ts';
import type { History } from '../history/history.ts';
import type { NodeId } from '../values/ids.ts';
import type { Micros } from '../values/time.ts';
import type { TraceFact } from '../trace/facts.ts';
import type { EventPosition } from '../trace/trace-line.ts';
import type { RuleFinding } from './findings.ts';
import type { Harm } from './harm.ts';

/** Read-only view of the whole cluster, for checks and for choosing fault targets. Don't mutate what it returns. */
export interface WorldView {
  readonly nodeCount: number;
  nameOf(node: NodeId): string;
  kindOf(node: NodeId): string;
  /**
   * The state of a node. If the node is down, this is its last state before the crash. That state can be inconsistent,
   * because a crash can interrupt a handler.
   */
  stateOf(node: NodeId): any;
  isUp(node: NodeId): boolean;
  /** Whether a state machine is down because a fault stopped it mid-handler, so that its state may be inconsistent. */
  isInterrupted(node: NodeId): boolean;
  /**
   * Whether the node is only down because its program has ended, and either it's about to restart, or it exited with
   * code 0. A failure that its restart policy keeps down doesn't count.
   */
  hasStoppedItself(node: NodeId): boolean;
  /** Whether a `lost-member` fault has shut the node down permanently. */
  isLost(node: NodeId): boolean;
  isPaused(node: NodeId): boolean;
  /** Returns how many events are waiting for one of the node's workers. */
  queueLengthOf(node: NodeId): number;
  /** Returns the latest virtual time at which a due timer was waiting because the node was paused or busy, or 0. */
  lastTimerDelayOf(node: NodeId): Micros;
  /** Number of boots so far, including the first one. */
  bootCountOf(node: NodeId): number;
  /** The disk as the node sees it, including unsynced writes. */
  diskOf(node: NodeId): Disk;
  /** Returns the data that would survive if the node lost power right now. */
  durableDiskOf(node: NodeId): DurableView;
  /**
   * For a process, returns the size in bytes of each file that would survive a power loss, keyed by path. This is slow,
   * and isn't available in an exhaustive search.
   */
  durableFileSizesOf?(node: NodeId): Readonly<Record<string, number>>;
  /** Reads the node's wall clock. */
  wallClockOf(node: NodeId): Micros;
  /** Reads the node's monotonic clock. */
  monotonicClockOf(node: NodeId): Micros;
  readonly nowMicros: Micros;
  /** The message or timer that the current event handles. Undefined for other events. */
  readonly handled: unknown;
  /** The sender of the message being handled, or -1 if the current event isn't a message. */
  readonly handledFrom: NodeId;
  /**
   * Whether the current event is a disk sync that ran no handler. Messages that were waiting for the sync may be sent,
   * but the node's state can't change.
   */
  readonly isStateUntouched: boolean;
  /** Number of events executed. */
  readonly eventCount: number;
  readonly history: History;
  /**
   * The faults that have started so far, with targets such as `leader` resolved to nodes. Checks can use them to decide
   * if data loss is expected.
   */
  readonly startedFaults: readonly AnyFault[];
}

/** A property that does not hold. */
export interface Violation {
  /** Name of the property, such as `raft/election-safety`. */
  readonly property: string;
  /** The user-visible harm, such as data loss. Absent if only an internal invariant was violated. */
  readonly harm?: Harm;
  /** Identifies a built-in rule's finding, and stays the same across seeds. Absent for other violations. */
  readonly title?: string;
  /** Description of the condition that must hold. */
  readonly expected: string;
  /** Description of the observed state. */
  readonly seen: string;
  /** Index of the event that violated the property. A check may not have noticed until later in the run. */
  readonly eventIndex: number;
  readonly atMicros: Micros;
  /** The nodes involved. */
  readonly nodes: readonly NodeId[];
  /** Index of the conflicting event, such as the commit of an entry that a later leader is missing. */
  readonly evidence?: number;
  /** Structured data for the things that `seen` mentions, such as a request. */
  readonly about?: readonly TraceFact[];
}

/** The events involved in a violation. */
export interface ViolationEvents {
  /**
   * The event that violated the property. Set this if the check runs later, as when a history check at the end of the
   * run finds an earlier wrong result. Default: the current event.
   */
  readonly at?: EventPosition | undefined;
  /** Index of an earlier event that conflicts with the violating one. The debugger shows it alongside the violation. */
  readonly evidence?: number;
  /**
   * Structured data for the things that `seen` mentions. For example, `{ type: 'entry', index, node }` highlights an
   * entry in the viewer's log grid.
   */
  readonly about?: readonly TraceFact[] | undefined;
}

/** The interface that an observer uses to report its results. */
export interface Reporter {
  /** Reports that a property does not hold. The run stops after the current event. */
  violation(property: string, expected: string, seen: string, nodes: readonly NodeId[], events?: ViolationEvents): void;
  /** Records that the run reached an interesting state. The count appears in the coverage report. */
  sometimes(name: string): void;
  /** Reports that a check gave up, for example because a search was too large. */
  inconclusive(property: string, reason: string): void;
}

/** Checks properties after every event. */
export interface Observer {
  /** Runs after every event. `node` is the node that the event affected, or -1 if it didn't affect exactly one node. */
  afterEvent(node: NodeId): void;
  /**
   * Runs when a crash or disk error interrupts a handler, just before the node goes down. The state reflects the
   * handler's partial work, so it may be inconsistent. `afterEvent(-1)` is called next.
   */
  afterAbort?(node: NodeId): void;
  /** Runs when a message enters the network, even if it is then lost. */
  onSend?(from: NodeId, to: NodeId, message: any): void;
  /** Runs each time a node boots. At the start of a run, the others may not have booted yet, and have no state. */
  onBoot?(node: NodeId): void;
  /** Runs at the end of the run, unless there was a violation. */
  atTheEnd?(): void;
  /** Returns how many times each check ran, keyed by name. Includes checks that never ran, with a count of 0. */
  countChecks?(): Readonly<Record<string, number>>;
  /** Returns the observer's state as plain data. The caller copies it. */
  save(): unknown;
  /** Restores saved state into a new world. The observer may keep and mutate `saved`. */
  load(saved: any): void;
}

/** Creates the observer for a run. */
export type ObserverFactory = (view: WorldView, report: Reporter) => Observer;

/** A property that must hold at a given time, such as progress after all faults have ended. */
export interface Deadline {
  /** Name of the property. */
  readonly property: string;
  /** The name to count this check under in `Tested.checks`. Default: the property name. */
  readonly countedAs?: string | undefined;
  readonly atMicros: Micros;
  /** Description of the condition that must hold. */
  readonly expected: string;
  /** The data that the check reads, such as a query's tables. Failure reports favor events that touch it. */
  readonly about?: readonly TraceFact[] | undefined;
  /** Replaces `about` if the data depends on how the check fails. Requires `gracePeriod`. */
  readonly findAbout?: (view: WorldView) => readonly TraceFact[] | undefined;
  /** Whether there is anything to check, such as an operation in the history. Default: true. */
  readonly applies?: (view: WorldView) => boolean;
  /** Describes what is wrong, or returns undefined if the property holds. */
  readonly check: (view: WorldView) => string | undefined;
  /** Extends the run to give the property more time if it doesn't hold yet (see `engine/overtime.ts`). */
  readonly gracePeriod?: GracePeriod;
  /** Reports a missed deadline as a built-in rule's finding, which doesn't stop the run. Requires `gracePeriod`. */
  readonly asFinding?: {
    readonly rule: RuleFinding['rule'];
    /** Describes the finding, or returns undefined to report an ordinary violation of `property`. */
    readonly describe: (view: WorldView) => Pick<RuleFinding, 'subject' | 'expected' | 'endsRun'> | undefined;
  };
  /**
   * Whether the deadline only appears as an event in the run if it is missed. Set this if an observer already counts
   * the same check.
   */
  readonly isEventOnlyIfMissed?: boolean;
}

/** How long a system is given to recover. */
export interface GracePeriod {
  /** Returns when recovery started, or undefined if it hasn't started yet. */
  readonly sinceMicros: (view: WorldView) => Micros | undefined;
  readonly limitMicros: Micros;
  /**
   * Whether the scenario set the limit explicitly. The default is so long that exceeding it means the system is stuck.
   */
  readonly isExplicit: boolean;
  /** Whether to declare the system stuck early, given the time waited and the events since the missed deadline. */
  readonly isExhausted?: (view: WorldView, waitedMicros: Micros, events: number) => boolean;
}

/** A violation with node names instead of node ids. */
export interface ReportedViolation extends Omit<Violation, 'nodes'> {
  readonly nodes: readonly string[];
}
