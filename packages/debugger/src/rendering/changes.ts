/**
 * Describes a state change from its Immer patches. A patch contains only the new value, so the old value is read from
 * the state before the event.
 */
import type { StateChange } from '@barksim/sim-core';
import { lookUp } from '@barksim/sim-core/internal';
import type { Palette } from './palette.ts';
import { formatPath, maskAt, type Mask } from './paths.ts';
import { toKey, type ValueOptions } from './short-values.ts';
import { inOneLine } from './values.ts';

export interface ChangeLine {
  readonly path: string;
  /** Undefined if the value is new. */
  readonly before: string | undefined;
  /** Undefined if the value was removed. */
  readonly after: string | undefined;
}

const VALUE_WIDTH = 80;

export function describeChange(change: StateChange, mask: Mask, ids?: ValueOptions['ids']): ChangeLine[] {
  return change.patches.flatMap((patch) => {
    const steps = patch.path.map((step) => (typeof step === 'string' ? toKey(step) : step));
    const show = (value: unknown): string =>
      ids?.nameOfValue(steps, value) ?? inOneLine(maskAt(mask, patch.path, value), VALUE_WIDTH);
    const parent = lookUp(change.before, patch.path.slice(0, -1));
    if (parent.found && parent.value instanceof Set)
      return [setChange(patch.path.slice(0, -1), patch.op, show(patch.value))];
    if (parent.found && Array.isArray(parent.value) && patch.path.at(-1) === 'length') {
      const path = patch.path.slice(0, -1);
      return removedEntries(maskAt(mask, path, parent.value) as unknown[], path, patch.value as number);
    }
    const old = lookUp(change.before, patch.path);
    return [
      {
        path: formatPath(patch.path, (at) => ids?.nameOfKey(steps.slice(0, at), steps[at])),
        before: old.found && patch.op !== 'add' ? show(old.value) : undefined,
        after: patch.op === 'remove' ? undefined : show(patch.value),
      },
    ];
  });
}

export function describeBeforeAndAfter({ before, after }: ChangeLine, { bad, added }: Palette): string {
  if (before === undefined) return `new: ${added(after ?? '')}`;
  if (after === undefined) return `removed: ${bad(before)}`;
  return `${bad(before)} -> ${added(after)}`;
}

/** Describes an added or removed Set member. Members have no path, so the Set's path is used. */
function setChange(path: readonly unknown[], op: string, text: string): ChangeLine {
  return {
    path: formatPath(path),
    before: op === 'remove' ? text : undefined,
    after: op === 'remove' ? undefined : text,
  };
}

/** Returns one line for each entry removed by truncating an array. */
function removedEntries(array: readonly unknown[], path: readonly unknown[], length: number): ChangeLine[] {
  return array.slice(length).map((entry, offset) => ({
    path: formatPath([...path, length + offset]),
    before: inOneLine(entry, VALUE_WIDTH),
    after: undefined,
  }));
}

/** Returns the names of the top-level fields that changed. */
export function changedFields(change: StateChange): string[] {
  return [...new Set(change.patches.map((patch) => String(patch.path[0] ?? '(state)')))];
}
