/**
 * Checks sequential consistency (Lamport 1979): whether there is a legal order of all operations that respects each
 * client's program order, though not necessarily real time. The problem is NP-complete even for registers, and keys
 * can't be checked independently.
 *
 * The search explores interleavings depth-first, remembering dead ends and taking read-only operations first. Each
 * pending operation is treated as a separate client, since it could take effect at any later time, or never.
 */
import { canonicalText } from '../history/canonical-text.ts';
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
  const clients = [
    ...Map.groupBy(completed, ({ client }) => client).values(),
    ...pending.map((operation) => [operation]),
  ];
  let steps = 0;
  /** How many of each client's operations have been ordered so far. */
  const progress = clients.map(() => 0);
  const initial = { state: specification.initial as unknown, text: canonicalText(specification.initial) };
  const states = new Map(sorted.map(({ key }) => [key, initial]));
  const deadEnds = new Set<string>();

  /** Searches for an order of the remaining operations. */
  function search(): SearchOutcome {
    const observers = takeObservers();
    const outcome = branch();
    for (const client of observers) progress[client]! -= 1;
    return outcome;
  }

  function branch(): SearchOutcome {
    if (clients.every((own, client) => own.slice(progress[client]).every(isPending))) return 'found';
    const configuration = `${progress.join(' ')}|${[...states.values()].map(({ text }) => text).join('|')}`;
    if (deadEnds.has(configuration)) return 'none';
    for (const [client, own] of clients.entries()) {
      const operation = own[progress[client]!];
      if (operation === undefined) continue;
      steps += 1;
      if (steps > maxSteps) return 'out-of-steps';
      const before = states.get(operation.key)!;
      const after = specification.apply(before.state, operation);
      if (after === IMPOSSIBLE) continue;
      states.set(operation.key, { state: after, text: canonicalText(after) });
      progress[client]! += 1;
      const outcome = search();
      if (outcome !== 'none') return outcome;
      progress[client]! -= 1;
      states.set(operation.key, before);
    }
    deadEnds.add(configuration);
    return 'none';
  }

  /** Appends all currently legal read-only operations to the order. Returns their clients, for backtracking. */
  function takeObservers(): number[] {
    const taken: number[] = [];
    for (const [client, own] of clients.entries()) {
      while (progress[client]! < own.length) {
        const operation = own[progress[client]!]!;
        steps += 1;
        const isLegal = specification.apply(states.get(operation.key)!.state, operation) !== IMPOSSIBLE;
        if (!isLegal || !specification.isObserver(operation)) break;
        progress[client]! += 1;
        taken.push(client);
      }
    }
    return taken;
  }

  return search();
}
