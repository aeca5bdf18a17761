/** Defines the interface that all checks implement, and parses a scenario's `checks` option. */
import {
  ContractError,
  type Deadline,
  type Harms,
  type NodeKind,
  type Observer,
  type Plan,
  type GracePeriod,
  type Reporter,
  type WorldView,
} from '@barksim/sim-core';
import * as s from '@barksim/sim-core/schema';
import type { NodeViews } from '../node-view.ts';
import type { Roster } from '../program.ts';
import type { Kit } from './kit.ts';
import type { LivenessOptions } from './liveness.ts';
import type { Property, RunFacts } from './property.ts';

export const CHECKS = s.listOf(s.anything, "a list, such as [always('no debt', (nodes) => …)]");

/**
 * An entry in the `checks` option. Create one with `always`, `eventually`, `at`, `observer`, `liveness`, `raftKit`, or
 * a ready-made check such as `linearizable`. You never need to call it yourself.
 */
// This is a function type so that TypeScript infers `nodes` before the arguments of nested calls such as always().
export interface Check<Views = any, Settings = any> {
  (locate: Locate, types?: { readonly nodes: Views; readonly settings: Settings }): Checker;
  readonly isCheck: true;
}

/** Returns the file and line where the scenario is defined. */
export type Locate = () => string | undefined;

/** Everything that a check adds to a scenario's runs. */
export interface Checker {
  /** The properties that the check can report, if they are known in advance. */
  readonly propertyNames?: readonly string[];
  /** The name used when counting how often the check ran. Default: the property name. */
  readonly countedAs?: string | undefined;
  /** Returns a copy of the check with a different `countedAs`. Only single-property checks support this. */
  readonly countAs?: (name: string) => Checker;
  /** The properties whose violation causes user-visible harm, such as data loss. Default: none. */
  readonly harms?: Harms;
  /** Set if the check verifies the history against a model. The campaign must then give it results to check. */
  readonly historyUse?: Property['historyUse'] | undefined;
  /** Whether a run without a fixed duration continues until the check holds. */
  readonly waits?: boolean;
  /** Whether the check might fail in a shortened run just because the nodes didn't have time to finish their work. */
  readonly needsWholeRun?: boolean;
  /** Set if the check runs a user's condition. `maker` is the function that created it, such as `always()`. */
  readonly condition?: Pick<Property, 'name' | 'expected'> & { readonly maker: string };
  /** Whether the check needs to see events in order. An exhaustive search only provides states. */
  readonly needsEvents?: boolean;
  /** Whether the check goes by the times of operations. An exhaustive search has none, so it skips the check. */
  readonly needsClock?: boolean;
  /** Identifies the check in a run's cache key. Undefined if the check runs user code. */
  readonly cacheKey?: string;
  /** Creates the observer for a run. */
  readonly observe?: (view: WorldView, report: Reporter, run: CheckedRun) => Observer;
  /** Returns a condition that must hold at a virtual time. `observerOf` returns this check's observer for a world. */
  readonly deadline?: (run: CheckedRun, observerOf: (view: WorldView) => Observer | undefined) => Deadline;
  /** Options for the liveness phase, which ends some runs by healing a set of nodes that must then make progress. */
  readonly phase?: LivenessOptions;
  /** Protocol-specific support that comes with the check, such as Raft's `leader` role and election faults. */
  readonly kit?: Kit;
}

/** A run's cluster, as seen by its checks. */
export interface CheckedCluster {
  readonly roster: Roster;
  /** The kind of each node, indexed by node id. */
  readonly nodeKinds: readonly NodeKind[];
  /**
   * Returns the nodes, keyed by group name. Each `NodeView` always reflects its node's current state. `onInterrupted`
   * is called just before each read of a state that a fault has left half updated.
   */
  view(view: WorldView, onInterrupted?: () => void): NodeViews;
}

/** A run, as its checks see it. */
export interface CheckedRun {
  readonly plan: Plan;
  readonly cluster: CheckedCluster;
  readonly facts: RunFacts;
  /** How long the system has to recover. Set even if the run has a fixed duration. */
  readonly gracePeriod: GracePeriod;
  /** False if some faults never end. */
  readonly faultsEnd: boolean;
  /** Wraps a property to detect misspelled names in its condition, such as `state.exposed.ordres`. */
  readonly watch: (property: Property) => Property;
}

