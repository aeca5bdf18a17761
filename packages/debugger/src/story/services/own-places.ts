/** Finds the line that a story names for a call. A function that makes all requests or queries says little about each. */
import type { SourcePlace } from '@barksim/sim-core';
import type { RunCall } from '../../model/run-activity.ts';

const keyOf = ({ file, line }: SourcePlace): string => `${file}:${line}`;

/** Gives each call its innermost line that makes no other kind of call, or else its first line in another file. */
export function withOwnPlaces(calls: readonly RunCall[]): RunCall[] {
  const stacks = calls.map(({ place, callers = [] }) => (place === undefined ? [] : [place, ...callers]));
  const kindsByPlace = new Map<string, Set<string>>();
  for (const [position, stack] of stacks.entries())
    for (const key of stack.map(keyOf))
      kindsByPlace.set(key, (kindsByPlace.get(key) ?? new Set()).add(calls[position]!.kind));
  const isShared = (place: SourcePlace): boolean => kindsByPlace.get(keyOf(place))!.size > 1;
  return calls.map((call, position) => {
    const stack = stacks[position]!;
    const place = stack.find((each) => !isShared(each)) ?? stack.find(({ file }) => file !== stack[0]!.file);
    return place === undefined ? call : { ...call, place };
  });
}
