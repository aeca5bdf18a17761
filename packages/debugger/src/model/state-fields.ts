/**
 * Learns from a run how the fields of its nodes behave, so that stories and pages need no narrator. These are guesses,
 * which only choose and word what is shown. Works in browsers too.
 */
import type { StatePath } from '@barksim/sim-core/internal';
import { NodeIds } from './node-ids.ts';
import type { NodeChange, ReplayedEvent, ReplayedRun } from './replayed-events.ts';
import { changesBetween, isWorthTelling, type ValueDifference } from '../rendering/short-texts.ts';

export interface StateField {
  /** Starts at `ownState`. Each part of a record with fixed keys is a field, such as `metadata.epoch`. */
  readonly path: StatePath;
  /** A `log` is an array, or a record or Map with numbers as keys. A `tick` field only measures time. */
  readonly kind: 'constant' | 'rare' | 'frequent' | 'log' | 'tick';
  /** The number of events that change it, without restarts. */
  readonly changeCount: number;
}

/** The state changes from one handler call. */
interface Step {
  readonly isTimer: boolean;
  readonly differences: readonly ValueDifference[];
}

/** The nodes of one kind. */
interface Group {
  readonly states: Set<unknown>;
  readonly steps: Step[];
  fields?: readonly StateField[];
}

const MAX_FIELD_DEPTH = 3;
/** A field is rare up to this number of changes, or up to this share of all events. */
const RARE = { count: 12, share: 0.05 };
/** Timers change a tick field at least this often, and in this share of their events. */
const TICK = { count: 4, share: 0.1 };

/** Returns the values that a process exposes, or the whole state of a state machine. */
export function ownState(state: unknown): unknown {
  return (state as { readonly exposed?: unknown } | undefined)?.exposed ?? state;
}

const DIFFERENCES = new WeakMap<NodeChange, readonly ValueDifference[]>();

/** Their paths start at `ownState`. */
export function differencesOf(change: NodeChange): readonly ValueDifference[] {
  if (!DIFFERENCES.has(change))
    DIFFERENCES.set(change, changesBetween(ownState(change.before), ownState(change.after)));
  return DIFFERENCES.get(change)!;
}

/** Such as `broker` for `broker2`. */
export function groupOf(node: string): string {
  return node.replace(/\d+$/, '');
}

export class StateFields {
  readonly ids: NodeIds;
  readonly #groups = new Map<string, Group>();
  /** A value that nodes tell each other does more than measure time. */
  readonly #messageFields = new Set<unknown>();

  constructor(names: readonly string[], { events, firstStates }: Omit<ReplayedRun, 'ending'>) {
    for (const name of names) this.#groups.set(groupOf(name), { states: new Set(), steps: [] });
    this.ids = new NodeIds(names, names.map(groupOf));
    for (const [node, state] of firstStates) {
      this.#groups.get(groupOf(node))!.states.add(ownState(state));
      this.ids.addState(ownState(state));
    }
    for (const event of events) this.#add(event);
  }

  #add(event: ReplayedEvent): void {
    const { kind, data } = event.header;
    if (kind === 'message') for (const name of Object.keys(data as object)) this.#messageFields.add(name);
    for (const change of event.changes) {
      const { node, hasBooted, after } = change;
      const { states, steps } = this.#groups.get(groupOf(node))!;
      states.add(ownState(after));
      if (hasBooted) continue;
      const differences = differencesOf(change);
      steps.push({ isTimer: kind === 'timer', differences });
      this.ids.addEvent(event, differences);
    }
  }

  /** Returns the fields of all nodes of this node's group, in the order of their state. */
  of(node: string): readonly StateField[] {
    const group = this.#groups.get(groupOf(node))!;
    group.fields ??= findPaths([...group.states], []).map((path) => this.#classify(path, group.steps));
    return group.fields;
  }

  /** Returns the field that a value belongs to. */
  at(node: string, path: StatePath): StateField | undefined {
    return this.of(node).find((field) => startsWith(path, field.path));
  }

  #classify(path: StatePath, all: readonly Step[]): StateField {
    const isInside = (difference: ValueDifference): boolean => startsWith(difference.path, path);
    const steps = all
      .filter(({ differences }) => differences.some(isInside))
      .map(({ isTimer, differences }) => ({ isTimer, differences: differences.filter(isInside) }));
    const field = { path, changeCount: steps.length };
    const name = String(path.at(-1));
    if (!isWorthTelling(name) || (!this.#messageFields.has(name) && measuresTime(steps, all)))
      return { ...field, kind: 'tick' };
    if (steps.length === 0) return { ...field, kind: 'constant' };
    if (growsAtEnd(path, steps) && !this.ids.areIn(path)) return { ...field, kind: 'log' };
    return { ...field, kind: steps.length <= Math.max(RARE.count, RARE.share * all.length) ? 'rare' : 'frequent' };
  }
}

export function startsWith(path: StatePath, start: StatePath): boolean {
  return start.every((step, at) => step === path[at]);
}

/** `values` are all that the run has had at `path`. */
function findPaths(values: readonly unknown[], path: StatePath): StatePath[] {
  const records = values.filter((value) => value !== undefined) as Record<string, unknown>[];
  const keysOf = (value: unknown): string[] => Object.keys(value ?? {});
  const keys = path.length === 0 ? [...new Set(records.flatMap(keysOf))] : keysOf(records[0]);
  const hasNames = keys.length > 0 && keys.every((key) => Number.isNaN(Number(key)));
  const isFixed = hasNames && records.every((record) => String(keysOf(record)) === String(keys));
  if (path.length === MAX_FIELD_DEPTH || (path.length > 0 && !isFixed)) return [path];
  return keys.flatMap((key) => findPaths([...new Set(records.map((record) => record?.[key]))], [...path, key]));
}

/** Whether timers keep counting or toggling a field. Unlike a term, it's reset, or counts all timers. */
function measuresTime(steps: readonly Step[], all: readonly Step[]): boolean {
  const ticks = steps.filter(({ isTimer }) => isTimer).length;
  const timers = all.filter(({ isTimer }) => isTimer).length;
  if (ticks < Math.max(TICK.count, TICK.share * timers)) return false;
  const differences = steps.flatMap((step) => step.differences);
  if (!differences.every(({ after }) => ['number', 'boolean', 'undefined'].includes(typeof after))) return false;
  const countsTimers = ticks === timers && ticks === steps.length && ticks > RARE.count;
  return countsTimers || differences.some(({ before, after }) => Number(after) < Number(before));
}

/** Whether a field gets numbered items from 0 or 1 on, or many of them, and keeps most. */
function growsAtEnd({ length }: StatePath, steps: readonly Step[]): boolean {
  const items = steps
    .flatMap(({ differences }) => differences)
    .filter(({ path }) => path.length === length + 1 && typeof path[length] === 'number');
  const added = items.filter(({ before }) => before === undefined).map(({ path }) => path[length] as number);
  const isNumbered = added.some((key) => key <= 1) || new Set(added).size > RARE.count;
  return isNumbered && added.length > 2 * (items.length - added.length);
}
