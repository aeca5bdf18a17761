/** Selects the process exits that weren't caused by a fault killing or stopping the process. */
import type { RunActivity, RunExit } from '../../model/run-activity.ts';

export interface StoryExit extends RunExit {
  readonly type: 'own-exit';
  /** Whether this is the first of a group of similar exits, and so represents them in the failure report. */
  readonly isEssential: boolean;
  /** The other nodes that later exited in the same way. */
  readonly others: readonly string[];
}

/**
 * Returns the exits up to event `lastIndex`, grouping similar ones. A group only spans several nodes if they receive no
 * requests, as is typical of clients.
 */
export function listExits({ exits, calls }: RunActivity, lastIndex: number): StoryExit[] {
  const called = new Set(calls.flatMap(({ node, target }) => (node === target ? [] : target)));
  // The violation already reports an uncaught error, so keep that exit only if it adds a source line or request.
  const shown = exits.filter(
    ({ eventIndex, isUncaught, place, request }) => eventIndex <= lastIndex - Number(isUncaught && !place && !request),
  );
  const keyOf = ({ node, code, reason, place }: RunExit): string =>
    JSON.stringify([called.has(node) && node, code, reason, place]);
  const groups = Map.groupBy(shown, keyOf);
  return shown.map((exit) => {
    const alike = groups.get(keyOf(exit))!;
    const isEssential = exit === alike[0];
    const nodes = new Set(isEssential ? alike.map(({ node }) => node) : []);
    return { ...exit, type: 'own-exit', isEssential, others: [...nodes].slice(1) };
  });
}
