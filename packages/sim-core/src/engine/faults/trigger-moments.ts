/** The trigger conditions that work for any protocol: sending a message, and changing a state field. */
import type { Moments, MomentWatcher } from '../../contract/node-kind.ts';

/** The prefix of the trigger condition `sends:TYPE`, which is met when a node sends a message of that type. */
export const SENDS = 'sends:';

/**
 * Functions that compare a state field before and after an event. A truthy result meets the trigger condition.
 * `changes` returns the new value as a string, so that a change to false or undefined also counts.
 */
const COMPARISONS: Readonly<Record<string, (before: unknown, after: unknown) => unknown>> = {
  changes: (before, after) => !Object.is(before, after) && String(after),
  grows: (before, after) => (after as number) > (before as number),
  shrinks: (before, after) => (after as number) < (before as number),
};

/** Parses a trigger condition on a state field, such as `grows:log`. Returns undefined for other conditions. */
export function findStateMoment(name: string): Moments[string] | undefined {
  const [, comparison, field] = /^(changes|grows|shrinks):(.+)$/.exec(name) ?? [];
  if (field === undefined) return undefined;
  const path = field.split('.');
  const read = (state: any): unknown => {
    const value = measure(path.reduce((part, key) => part?.[key], state));
    // Compare objects by key count, because their identity depends on whether handlers run through Immer.
    return typeof value === 'object' && value !== null ? Object.keys(value).length : value;
  };
  return () => watchChanges(read, COMPARISONS[comparison!]!);
}

/** Returns a watcher that compares the result of `read` between events. The first call sets the baseline. */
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

/** Returns a collection's size. Other values are returned unchanged. */
function measure(value: unknown): unknown {
  if (typeof value !== 'object') return value;
  if (Array.isArray(value) || value instanceof Uint8Array) return value.length;
  return value instanceof Map || value instanceof Set ? value.size : value;
}
