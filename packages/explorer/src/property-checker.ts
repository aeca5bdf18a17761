/** Checks a scenario's properties against the states that a search visits. */
import {
  ContractError,
  type Deadline,
  type Disk,
  type DurableView,
  type History,
  type Micros,
  type NodeId,
  type NodeSpec,
  type Observer,
  type OperationRecord,
  type ExploreScope,
  type WorldView,
} from '@barksim/sim-core';
import type { Histories } from './histories.ts';
import type { StepViolation } from './node-run.ts';
import type { NodeStates } from './node-states.ts';
import { encode } from './plain-data.ts';
import { durableView, SearchDisk } from './search-disk.ts';
import type { StateSpaceOptions } from './state-space.ts';
import { StateTable } from './state-table.ts';
import { notSymmetric, type Permutation } from './symmetry.ts';

/** Checks properties in a search state. Every node in that state must have booted. */
export class PropertyChecker {
  readonly #view: SearchView;
  readonly #scope: ExploreScope;
  readonly #permutations: readonly Permutation[];
  readonly #observer: Observer | undefined;
  readonly #deadlines: readonly Deadline[];
  readonly #checked: StateTable;
  readonly #key: Int32Array;
  readonly #checkedHistories = new Set<number>([0]);
  readonly #firstMemory: string;
  #finding: StepViolation | undefined;

  constructor({ spec, scope, nodes, histories }: StateSpaceOptions, permutations: readonly Permutation[], end: Micros) {
    this.#view = new SearchView(spec.nodes, nodes, histories, end);
    this.#scope = scope;
    this.#permutations = permutations;
    this.#observer = spec.observer?.(this.#view, {
      violation: (property, _expected, seen) => void (this.#finding ??= { property, seen }),
      sometimes() {},
      inconclusive() {},
    });
    this.#firstMemory = encode(this.#observer?.save());
    this.#deadlines = spec.deadlines ?? [];
    // A key consists of the node states, the history, and the node that handled the event.
    this.#checked = new StateTable(spec.nodes.length + 2);
    this.#key = new Int32Array(spec.nodes.length + 2);
  }

  /** Throws ContractError if a check keeps its own state, since that would mix up data from different runs. */
  assertStateless(): void {
    if (encode(this.#observer?.save()) === this.#firstMemory) return;
    throw new ContractError(
      'a check keeps its own state, but in an exhaustive search, checks may only look at node states and the history',
    );
  }

  /** Returns the violation in this state, if any. `node` is the node that handled the last event. */
  check(state: Int32Array, node: NodeId): StepViolation | undefined {
    const observer = this.#observer;
    if (observer === undefined) return undefined;
    const key = this.#key;
    const historyAt = this.#view.nodeCount;
    for (let at = 0; at <= historyAt; at += 1) key[at] = state[at]!;
    key[historyAt + 1] = node;
    if (!this.#checked.add(key)) return undefined;
    return this.#checkWithImages(state, (nodes) => this.#observe(observer, nodes?.[node] ?? node, state[historyAt]!));
  }

  #observe(observer: Observer, node: NodeId, history: number): StepViolation | undefined {
    observer.afterEvent(node);
    if (!this.#checkedHistories.has(history)) {
      this.#checkedHistories.add(history);
      if (this.#finding === undefined) observer.atTheEnd?.();
    }
    const finding = this.#finding;
    this.#finding = undefined;
    return finding;
  }

  /** Returns the first end-of-run property that this state violates, if any. */
  checkEnd(state: Int32Array): StepViolation | undefined {
    return this.#checkWithImages(state, () => {
      for (const { property, check } of this.#deadlines) {
        const seen = check(this.#view);
        if (seen !== undefined) return { property, seen };
      }
      return undefined;
    });
  }

  /** Whether the scenario lets the search continue from this state, or from a symmetric equivalent. */
  isWithin(state: Int32Array): boolean {
    const { isWithin } = this.#scope;
    if (isWithin === undefined) return true;
    return (
      isWithin(this.#view.show(state)) ||
      this.#permutations.some((permutation) => isWithin(this.#showImage(state, permutation)))
    );
  }

  /**
   * Checks a state. The search skips states that only differ by swapping interchangeable nodes, so this checks those
   * too, and throws if the state passes but one of them fails.
   */
  #checkWithImages(
    state: Int32Array,
    check: (nodes?: readonly NodeId[]) => StepViolation | undefined,
  ): StepViolation | undefined {
    this.#view.show(state);
    const finding = check();
    if (finding !== undefined) return finding;
    for (const permutation of this.#permutations) {
      this.#showImage(state, permutation);
      const property = check(permutation.nodes)?.property;
      if (property !== undefined) throw notSymmetric(`'${property}' depends on node ids`);
    }
    return undefined;
  }

  #showImage(state: Int32Array, { nodes, states }: Permutation): WorldView {
    const image = state.slice(0, nodes.length + 1);
    for (const [node, place] of nodes.entries()) image[place] = states[state[node]!]!;
    return this.#view.show(image);
  }
}

/** Presents a search state to checks as if it belonged to an ordinary run. */
class SearchView implements WorldView {
  readonly nodeCount: number;
  readonly nowMicros: Micros;
  readonly handled = undefined;
  readonly handledFrom = -1;
  readonly isStateUntouched = false;
  readonly eventCount = 0;
  readonly history: History;
  readonly #nodes: readonly NodeSpec[];
  readonly #states: NodeStates;
  #shown: Int32Array = new Int32Array();

  constructor(nodes: readonly NodeSpec[], states: NodeStates, histories: Histories, nowMicros: Micros) {
    this.nodeCount = nodes.length;
    this.nowMicros = nowMicros;
    this.#nodes = nodes;
    this.#states = states;
    this.history = liveHistory(() => histories.operationsOf(this.#shown[this.nodeCount] ?? 0));
  }

  show(state: Int32Array): this {
    this.#shown = state;
    return this;
  }

  nameOf = (node: NodeId): string => this.#nodes[node]!.name;
  kindOf = (node: NodeId): string => this.#nodes[node]!.program.kind;
  stateOf = (node: NodeId): unknown => this.#states.snapshotOf(this.#shown[node]!).state;
  isUp = (): boolean => true;
  isInterrupted = (): boolean => false;
  hasStoppedItself = (): boolean => false;
  isLost = (): boolean => false;
  isPaused = (): boolean => false;
  queueLengthOf = (): number => 0;
  lastTimerDelayOf = (): Micros => 0;
  readonly startedFaults = [];
  bootCountOf = (): number => 1;
  diskOf = (node: NodeId): Disk => new SearchDisk(this.#states.snapshotOf(this.#shown[node]!).disk);
  wallClockOf = (): Micros => 0;
  monotonicClockOf = (): Micros => 0;

  durableDiskOf(node: NodeId): DurableView {
    const { disk, earlier: [durable = disk] = [] } = this.#states.snapshotOf(this.#shown[node]!);
    return durableView(durable);
  }
}

/** Returns a live view of the current state's history, because observers hold on to this object. */
function liveHistory(read: () => readonly OperationRecord[]): History {
  return {
    get operations() {
      return read();
    },
    get ended() {
      return read().filter(({ outcome }) => outcome !== 'open');
    },
    get endedCount() {
      return this.ended.length;
    },
    get invokedCount() {
      return read().length;
    },
    forgetEnded() {},
  };
}
