/** Moments are what triggers wait for. A kit names some. All other ones follow from messages and from the state. */
import type { Moments, MomentWatcher } from '../../contract/node-kind.ts';

/** The prefix of the moment at which a node sends a message. Its type follows. */
export const SENDS = 'sends:';

/** `changes` returns the text of the value, because a value that becomes false or undefined has changed too. */
const COMPARISONS: Readonly<Record<string, (before: unknown, after: unknown) => unknown>> = {
  changes: (before, after) => !Object.is(before, after) && String(after),
  grows: (before, after) => (after as number) > (before as number),
  shrinks: (before, after) => (after as number) < (before as number),
};

/** Returns the function that creates watchers for a moment such as `grows:log`, or undefined for another name. */
export function findStateMoment(name: string): Moments[string] | undefined {
  const [, comparison, field] = /^(changes|grows|shrinks):(.+)$/.exec(name) ?? [];
  if (field === undefined) return undefined;
  const path = field.split('.');
  const read = (state: any): unknown => {
    const value = measure(path.reduce((part, key) => part?.[key], state));
    // The identity of an object would depend on how handlers run.
    return typeof value === 'object' && value !== null ? Object.keys(value).length : value;
  };
  return () => watchChanges(read, COMPARISONS[comparison!]!);
}

/** Returns a watcher that compares what `read` returns before and after each event. The first state is no change. */
export function watchChanges<Value>(
  read: (state: any) => Value,
  compare: (before: Value, after: Value) => unknown,
): MomentWatcher {
  let last: { value: Value } | undefined;
  return (state) => {
    const after = read(state);
    const before = (last ??= { value: after }).value;
    last.value = after;
    return compare(before, after);
  };
}

/** Returns the number of items of a collection, and any other value as it is. */
function measure(value: unknown): unknown {
  if (typeof value !== 'object') return value;
  if (Array.isArray(value) || value instanceof Uint8Array) return value.length;
  return value instanceof Map || value instanceof Set ? value.size : value;
}
