/** Types for properties, which are functions of the nodes and the history. */
import type {
  Deadline,
  EventPosition,
  Harm,
  History,
  HistoryUse,
  Micros,
  NodeId,
  GracePeriod,
  Rule,
  WorldView,
} from '@barksim/sim-core';
import type { NodeView } from '../node-view.ts';

/** The client operation history and the last event, for checks that need more than the nodes. */
export interface Moment {
  /** The node that handled the last event. Undefined if the event affected no node, or several nodes. */
  readonly node: NodeView | undefined;
  /** The operations that clients have recorded. */
  readonly history: History;
  /** Scratch space for checks that compare against earlier states. Empty at the start of each run. Plain data only. */
  readonly memory: Map<any, any>;
  readonly view: WorldView;
}

/** A condition that must hold. */
export interface Property {
  readonly name: string;
  /** The name used when counting how often the check ran. Default: `name`. */
  readonly countedAs?: string;
  /** Describes the property in reports. Default: `name`. */
  readonly expected?: string;
  /** The user-visible harm that a violation causes, such as `loss`. Omit it for an internal invariant. */
  readonly harm?: Harm;
  /** Whether an invalid history stays invalid as operations are added. If so, the check can also run before the end. */
  readonly isPrefixClosed?: boolean;
  /** See `Checker.needsClock`. */
  readonly needsClock?: boolean;
  /** See `Checker.historyUse`. */
  readonly historyUse?: (run: RunFacts) => HistoryUse;
  /** Whether the property runs no user code, so that `name` and `expected` fully identify it. */
  readonly isReadyMade?: boolean;
  /** The data involved in a violation, such as a query's tables. Only used by `at` and `eventually`. */
  readonly about?: Deadline['about'];
  /**
   * When to check: after every event, at the end of the run, or at a virtual time (which a shortened run may not
   * reach). `eventually` also checks at the end, but a run without a fixed duration continues until the property holds.
   */
  readonly isChecked: 'always' | 'at the end' | 'eventually' | Micros | ((run: RunFacts) => Micros);
  /**
   * Whether there is anything to check, such as a completed operation. Default: true. A campaign doesn't pass if one of
   * its properties never applies.
   */
  applies?(moment: Moment, run: RunFacts): boolean;
  check(nodes: any, moment: Moment, run: RunFacts): Finding | undefined;
}

/** The built-in rules that apply to a run. */
export interface RunRules {
  /** Whether a built-in rule is enabled. A rule can be disabled for just one `subject`, such as a group name. */
  readonly isOn: (rule: Rule, subject?: string) => boolean;
  /** Whether the run may have faults. Only false for the `no-faults` seed, and only if its plan lists no faults. */
  readonly hasDrawnFaults: boolean;
  /** The `startDate` option, in milliseconds since 1970. */
  readonly startDateMillis?: number | undefined;
  /**
   * The node group that a protocol check such as `raftKit` covers, if any. Its nodes retry their requests to each
   * other, so it isn't a violation if a shutdown cuts one off.
   */
  readonly kitGroup?: string | undefined;
  /** The `localhost` option. It may mention nodes that don't exist in this run. */
  readonly localhost?: Readonly<Record<number, string>> | undefined;
}

/** A run's programs, timing and enabled rules, which are passed to each property's check. */
export interface RunFacts extends RunRules {
  /** Each group's program. */
  readonly programs: Readonly<Record<string, object>>;
  readonly faultsEndMicros: Micros;
  /** The planned duration. A run with a `gracePeriod` may last longer. */
  readonly durationMicros: Micros;
  /** How long the system has to recover. Undefined if the run has a fixed duration. */
  readonly gracePeriod?: GracePeriod | undefined;
}

/** A violation found by a property's check. */
export interface Finding {
  /** Description of the observed state. */
  readonly seen: string;
  /** The nodes involved. Default: all nodes mentioned in `seen`. */
  readonly nodes?: readonly NodeId[];
  /** The event that violated the property, if it happened before the check ran. */
  readonly at?: EventPosition;
  /** The index of an earlier event that conflicts with the violating one. */
  readonly evidence?: number;
  /** The data involved in the violation, such as the conflicting operations. */
  readonly about?: Deadline['about'];
  /** Set if the check gave up. `seen` then contains the reason. */
  readonly isUndecided?: true;
}
