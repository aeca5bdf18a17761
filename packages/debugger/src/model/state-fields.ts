/**
 * Infers from a run how the nodes' state fields behave, so that reports need no protocol-specific code. These are
 * heuristics, and they only affect what is shown. This file also runs in browsers.
 */
import type { StatePath } from '@barksim/sim-core/internal';
import { NodeIds } from './node-ids.ts';
import type { NodeChange, ReplayedEvent, ReplayedRun } from './replayed-events.ts';
import { changesBetween, isWorthShowing, type ValueDifference } from '../rendering/short-texts.ts';

export interface StateField {
  /** The path within `ownState`. Records with fixed keys are split into one field per key, like `metadata.epoch`. */
  readonly path: StatePath;
  /** A `log` is an array, or a record or Map with numeric keys. A `tick` field only measures time. */
  readonly kind: 'constant' | 'changing' | 'log' | 'tick';
  /** How many events change the field, not counting restarts. */
  readonly changeCount: number;
}

/** The state changes from one handler call. */
interface Step {
  readonly isTimer: boolean;
  readonly differences: readonly ValueDifference[];
}

/** The states and state changes seen on all nodes in a group, such as `broker1` to `broker3`. */
interface Group {
  readonly states: Set<unknown>;
  readonly steps: Step[];
  fields?: readonly StateField[];
}

const MAX_FIELD_DEPTH = 3;
/** More than this many changes or items are unlikely to follow a pattern by chance. */
const FEW = 12;
/** A tick counter must change in at least `count` timer events, and in at least `share` of all timer events. */
const TICK = { count: 4, share: 0.1 };

/** Returns the values that a process exposes, or the whole state of a state machine. */
export function ownState(state: unknown): unknown {
  return (state as { readonly exposed?: unknown } | undefined)?.exposed ?? state;
}

const DIFFERENCES = new WeakMap<NodeChange, readonly ValueDifference[]>();

/** Returns the differences in a state change, with paths relative to `ownState`. */
export function differencesOf(change: NodeChange): readonly ValueDifference[] {
  if (!DIFFERENCES.has(change))
    DIFFERENCES.set(change, changesBetween(ownState(change.before), ownState(change.after)));
  return DIFFERENCES.get(change)!;
}

/** Returns a node's group name, such as `broker` for `broker2`. */
export function groupOf(node: string): string {
  return node.replace(/\d+$/, '');
}

export class StateFields {
  readonly ids: NodeIds;
  readonly #groups = new Map<string, Group>();
  /** Field names that appear in messages. A value that nodes send to each other isn't just a tick counter. */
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

  /** Returns the fields of this node's group, in the order they appear in the state. */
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
    if (!isWorthShowing(name) || (!this.#messageFields.has(name) && measuresTime(steps, all)))
      return { ...field, kind: 'tick' };
    if (steps.length === 0) return { ...field, kind: 'constant' };
    if (growsAtEnd(path, steps) && !this.ids.areIn(path)) return { ...field, kind: 'log' };
    return { ...field, kind: 'changing' };
  }
}

export function startsWith(path: StatePath, start: StatePath): boolean {
  return start.every((step, at) => step === path[at]);
}

/** Returns the field paths under `path`, given all the `values` it held during the run. */
function findPaths(values: readonly unknown[], path: StatePath): StatePath[] {
  const records = values.filter((value) => value !== undefined) as Record<string, unknown>[];
  const keysOf = (value: unknown): string[] => Object.keys(value ?? {});
  const keys = path.length === 0 ? [...new Set(records.flatMap(keysOf))] : keysOf(records[0]);
  const hasNames = keys.length > 0 && keys.every((key) => Number.isNaN(Number(key)));
  const isFixed = hasNames && records.every((record) => String(keysOf(record)) === String(keys));
  if (path.length === MAX_FIELD_DEPTH || (path.length > 0 && !isFixed)) return [path];
  return keys.flatMap((key) => findPaths([...new Set(records.map((record) => record?.[key]))], [...path, key]));
}

/**
 * Whether a field just counts timer ticks, like `electionElapsed`. Timers also increment a Raft term, so to qualify, a
 * field must either go back down at some point or change in every timer event.
 */
function measuresTime(steps: readonly Step[], all: readonly Step[]): boolean {
  const ticks = steps.filter(({ isTimer }) => isTimer).length;
  const timers = all.filter(({ isTimer }) => isTimer).length;
  if (ticks < Math.max(TICK.count, TICK.share * timers)) return false;
  const differences = steps.flatMap((step) => step.differences);
  if (!differences.every(({ after }) => ['number', 'boolean', 'undefined'].includes(typeof after))) return false;
  const countsTimers = ticks === timers && ticks === steps.length && ticks > FEW;
  return countsTimers || differences.some(({ before, after }) => Number(after) < Number(before));
}

/**
 * Whether a field behaves like a log, which gains numbered items and rarely changes them. Unless there are many items,
 * their numbers must start at 0 or 1.
 */
function growsAtEnd({ length }: StatePath, steps: readonly Step[]): boolean {
  const items = steps
    .flatMap(({ differences }) => differences)
    .filter(({ path }) => path.length === length + 1 && typeof path[length] === 'number');
  const added = items.filter(({ before }) => before === undefined).map(({ path }) => path[length] as number);
  const isNumbered = added.some((key) => key <= 1) || new Set(added).size > FEW;
  return isNumbered && added.length > 2 * (items.length - added.length);
}
