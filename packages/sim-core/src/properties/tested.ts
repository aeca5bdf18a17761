/** Tracks what a run tested: what the nodes did and how often each check ran. Tracking never affects the run. */
import { grouped } from '../values/counts.ts';
import type { AddedCounts } from '../values/extension-types.ts';
import type { NodeId } from '../values/ids.ts';

export type Counts = Readonly<Record<string, number>>;

/** Counts of the operations that followed a restart, as seen by a history check. */
export interface CheckedHistory {
  /** The operations that started and ended after the restart, counted by kind and then by outcome. */
  readonly operations: Readonly<Record<string, Counts>>;
  /** How often one of those operations `read` data from before the restart, and how often it stayed `unread`. */
  readonly data: Counts;
}

/** Counts of what one or more runs tested. */
export interface Tested extends AddedCounts {
  /** Each node's activity, keyed by group and then by node name. */
  readonly nodes: Readonly<Record<string, Readonly<Record<string, NodeActivity>>>>;
  /** Number of events that nodes have handled. */
  readonly events: number;
  /** How many times each check ran. Declared checks that never ran have a count of 0. */
  readonly checks: Counts;
  /** For each check, the number of runs that were cut short before it could run. */
  readonly skipped: Counts;
  /** Number of runs in which clients `read` data that they had written, and of runs in which it stayed `unread`. */
  readonly readBacks?: Counts;
  /** The operations after each node's last restart, keyed by group. Omits restarts before the first write. */
  readonly afterRestarts?: Readonly<Record<string, CheckedHistory>>;
  /** Number of test cases that were skipped because the campaign had no time budget set. */
  readonly deferredSeeds?: number;
}

export interface NodeActivity {
  readonly boots: number;
  /** The operations that the node recorded in the history, counted by kind and then by outcome. */
  readonly operations: Readonly<Record<string, Counts>>;
  /** The requests that a process made, counted by target group or host and then by outcome. */
  readonly requests: Readonly<Record<string, Counts>>;
  /** How many times a process exchanged data, changed a file, ran a check or exposed a value. */
  readonly actions?: number;
}

export const NOTHING_TESTED: Tested = { nodes: {}, events: 0, checks: {}, skipped: {} };

/** The initial outcome of every request. */
const NO_RESPONSE = 'no response';

/**
 * The outcome of a request to a port that nothing is listening on. It includes the port, so each is counted separately.
 */
export type Refusal = `refused:${string}`;

/** Returns the outcome for a refused connection. For a Unix socket, pass its path as the port. */
export function refusalAt(port: number | string): Refusal {
  return `refused:${port}`;
}

/** Returns the port from a `Refusal`, or undefined for any other outcome. */
export function refusedPortOf(outcome: string): string | undefined {
  return /^refused:(.*)/s.exec(outcome)?.[1];
}

/** Adds two trees of counts, such as two `Tested` objects. */
export function addCounts<Tree extends object>(left: Tree, right: Tree): Tree {
  return new CountSum<Tree>().add(left).add(right).result();
}

/** Sums many trees of counts. Unlike `addCounts`, it doesn't copy the running total each time. */
export class CountSum<Tree extends object> {
  readonly #sums = new Map<string, number | CountSum<object>>();

  add(tree: Tree): this {
    for (const key of Object.keys(tree)) {
      const value: any = tree[key as keyof Tree];
      const before: any = this.#sums.get(key);
      if (typeof value === 'number') this.#sums.set(key, (before ?? 0) + value);
      else if (before === undefined) this.#sums.set(key, new CountSum().add(value));
      else before.add(value);
    }
    return this;
  }

  result(): Tree {
    const sums = Array.from(this.#sums, ([key, sum]) => [key, typeof sum === 'number' ? sum : sum.result()]);
    return Object.fromEntries(sums) as Tree;
  }
}

/** Cache of `effect/<kind>` names. A lossy link counts its effect thousands of times. */
const effectNames = new Map<string, string>();
const nameEffect = (kind: string): string => `effect/${kind}`;

/** The counters for a run in progress. */
export class Tally {
  readonly checks = new Map<string, number>();
  /** How many times each named situation has occurred. */
  readonly coverage = new Map<string, number>();
  /** Number of events caused by faults, deadlines and the liveness phase. */
  engineEvents = 0;
  /** See `RunReport.extraWork`. */
  extraWork = 0;
  readonly actions = new Map<NodeId, number>();
  /** Counters kept by the scenario's extension. */
  added: AddedCounts = {};
  readonly #requests = new Map<NodeId, Map<string, Map<string, number>>>();

  sometimes(name: string): void {
    increase(this.coverage, name);
  }

  /** Counts one effect of a fault of this kind. Coverage reports it as `effect/<kind>`. */
  countEffect(kind: string): void {
    this.sometimes(effectNames.getOrInsertComputed(kind, nameEffect));
  }

  effectsOf(kind: string): number {
    return this.coverage.get(nameEffect(kind)) ?? 0;
  }

  /** Records that a check ran. Pass a count of 0 to just declare the check. */
  countCheck(name: string, count = 1): void {
    increase(this.checks, name, count);
  }

  /** Counts a new request as unanswered, and returns a function that updates its outcome. */
  countRequest(from: NodeId, target: string): (outcome: string) => void {
    const targets = this.#requests.getOrInsertComputed(from, () => new Map());
    const outcomes = targets.getOrInsertComputed(target, () => new Map());
    let counted = NO_RESPONSE;
    increase(outcomes, counted);
    return (outcome) => {
      increase(outcomes, counted, -1);
      increase(outcomes, (counted = outcome));
    };
  }

  requestsOf(node: NodeId): NodeActivity['requests'] {
    const occurred = (outcomes: ReadonlyMap<string, number>): Counts =>
      Object.fromEntries([...outcomes].filter(([, count]) => count > 0));
    return Object.fromEntries([...(this.#requests.get(node) ?? [])].map(([target, all]) => [target, occurred(all)]));
  }
}

export function increase<Key>(counts: Map<Key, number>, key: Key, by = 1): void {
  counts.set(key, (counts.get(key) ?? 0) + by);
}

const NO_ACTIVITY: NodeActivity = { boots: 0, operations: {}, requests: {} };

export function totalActivity(nodes: readonly NodeActivity[]): NodeActivity {
  return nodes.reduce(addCounts, NO_ACTIVITY);
}

export function activityOfGroups({ nodes }: Tested): [group: string, activity: NodeActivity][] {
  return Object.entries(nodes).map(([group, members]) => [group, totalActivity(Object.values(members))]);
}

/** Returns text such as `ok: 1,200, no response: 3`, with the most frequent outcome first. */
export function describeOutcomes(outcomes: Counts): string {
  return Object.entries(outcomes)
    .sort(([leftName, left], [rightName, right]) => right - left || (leftName < rightName ? -1 : 1))
    .map(([outcome, count]) => `${describeOutcome(outcome)}: ${grouped(count)}`)
    .join(', ');
}

function describeOutcome(outcome: string): string {
  const port = refusedPortOf(outcome);
  return port === undefined ? outcome : `refused at port ${port}`;
}

/** Whether the nodes did nothing at all, either at startup or in response to an event. */
export function isEmptyRun(tested: Tested): boolean {
  return tested.events === 0 && activityOfGroups(tested).every(([, { actions = 0 }]) => actions === 0);
}
