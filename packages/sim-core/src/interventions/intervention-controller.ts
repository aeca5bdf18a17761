/**
 * Applies a plan's interventions: changes to individual messages, timers or operations, such as dropping the third vote
 * from n1 to n2. It counts occurrences to find the right one. Most runs have no interventions and don't create a
 * controller.
 */
import type { SimHistory } from '../history/history.ts';
import * as s from '../validation/schema.ts';
import type { OperationId } from '../values/ids.ts';
import { SECOND, type Micros } from '../values/time.ts';
import { INTERVENTIONS, type Intervention } from './intervention.ts';

/** Delay of a timer that never fires: ten years, which is longer than any run. */
const NEVER_MICROS: Micros = 315_360_000 * SECOND;

/** The running count and the interventions for one target, such as one message type on one link. */
export interface Occurrences {
  count: number;
  readonly single: Map<number, Intervention>;
  every: Intervention | undefined;
}

/** The parts of `World` that interventions use. */
interface WorldParts {
  readonly nowMicros: Micros;
  readonly history: SimHistory;
}

export class InterventionController {
  readonly #interventions: readonly Intervention[];
  readonly #endMicros: Micros;
  readonly #world: WorldParts;
  readonly #countsAll: boolean;
  readonly #hasWildcards: boolean;
  /** Keyed by target without the occurrence number, such as `n1>n2 vote`, `n1>n2` or `n1 timer election-timeout`. */
  #occurrences = new Map<string, Occurrences>();
  /** The `on` selectors that have matched a message, timer or operation so far. */
  #matched = new Set<string>();
  /** For each client, the last operation that the plan said to skip. */
  #skipped = new Map<string, OperationId>();

  /** Interventions stop applying at `endMicros`. Throws ContractError if any of them is invalid. */
  constructor(interventions: readonly Intervention[], endMicros: Micros, world: WorldParts, countsAll = false) {
    this.#interventions = interventions;
    this.#endMicros = endMicros;
    this.#world = world;
    this.#countsAll = countsAll;
    this.#hasWildcards = interventions.some(({ on }) => on.endsWith('*'));
    s.checkValue(interventions, INTERVENTIONS, 'plan.interventions');
    for (const intervention of interventions) this.#add(intervention);
  }

  get isEmpty(): boolean {
    return this.#interventions.length === 0;
  }

  /** Whether interventions no longer have an effect. */
  get hasEnded(): boolean {
    return this.#world.nowMicros >= this.#endMicros;
  }

  #add(intervention: Intervention): void {
    const { on } = intervention;
    const end = on.lastIndexOf(' ');
    const name = on.slice(0, end);
    const occurrences = this.#occurrences.getOrInsert(name, { count: 0, single: new Map(), every: undefined });
    if (on.endsWith('*')) occurrences.every = intervention;
    else occurrences.single.set(Number(on.slice(end + 2)), intervention);
  }

  /** Counts one more message, timer or operation with this name, and returns the planned change to it, if any. */
  #next(name: string): Intervention | undefined {
    let occurrences = this.#occurrences.get(name);
    if (occurrences === undefined) {
      if (!this.#countsAll) return undefined;
      occurrences = { count: 0, single: new Map(), every: undefined };
      this.#occurrences.set(name, occurrences);
    }
    occurrences.count += 1;
    const intervention = occurrences.single.get(occurrences.count) ?? occurrences.every;
    if (intervention === undefined || this.#world.nowMicros >= this.#endMicros) return undefined;
    this.#matched.add(intervention.on);
    return intervention;
  }

  /** Call this for every message sent. A selector like `n1>n2 vote #3` takes precedence over one like `n1>n2 *`. */
  nextMessage(from: string, to: string, type: string): Intervention | undefined {
    const single = this.#next(`${from}>${to} ${type}`);
    if (single !== undefined || !this.#hasWildcards) return single;
    return this.#next(`${from}>${to}`) ?? this.#next(from) ?? this.#next(to);
  }

  /** Returns how many times a message was sent or a timer was set. `name` omits the `#N` suffix, as in `n1>n2 vote`. */
  countOf(name: string): number {
    return this.#occurrences.get(name)?.count ?? 0;
  }

  /** Whether this client's messages are being dropped because its current operation is skipped. */
  isSkipping(client: string): boolean {
    const operation = this.#skipped.get(client);
    return operation !== undefined && this.#world.nowMicros < this.#endMicros && this.#world.history.isOpen(operation);
  }

  /** Call this for every timer that is set or reset. Returns its delay. */
  nextTimerDelay(node: string, type: string, delay: Micros): Micros {
    const intervention = this.#next(`${node} timer ${type}`);
    switch (intervention?.action) {
      case undefined:
        return delay;
      case 'now':
        return 0;
      case 'delay':
        return delay + intervention.delayMicros;
      case 'at':
        return Math.max(0, intervention.atMicros - this.#world.nowMicros);
      default:
        return NEVER_MICROS;
    }
  }

  /** Call this for every operation that is invoked. */
  nextOperation(client: string, operation: OperationId): void {
    if (this.#next(`${client} operation`) !== undefined) this.#skipped.set(client, operation);
  }

  /** The `on` selectors, such as `n1>n2 vote #3`, that haven't matched anything. */
  get unmatched(): string[] {
    return this.#interventions.map(({ on }) => on).filter((on) => !this.#matched.has(on));
  }

  save() {
    return { occurrences: this.#occurrences, matched: this.#matched, skipped: this.#skipped };
  }

  load({ occurrences, matched, skipped }: ReturnType<InterventionController['save']>): void {
    this.#occurrences = occurrences;
    this.#matched = matched;
    this.#skipped = skipped;
  }
}
