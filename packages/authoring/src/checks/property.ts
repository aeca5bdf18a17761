/** Properties as functions that look at the nodes and the history. */
import type {
  Deadline,
  EventPosition,
  Harm,
  History,
  Micros,
  NodeId,
  Patience,
  Rule,
  WorldView,
} from '@barksim/sim-core';
import type { NodeView } from '../node-view.ts';

/** The history and the last event, for checks that need more than the nodes. */
export interface Moment {
  /** The node that handled the last event. Undefined if the event affected no node, or several nodes. */
  readonly node: NodeView | undefined;
  /** The operations that clients have recorded. */
  readonly history: History;
  /** For checks that compare with earlier states. Empty at the start of a run. Store plain data only. */
  readonly memory: Map<any, any>;
  readonly view: WorldView;
}

/** A condition that must hold. */
export interface Property {
  readonly name: string;
  /** Its name in the counts of checks. Default: the name. */
  readonly countedAs?: string;
  /** The condition that must hold. Default: the name. */
  readonly expected?: string;
  /** The harm that a violation is, such as `loss`. Default: the property is a rule. */
  readonly harm?: Harm;
  /** Whether no later operation can repair a history that violates it. A check at the end may then run earlier too. */
  readonly isPrefixClosed?: boolean;
  /** Whether `name` and `expected` identify it completely, because it calls none of the user's code. */
  readonly isReadyMade?: boolean;
  /** Only for a check with a time, or `eventually`. */
  readonly about?: Deadline['about'];
  /**
   * When to check: after every event, at the end of the run, or at a virtual time, which a run that is cut short may not
   * reach. `eventually`: at the end too, but a run without a fixed duration goes on until the property holds.
   */
  readonly isChecked: 'always' | 'at the end' | 'eventually' | Micros | ((run: RunFacts) => Micros);
  /**
   * Whether there is anything to check, such as a completed operation. Default: true. A campaign in which a property
   * never applies is not a pass.
   */
  applies?(moment: Moment, run: RunFacts): boolean;
  check(nodes: any, moment: Moment, run: RunFacts): Finding | undefined;
}

/** The built-in rules that apply to a run. */
export interface RunRules {
  /** Whether the rule applies to the subject, such as a group. */
  readonly isOn: (rule: Rule, subject?: string) => boolean;
  /** False for the seed `no-faults`. */
  readonly hasDrawnFaults: boolean;
  /** The option `startDate`, in milliseconds since 1970. */
  readonly startDateMillis?: number | undefined;
  /** The group of a kit. Its protocol retries the requests within the group. */
  readonly kitGroup?: string | undefined;
  /** The option `localhost`. A run may lack some of its nodes. */
  readonly localhost?: Readonly<Record<number, string>> | undefined;
}

/** Facts about the scenario that properties need. */
export interface RunFacts extends RunRules {
  /** By group. */
  readonly programs: Readonly<Record<string, object>>;
  readonly faultsEndMicros: Micros;
  /** The planned end. A run with `patience` may go on beyond it. */
  readonly durationMicros: Micros;
  /** Undefined if the run has a fixed duration. */
  readonly patience?: Patience | undefined;
}

/** A violation that a property has found. */
export interface Finding {
  /** Description of the observed state. */
  readonly seen: string;
  /** Default: all nodes that the text names. */
  readonly nodes?: readonly NodeId[];
  /** The event that violates the property, if the check runs later. */
  readonly at?: EventPosition;
  /** Index of the other event of a conflict. */
  readonly evidence?: number;
  /** The things that the violation is about, such as operations. */
  readonly about?: Deadline['about'];
  /** The check gave up, for the reason in `seen`. */
  readonly isUndecided?: true;
}