/**
 * Creates a check. `read` runs later, when the scenario parses its `checks`, so that errors can include the scenario's
 * file and line.
 */
export function defineCheck(read: (locate: Locate) => Checker): Check {
  return Object.assign(read, { isCheck: true as const });
}

/** A run's checks, in the order they were declared. */
export class CheckList {
  readonly checkers: readonly Checker[];
  readonly kit: Kit | undefined;
  readonly phase: LivenessOptions | undefined;
  readonly waits: boolean;
  readonly harms: Harms;
  readonly historyUse: Checker['historyUse'];

  /** Throws ContractError if the list or one of its checks is invalid. */
  constructor(checks: readonly Check[], locate: Locate) {
    s.checkValue(checks, CHECKS, '`checks`');
    this.checkers = numberDuplicates(checks.map((check, position) => readCheck(check, position, locate)));
    this.#checkNames();
    this.kit = this.#findOnly('kit', 'kit, such as raftKit()');
    this.phase = this.#findOnly('phase', 'liveness()');
    this.waits = this.checkers.some(({ waits }) => waits === true);
    this.harms = Object.assign({}, ...this.checkers.map(({ harms }) => harms));
    this.historyUse = this.checkers.find(({ historyUse }) => historyUse !== undefined)?.historyUse;
  }

  get propertyNames(): string[] {
    return this.checkers.flatMap(({ propertyNames = [] }) => propertyNames);
  }

  /** The names used when counting how often each check ran. */
  get countedNames(): string[] {
    return this.checkers.flatMap(({ countedAs, propertyNames = [] }) => countedAs ?? propertyNames);
  }

  /** Throws ContractError if the two lists differ in a way that affects how a run starts or ends. */
  checkIsLike(other: CheckList): void {
    const isLike = this.kit?.group === other.kit?.group && !this.phase === !other.phase && this.waits === other.waits;
    if (isLike) return;
    throw new ContractError(
      '`checks` includes eventually(), liveness() or a kit such as raftKit() in only some runs. Include them ' +
        'in every run. To turn one off, use `applies` for eventually(), or `ppm: 0` (zero probability) for liveness()',
    );
  }

  /** Throws if two checks have the same name and neither has an `expected` message to tell them apart in reports. */
  #checkNames(): void {
    const names = this.checkers.flatMap(({ condition }) =>
      condition !== undefined && condition.expected === undefined ? [condition.name] : [],
    );
    const repeated = names.find((name, position) => names.indexOf(name) < position);
    if (repeated !== undefined)
      throw new ContractError(`\`checks\` has two checks named '${repeated}': expected a different name for each`);
  }

  #findOnly<Part extends keyof Checker>(part: Part, described: string): Checker[Part] | undefined {
    const [found, ...others] = this.checkers.filter((checker) => checker[part] !== undefined);
    if (others.length > 0) throw new ContractError(`\`checks\` has more than one ${described}: keep only one`);
    return found?.[part];
  }
}

/** Counts checks with the same name separately (`no debt #2`), so that we notice if one of them never runs. */
function numberDuplicates(checkers: readonly Checker[]): Checker[] {
  const counts = new Map<string, number>();
  return checkers.map((checker) => {
    if (checker.countAs === undefined) return checker;
    const name = checker.propertyNames![0]!;
    const number = (counts.get(name) ?? 0) + 1;
    counts.set(name, number);
    return number === 1 ? checker : { ...checker, ...checker.countAs(`${name} #${number}`) };
  });
}

function readCheck(check: Check | undefined, position: number, locate: Locate): Checker {
  if (check?.isCheck === true) return check(locate);
  throw new ContractError(`\`checks[${position}]\` is ${describeMistake(check)}`);
}

function describeMistake(entry: unknown): string {
  if (entry === undefined)
    return "undefined: expected a check; import always() for `checks` from 'barksim', not from 'barksim/inside'";
  if (Array.isArray(entry)) return 'a list: spread it, as in [...checks]';
  if (typeof entry === 'function')
    return "a function: expected a call, such as linearizable(), always('no debt', (nodes) => …) or observer(create)";
  return "not a check: expected a call, such as linearizable() or always('no debt', (nodes) => …)";
}
