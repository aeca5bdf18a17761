/** Chooses and describes the ends of processes that no fault has killed or asked to stop. */
import { textAt } from '@barksim/sim-core';
import type { RunActivity, RunExit } from '../../model/run-activity.ts';
import type { EventSentence } from '../../model/run-event.ts';
import { describeProgramEnd } from '../../rendering/trace-lines.ts';

export interface ToldExit extends RunExit {
  readonly type: 'own-exit';
  /** Whether every story tells it. It stands for the later exits that are like it. */
  readonly isEssential: boolean;
  /** The other nodes among these later exits. */
  readonly others: readonly string[];
}

/** Returns the exits up to the event of a violation. Nodes that nobody calls, such as clients, share a line. */
export function listExits({ exits, calls }: RunActivity, lastIndex: number): ToldExit[] {
  const called = new Set(calls.flatMap(({ node, target }) => (node === target ? [] : target)));
  // The violation itself tells an uncaught error, but not what has begun the work.
  const told = exits.filter(
    ({ eventIndex, isUncaught, place, request }) => eventIndex <= lastIndex - Number(isUncaught && !place && !request),
  );
  const keyOf = ({ node, code, reason, place }: RunExit): string =>
    JSON.stringify([called.has(node) && node, code, reason, place]);
  const groups = new Map<string, { readonly first: RunExit; readonly nodes: Set<string> }>();
  for (const exit of told) {
    if (!groups.has(keyOf(exit))) groups.set(keyOf(exit), { first: exit, nodes: new Set() });
    groups.get(keyOf(exit))!.nodes.add(exit.node);
  }
  return told.map((exit) => {
    const { first, nodes } = groups.get(keyOf(exit))!;
    const isEssential = exit === first;
    return { ...exit, type: 'own-exit', isEssential, others: isEssential ? [...nodes].slice(1) : [] };
  });
}

export function describeExit({ node, code, reason, place, others }: ToldExit): EventSentence {
  return {
    node,
    text: `${node} ${describeProgramEnd({ type: 'exit', code })}${reason === undefined ? '' : `, because ${textAt(reason, place)}`}`,
    ...(place && { mentions: [place] }),
    remarks: others.length === 0 ? [] : [`later also ${others.join(', ')}`],
  };
}
