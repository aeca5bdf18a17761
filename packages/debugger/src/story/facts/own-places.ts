/** Picks the source line to cite for each call. A helper that makes every request or query isn't a useful location. */
import type { SourcePlace } from '@barksim/sim-core';
import type { RunCall } from '../../model/run-activity.ts';

const keyOf = ({ file, line }: SourcePlace): string => `${file}:${line}`;

/**
 * Attributes each call to the most specific line on its stack, which skips shared helpers. That is the line involved in
 * the fewest kinds of calls across the run. The innermost frame wins ties.
 */
export function withOwnPlaces(calls: readonly RunCall[]): RunCall[] {
  const stacks = calls.map(({ place, callers = [] }) => (place === undefined ? [] : [place, ...callers]));
  const kindsByPlace = new Map<string, Set<string>>();
  for (const [position, stack] of stacks.entries())
    for (const key of stack.map(keyOf))
      kindsByPlace.set(key, (kindsByPlace.get(key) ?? new Set()).add(calls[position]!.kind));
  const countKinds = (place: SourcePlace): number => kindsByPlace.get(keyOf(place))!.size;
  return calls.map((call, position) => {
    const [place] = stacks[position]!.toSorted((left, right) => countKinds(left) - countKinds(right));
    return place === undefined ? call : { ...call, place };
  });
}
