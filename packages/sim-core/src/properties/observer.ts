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

/** Read-only view of the whole cluster, for observers, deadlines and roles. Do not change the returned objects. */
export interface WorldView {
  readonly nodeCount: number;
  nameOf(node: NodeId): string;
  kindOf(node: NodeId): string;
  /**
   * The state of a node. If the node is down, this is its last state before the crash. It can be inconsistent, because
   * a crash can interrupt a handler.
   */
  stateOf(node: NodeId): any;
  isUp(node: NodeId): boolean;
  isPaused(node: NodeId): boolean;
  /** Number of events that wait for a worker of the node. */
  queueLengthOf(node: NodeId): number;
  /** Number of boots so far, including the first one. */
  bootCountOf(node: NodeId): number;
  /** The disk as the node reads it, including unsynced writes. */
  diskOf(node: NodeId): Disk;
  /** The data that would survive a power loss now. */
  durableDiskOf(node: NodeId): DurableView;
  /** Of a process: the size in bytes of each file that would survive, by path. Slow. Missing in an exhaustive search. */
  durableFileSizesOf?(node: NodeId): Readonly<Record<string, number>>;
  /** Reading of the node's wall clock. */
  wallClockOf(node: NodeId): Micros;
  /** Reading of the node's monotonic clock. */
  monotonicClockOf(node: NodeId): Micros;
  readonly nowMicros: Micros;
  /** The message or timer that the current event handles. Undefined for other events. */
  readonly handled: unknown;
  /** The sender of that message, or -1 if the event does not handle a message. */
  readonly handledFrom: NodeId;
  /** Whether the current event is a sync that has run no handler. It may have released messages, but changes no state. */
  readonly isStateUntouched: boolean;
  /** Number of events executed. */
  readonly eventCount: number;
  readonly history: History;
  /** The faults that have started so far, with node ids instead of roles. A check can excuse a loss by them. */
  readonly startedFaults: readonly AnyFault[];
}

/** A property that does not hold. */
export interface Violation {
  /** Name of the property, such as `raft/election-safety`. */
  readonly property: string;
  /** Absent if the property is a rule. */
  readonly harm?: Harm;
  /** Only for a built-in rule. Tells its findings apart, and is the same in all seeds. */
  readonly title?: string;
  /** Description of the condition that must hold. */
  readonly expected: string;
  /** Description of the observed state. */
  readonly seen: string;
  /** Index of the event after which the property did not hold. The run may have continued until a check found it. */
  readonly eventIndex: number;
  readonly atMicros: Micros;
  /** The nodes involved. */
  readonly nodes: readonly NodeId[];
  /** Index of the other event of a conflict, such as the commit of an entry that a later leader lacks. */
  readonly evidence?: number;
  /** The things that `seen` names, such as a request, as plain data. */
  readonly about?: readonly TraceFact[];
}

/** The events of a violation. */
export interface ViolationEvents {
  /**
   * The event that violated the property, if it is an earlier one. For example, a check of the whole history runs at the
   * end, but the wrong result was returned before. Default: the current event.
   */
  readonly at?: EventPosition | undefined;
  /** Index of the other event of a conflict. The debugger shows it with the violation. */
  readonly evidence?: number;
  /** The things that `seen` names, as plain data. The page marks `{ type: 'entry', index, node }` in its grid of logs. */
  readonly about?: readonly TraceFact[] | undefined;
}

/** Receives the findings of an observer. */
export interface Reporter {
  /** Reports that a property does not hold. The run stops after the current event. */
  violation(property: string, expected: string, seen: string, nodes: readonly NodeId[], events?: ViolationEvents): void;
  /** Counts that an interesting state was reached. The count is part of the coverage. */
  sometimes(name: string): void;
  /** Reports that a check gave up, for example because a search was too large. */
  inconclusive(property: string, reason: string): void;
}

/** Checks properties after every event. */
export interface Observer {
  /** Runs after every event. `node` is the node that the event touched, or -1 if it touched none or several. */
  afterEvent(node: NodeId): void;
  /**
   * Runs when a crash or a disk error has interrupted a handler, before the node goes down. The state shows what the
   * handler did until then, and may be inconsistent. `afterEvent(-1)` follows.
   */
  afterAbort?(node: NodeId): void;
  /** Runs when a message enters the network, before any loss. */
  onSend?(from: NodeId, to: NodeId, message: any): void;
  /** Runs after every boot of a node. */
  onBoot?(node: NodeId): void;
  /** Runs at the end of a run without a violation. */
  atTheEnd?(): void;
  /** Returns how often each of its checks ran, by name. A check that never ran has 0. */
  countChecks?(): Readonly<Record<string, number>>;
  /** Returns the observer's state as plain data. The caller copies it. */
  save(): unknown;
  /** Restores a saved state, in a new world. The observer may keep and change `saved`. */
  load(saved: any): void;
}

/** Creates the observer of a run. */
export type ObserverFactory = (view: WorldView, report: Reporter) => Observer;

/** A property that must hold at a given time, such as progress after all faults have ended. */
export interface Deadline {
  /** Name of the property. */
  readonly property: string;
  /** Its name in `Tested.checks`. Default: the property. */
  readonly countedAs?: string | undefined;
  readonly atMicros: Micros;
  /** Description of the condition that must hold. */
  readonly expected: string;
  /** The subjects of a violation, such as the tables of a query. Stories prefer these. */
  readonly about?: readonly TraceFact[] | undefined;
  /** Whether there is anything to check, such as an operation in the history. Default: true. */
  readonly applies?: (view: WorldView) => boolean;
  /** Returns undefined if the property holds, otherwise what was observed instead. */
  readonly check: (view: WorldView) => string | undefined;
  /** Gives the property more time if it does not hold yet. The run then goes on (`engine/overtime.ts`). */
  readonly patience?: Patience;
  /** Only with `patience`. Lets a miss count as the finding of a built-in rule, which does not stop the run. */
  readonly asFinding?: {
    readonly rule: RuleFinding['rule'];
    /** Returns undefined if the miss violates `property`. */
    readonly describe: (view: WorldView) => Pick<RuleFinding, 'subject' | 'expected' | 'endsRun'> | undefined;
  };
  /** Set if an observer counts its checks. A run in which it holds then has no event for it. */
  readonly isEventOnlyIfMissed?: boolean;
}

/** The time that a system gets to recover. */
export interface Patience {
  /** Returns when the recovery has started, or undefined if it has not. */
  readonly sinceMicros: (view: WorldView) => Micros | undefined;
  readonly limitMicros: Micros;
  /** Whether the scenario has set the limit. Otherwise it is so long that a system which exceeds it is stuck. */
  readonly isBound: boolean;
  /** Whether a system that has had this time, and this many events since it missed the deadline, is stuck already. */
  readonly isExhausted?: (view: WorldView, waitedMicros: Micros, events: number) => boolean;
}

/** A violation with the names of the nodes instead of their ids. */
export interface ReportedViolation {
  readonly property: string;
  /** Absent if the property is a rule. */
  readonly harm?: Harm;
  /** Only for a built-in rule. Tells its findings apart, and is the same in all seeds. */
  readonly title?: string;
  readonly expected: string;
  readonly seen: string;
  readonly eventIndex: number;
  readonly atMicros: Micros;
  readonly nodes: readonly string[];
  /** Index of the other event of a conflict. */
  readonly evidence?: number;
  /** The things that `seen` names, such as a request, as plain data. */
  readonly about?: readonly TraceFact[];
}
