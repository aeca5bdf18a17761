/** Finds the event that last changed a value in a node's memory or on its disk. */
import { addToGroup } from '@barksim/checkers/internal';
import { groupByWriter, lookUp, type StatePath, type StateWrite } from '@barksim/sim-core/internal';
import type { NodeChange, ReplayedEvent } from './replayed-events.ts';
import { isSameValue, isWorthShowing } from '../rendering/short-texts.ts';

/** The events that changed a value, in order. `parts` caches the same for its children, and is filled lazily. */
interface Changes {
  readonly changes: readonly { readonly index: number; readonly before: unknown; readonly after: unknown }[];
  readonly parts: Map<StatePath[number], Changes>;
}

export class ValueHistory {
  readonly #states = new Map<string, Changes & { readonly changes: Array<NodeChange & { index: number }> }>();
  readonly #diskWrites = new Map<string, number[]>();

  constructor(events: readonly ReplayedEvent[]) {
    for (const { index, changes, accesses } of events) {
      for (const change of changes) {
        if (!this.#states.has(change.node)) this.#states.set(change.node, { changes: [], parts: new Map() });
        if (change.before !== change.after) this.#states.get(change.node)!.changes.push({ ...change, index });
      }
      for (const name of accesses?.diskWrites ?? []) addToGroup(this.#diskWrites, name, index);
    }
  }

  /** Returns the last event before `end` that changed the value. A restart that restores it doesn't count. */
  lastChange(node: string, path: StatePath, end: number): number | undefined {
    const state = this.#states.get(node);
    return state && path.reduce(changesOfPart, state).changes.findLast(({ index }) => index < end)?.index;
  }

  /** Returns up to `count` events before `end` that changed the value, newest first. */
  lastChanges(node: string, path: StatePath, end: number, count: number): number[] {
    const index = count === 0 ? undefined : this.lastChange(node, path, end);
    return index === undefined ? [] : [index, ...this.lastChanges(node, path, index, count - 1)];
  }

  /** Returns the events that last modified the state read by an event's handler, newest first. */
  writesReadBy({ index, header, accesses }: ReplayedEvent): StateWrite[] {
    const reads = accesses?.reads ?? [];
    const writers = reads.map((path) => this.lastChange(header.node!, path, index) ?? 0);
    return groupByWriter(reads, writers);
  }

  /** Returns the last event before `end` that wrote `name`, which is in the format of `Accesses.diskWrites`. */
  lastDiskWrite(name: string, end: number): number | undefined {
    return this.#diskWrites.get(name)?.findLast((index) => index < end);
  }
}

function changesOfPart({ changes, parts }: Changes, step: StatePath[number]): Changes {
  const known = parts.get(step);
  if (known !== undefined) return known;
  const path = [step];
  const partOf = (value: unknown): unknown => valueAt(value, path);
  const ofPart = changes
    .filter(({ before, after }) => !isSameValue(partOf(before), partOf(after)))
    .map(({ index, before, after }) => ({ index, before: partOf(before), after: partOf(after) }));
  parts.set(step, { changes: ofPart, parts: new Map() });
  return parts.get(step)!;
}

/** Returns the value at `path`, or undefined if there is none. */
export function valueAt(state: unknown, path: StatePath): unknown {
  return (lookUp(state, path) as { readonly value?: unknown }).value;
}

/** Returns how much a number in a state increased, or NaN if it isn't a number both before and after the change. */
export function growthOf({ before, after }: NodeChange, path: StatePath): number {
  const old = valueAt(before, path);
  const now = valueAt(after, path);
  return typeof old === 'number' && typeof now === 'number' ? now - old : NaN;
}

/** Whether one path is a prefix of the other. An array's items also overlap its `length`. */
export function overlaps(one: StatePath, other: StatePath): boolean {
  const isLengthAndItem = (pair: StatePath): boolean => pair.includes('length') && pair.some(Number.isInteger);
  const steps = one.slice(0, other.length);
  return steps.every((step, at) => step === other[at] || isLengthAndItem([step, other[at]!]));
}

/** Returns the top-level state fields that an event's handler changed, in alphabetical order. */
export function changedFields({ change }: ReplayedEvent): string[] {
  const fields = new Set(change?.patches.map(({ path }) => String(path[0])));
  return [...fields].filter(isWorthShowing).sort();
}
