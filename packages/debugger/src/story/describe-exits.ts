/** Describes the ends of processes that no fault has killed or asked to stop. */
import type { RunActivity, RunExit } from '../model/run-activity.ts';
import { withRemark } from '../model/run-event.ts';

export interface ToldExit extends RunExit {
  readonly text: string;
  /** Whether every story tells it. It stands for the later exits that are like it. */
  readonly isEssential: boolean;
}

/** Returns the exits up to the event of a violation. Nodes that nobody calls, such as clients, share a line. */
export function describeExits({ exits, calls }: RunActivity, lastIndex: number): ToldExit[] {
  const called = new Set(calls.flatMap(({ node, target }) => (node === target ? [] : target)));
  // The violation itself tells an uncaught error.
  const told = exits.filter(({ eventIndex, isUncaught }) => eventIndex <= lastIndex - Number(isUncaught));
  const keyOf = (exit: RunExit): string => `${called.has(exit.node) ? exit.node : ''} ${describeExit(exit)}`;
  const groups = new Map<string, { readonly first: RunExit; readonly nodes: Set<string> }>();
  for (const exit of told) {
    if (!groups.has(keyOf(exit))) groups.set(keyOf(exit), { first: exit, nodes: new Set() });
    groups.get(keyOf(exit))!.nodes.add(exit.node);
  }
  return told.map((exit) => {
    const { first, nodes } = groups.get(keyOf(exit))!;
    const text = `${exit.node} ${describeExit(exit)}`;
    const others = exit === first ? [...nodes].slice(1) : [];
    return {
      ...exit,
      text: others.length === 0 ? text : withRemark(text, `later also ${others.join(', ')}`),
      isEssential: exit === first,
    };
  });
}

function describeExit({ code, reason }: RunExit): string {
  return `exits with code ${code}${reason === undefined ? '' : `, because ${reason}`}`;
}
