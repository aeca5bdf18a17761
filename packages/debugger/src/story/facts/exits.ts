/** Chooses and describes the ends of processes that no fault has killed or asked to stop. */
import { textAt } from '@barksim/sim-core';
import { listIn } from '../../model/message-fates.ts';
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
  const groups = new Map<string, RunExit[]>();
  for (const exit of told) listIn(groups, keyOf(exit)).push(exit);
  return told.map((exit) => {
    const alike = groups.get(keyOf(exit))!;
    const isEssential = exit === alike[0];
    const nodes = new Set(isEssential ? alike.map(({ node }) => node) : []);
    return { ...exit, type: 'own-exit', isEssential, others: [...nodes].slice(1) };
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
