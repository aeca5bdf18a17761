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
  return change.patches.map(({ op, path, value }) => {
    const steps = path.map((step) => (typeof step === 'string' ? toKey(step) : step));
    const show = (shown: unknown): string =>
      ids?.nameOfValue(steps, shown) ?? inOneLine(maskAt(mask, path, shown), VALUE_WIDTH);
    const after = op === 'remove' ? undefined : show(value);
    const parent = lookUp(change.before, path.slice(0, -1));
    // A Set's members have no path of their own.
    if (parent.found && parent.value instanceof Set)
      return { path: mask(formatPath(path.slice(0, -1))), before: op === 'remove' ? show(value) : undefined, after };
    const old = lookUp(change.before, path);
    const before = old.found && op !== 'add' ? show(old.value) : undefined;
    return { path: mask(formatPath(path, (at) => ids?.nameOfKey(steps.slice(0, at), steps[at]))), before, after };
  });
}

export function describeBeforeAndAfter({ before, after }: ChangeLine, { bad, added }: Palette): string {
  if (before === undefined) return `new: ${added(after ?? '')}`;
  if (after === undefined) return `removed: ${bad(before)}`;
  return `${bad(before)} -> ${added(after)}`;
}

/** Returns the names of the top-level fields that changed. */
export function changedFields(change: StateChange): string[] {
  return [...new Set(change.patches.map((patch) => String(patch.path[0] ?? '(state)')))];
}
