/**
 * Checks sequential consistency (Lamport 1979): whether there is a legal order of all operations that respects each
 * client's program order, though not necessarily real time. The problem is NP-complete even for registers, and keys
 * can't be checked independently.
 *
 * The search explores interleavings depth-first, remembering dead ends and taking read-only operations first. Each
 * pending operation is treated as a separate client, since it could take effect at any later time, or never.
 */
import { canonicalText } from '../history/canonical-text.ts';
import { groupBy } from '../history/group-by.ts';
import { byInvocation, isPending, type Operation } from '../history/operation.ts';
import type { SearchOutcome } from '../linearizability/linearization-search.ts';
import { IMPOSSIBLE, type Specification } from '../models/specification.ts';

/** Searches for a sequentially consistent order. `specification` describes the behavior of a single key. */
export function searchSequentialOrder(
  operations: readonly Operation[],
  specification: Specification,
  maxSteps: number,
): SearchOutcome {
  const sorted = operations.toSorted(byInvocation);
  const completed = sorted.filter((operation) => !isPending(operation));
  const pending = sorted.filter((operation) => isPending(operation) && !specification.isObserver(operation));
  const clients = [...groupBy(completed, ({ client }) => client).values(), ...pending.map((operation) => [operation])];
  return new SequentialSearch(clients, specification, maxSteps).run();
}

class SequentialSearch {
  readonly #clients: readonly (readonly Operation[])[];
  readonly #specification: Specification;
  readonly #maxSteps: number;
  #steps = 0;
  /** How many of each client's operations have been ordered so far. */
  readonly #progress: number[];
  /** State of each key, with its canonical text. */
  readonly #states = new Map<unknown, { readonly state: unknown; readonly text: string }>();
  readonly #deadEnds = new Set<string>();

  constructor(clients: readonly (readonly Operation[])[], specification: Specification, maxSteps: number) {
    this.#clients = clients;
    this.#specification = specification;
    this.#maxSteps = maxSteps;
    this.#progress = clients.map(() => 0);
    const initial = { state: specification.initial as unknown, text: canonicalText(specification.initial) };
    for (const operations of clients) for (const { key } of operations) this.#states.set(key, initial);
  }

  /** Searches for an order of the remaining operations. */
  run(): SearchOutcome {
    const observers = this.#takeObservers();
    const outcome = this.#branch();
    if (outcome !== 'found') for (const client of observers) this.#progress[client]! -= 1;
    return outcome;
  }

  #branch(): SearchOutcome {
    const clients = this.#clients;
    const progress = this.#progress;
    const states = this.#states;
    if (clients.every((operations, client) => operations.slice(progress[client]).every(isPending))) return 'found';
    const configuration = `${progress.join(' ')}|${[...states.values()].map(({ text }) => text).join('|')}`;
    if (this.#deadEnds.has(configuration)) return 'none';
    for (const [client, operations] of clients.entries()) {
      const operation = operations[progress[client]!];
      if (operation === undefined) continue;
      this.#steps += 1;
      if (this.#steps > this.#maxSteps) return 'out-of-steps';
      const before = states.get(operation.key)!;
      const after = this.#specification.apply(before.state, operation);
      if (after === IMPOSSIBLE) continue;
      states.set(operation.key, { state: after, text: canonicalText(after) });
      progress[client]! += 1;
      const outcome = this.run();
      if (outcome !== 'none') return outcome;
      progress[client]! -= 1;
      states.set(operation.key, before);
    }
    this.#deadEnds.add(configuration);
    return 'none';
  }

  /** Appends all currently legal read-only operations to the order. Returns their clients, for backtracking. */
  #takeObservers(): number[] {
    const progress = this.#progress;
    const taken: number[] = [];
    for (const [client, operations] of this.#clients.entries()) {
      while (progress[client]! < operations.length) {
        const operation = operations[progress[client]!]!;
        this.#steps += 1;
        const { state } = this.#states.get(operation.key)!;
        const isLegal = this.#specification.apply(state, operation) !== IMPOSSIBLE;
        if (!isLegal || !this.#specification.isObserver(operation)) break;
        progress[client]! += 1;
        taken.push(client);
      }
    }
    return taken;
  }
}
