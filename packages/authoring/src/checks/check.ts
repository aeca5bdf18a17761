/** The one mechanism behind the option `checks`: what a check is, and how a scenario reads its list. */
import {
  ContractError,
  type Deadline,
  type Harms,
  type NodeKind,
  type Observer,
  type Plan,
  type Patience,
  type Reporter,
  type WorldView,
} from '@barksim/sim-core';
import type { NodeView } from '../node-view.ts';
import type { Roster } from '../program.ts';
import type { Kit } from './kit.ts';
import type { LivenessOptions } from './liveness.ts';
import type { Property, RunFacts } from './property.ts';

/**
 * An entry of the option `checks`: the result of `always`, `eventually`, `at`, `observer`, `liveness`, `raftKit`, or a
 * ready-made check such as `linearizable`. Only `defineScenario` calls it.
 */
// TypeScript infers the arguments of a nested call such as always() after `nodes` only if the call returns a function.
export interface Check<Views = any, Settings = any> {
  (locate: Locate, types?: { readonly nodes: Views; readonly settings: Settings }): Checker;
  readonly isCheck: true;
}

/** Returns the file and line of the scenario. */
export type Locate = () => string | undefined;

/** The parts that a check adds to the runs of a scenario. */
export interface Checker {
  /** The properties that it may report, as far as they are known before a run. */
  readonly propertyNames?: readonly string[];
  /** Set if its count has another name than its property. */
  readonly countedAs?: string | undefined;
  /** Returns the same check with a count of another name. Only for a check of one property. */
  readonly countAs?: (name: string) => Checker;
  /** Those of its properties whose violation is harm. Default: none. */
  readonly harms?: Harms;
  /** Whether a run without a fixed duration goes on until it holds. */
  readonly waits?: boolean;
  /** Whether it may expect work that takes the scenario's usual time, so that it could fail in any shorter run. */
  readonly needsWholeRun?: boolean;
  /** Set if it runs a condition of the user. `maker` is the function that has made it, such as `always()`. */
  readonly condition?: Pick<Property, 'name' | 'expected'> & { readonly maker: string };
  /** Whether it needs the events of a run in their order. An exhaustive search has only states. */
  readonly needsEvents?: boolean;
  /** Identifies it in the key of a cached run. A check with the user's code has none. */
  readonly cacheKey?: string;
  /** Creates the observer of a run. */
  readonly observe?: (view: WorldView, report: Reporter, run: CheckedRun) => Observer;
  /** Returns what must hold at a virtual time. `observerOf` returns what `observe` has created for a world. */
  readonly deadline?: (run: CheckedRun, observerOf: (view: WorldView) => Observer | undefined) => Deadline;
  /** Ends some runs with a liveness phase. */
  readonly phase?: LivenessOptions;
  /** Gives a group roles, faults and words for stories. */
  readonly kit?: Kit;
}

/** The cluster of a run, as its checks see it. */
export interface CheckedCluster {
  readonly roster: Roster;
  /** By node id. */
  readonly nodeKinds: readonly NodeKind[];
  /** Returns the nodes by group. They show the current state at any time. */
  view(view: WorldView): Readonly<Record<string, NodeView | readonly NodeView[]>>;
}

/** A run, as its checks see it. */
export interface CheckedRun {
  readonly plan: Plan;
  readonly cluster: CheckedCluster;
  readonly facts: RunFacts;
  /** The time that the system gets to recover, also if the run has a fixed duration. */
  readonly patience: Patience;
  /** False if some faults never end. */
  readonly faultsEnd: boolean;
  /** Returns the property with a check that notices misspelled names of exposed values. */
  readonly watch: (property: Property) => Property;
}

/** Returns a check. `read` runs when a scenario reads its list, so that a ContractError names the scenario's line. */
export function defineCheck(read: (locate: Locate) => Checker): Check {
  return Object.assign(read, { isCheck: true as const });
}

/** The checks of a run, in the order of the list. */
export class CheckList {
  readonly checkers: readonly Checker[];
  readonly kit: Kit | undefined;
  readonly phase: LivenessOptions | undefined;
  readonly waits: boolean;
  readonly harms: Harms;

  /** Throws ContractError if the list or one of its checks is invalid. */
  constructor(checks: readonly Check[], locate: Locate) {
    if (!Array.isArray(checks))
      throw new ContractError("invalid `checks`: expected a list, such as [always('no debt', (nodes) => …)]");
    this.checkers = countApart(checks.map((check, position) => readCheck(check, position, locate)));
    this.#checkNames();
    this.kit = this.#findOnly('kit', 'kit, such as raftKit()');
    this.phase = this.#findOnly('phase', 'liveness()');
    this.waits = this.checkers.some(({ waits }) => waits === true);
    this.harms = Object.assign({}, ...this.checkers.map(({ harms }) => harms));
  }

  get propertyNames(): string[] {
    return this.checkers.flatMap(({ propertyNames = [] }) => propertyNames);
  }

  /** The names under which runs count the checks. */
  get countedNames(): string[] {
    return this.checkers.flatMap(({ countedAs, propertyNames = [] }) => countedAs ?? propertyNames);
  }

  /** Throws ContractError unless the other list lets a run start and end in the same way. */
  checkIsLike(other: CheckList): void {
    const isLike = this.kit?.group === other.kit?.group && !this.phase === !other.phase && this.waits === other.waits;
    if (isLike) return;
    throw new ContractError(
      '`checks` has eventually(), liveness() or a kit only for some settings: expected them in every run; `applies` and `ppm: 0` turn them off',
    );
  }

  /** A report could not tell which of the conditions is violated. */
  #checkNames(): void {
    const names = this.checkers.flatMap(
      ({ condition }) => (condition?.expected === undefined && condition?.name) || [],
    );
    const repeated = names.find((name, position) => names.indexOf(name) < position);
    if (repeated !== undefined)
      throw new ContractError(`\`checks\` has two checks named '${repeated}': expected a different name for each`);
  }

  #findOnly<Part extends keyof Checker>(part: Part, described: string): Checker[Part] | undefined {
    const [found, ...others] = this.checkers.filter((checker) => checker[part] !== undefined);
    if (others.length > 0) throw new ContractError(`\`checks\` has more than one ${described}: expected one`);
    return found?.[part];
  }
}

/** Numbers the counts of checks that share a name, as in `no debt #2`. One that never runs could hide behind the other. */
function countApart(checkers: readonly Checker[]): Checker[] {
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
    return "undefined: expected a check; import always() for `checks` from 'barksim', and not from 'barksim/inside'";
  if (Array.isArray(entry)) return 'a list: expected its checks, as in [...checks]';
  if (typeof entry === 'function')
    return "a function: expected a call, such as linearizable(), always('no debt', (nodes) => …) or observer(create)";
  return "not a check: expected a call, such as linearizable() or always('no debt', (nodes) => …)";
}
