/** Generic descriptions of what a handler did and of a node's state, for protocols that don't provide their own. */
import { counted, type StoryLineParts, type TraceLine } from '@barksim/sim-core';
import type { StatePath } from '@barksim/sim-core/internal';
import { formatPath, formatShortPath, maskAt } from '../rendering/paths.ts';
import {
  describeValue,
  findWanted,
  isList,
  isObject,
  isSmall,
  partsOf,
  shortenUuids,
  Variants,
  type ValueOptions,
} from '../rendering/short-values.ts';
import type { Ending, NodeChange } from './replayed-events.ts';
import type { RunNodes } from './run-nodes.ts';
import { isSameValue, isWorthShowing, type ValueDifference } from '../rendering/short-texts.ts';
import { differencesOf, ownState, startsWith, type StateFields } from './state-fields.ts';
import { overlaps, valueAt } from './value-history.ts';

const MAX_CHANGES = 4;
/** Maximum number of changes per event to pass to `#widen`, which compares each with all the others. */
const MAX_WIDENED = 50;
/** The width of a value in an abbreviation. */
const SHORT = { width: 28 };
/** Larger numbers are usually timestamps or ids, whose digits mean little to a reader. */
const MAX_READABLE = 1e6;
const STATE_WIDTH = 180;

export interface Handling {
  readonly change: NodeChange;
  /** The event that led to the change, if it's known. */
  readonly header: TraceLine | undefined;
  /** Whether `header` is an earlier event whose handler has now resumed after disk I/O. */
  readonly isResumed?: boolean;
  readonly sent?: readonly TraceLine[];
  /** The handler's disk writes, in the format of `Accesses.diskWrites`. */
  readonly diskWrites?: ReadonlySet<string> | undefined;
  /** State paths that are relevant to the violation. Changes to them take priority, even if they are frequent. */
  readonly followed?: readonly StatePath[];
}

/** How much of a message to show: only its name, or also its fields. */
type Detail = 'name' | ValueOptions;

export class StateTexts {
  readonly #nodes: RunNodes;
  readonly #fields: StateFields;
  readonly #mask: Ending['mask'];

  constructor(nodes: RunNodes, fields: StateFields, mask: Ending['mask'] = (value) => value) {
    this.#nodes = nodes;
    this.#fields = fields;
    this.#mask = mask;
  }

  /** Describes a handler call, such as `n1 handles ping from n2: count 0 → 1; after a sync, sends pong to n2`. */
  describeHandling({ change, header, isResumed, sent = [], diskWrites, followed = [] }: Handling): StoryLineParts {
    const { node, hasBooted } = change;
    const boots = change.before === undefined ? ' boots' : ' restarts';
    const written = [...(diskWrites ?? [])].filter((name) => name.startsWith(`${node} `));
    const names = written.map((name) => name.split(' ').slice(2).join(' '));
    const start = (options?: Detail): string =>
      node + (hasBooted ? boots : this.#describeTrigger(header, isResumed, options));
    const sends = (options?: Detail): string => {
      const [atOnce, later] = [true, false]
        .map((isNow) => sent.filter(({ i }) => isNow === (i === header?.i)))
        .map((lines) => this.listMessages(lines, options));
      const first = atOnce && `${written.length > 0 ? 'before a sync, ' : ''}sends ${atOnce}`;
      return [first, later && `after a sync, sends ${later}`].filter(Boolean).join('; ');
    };
    const changes = this.#listChanges(change, followed);
    const main = this.#listChanges(change, followed, 1);
    const writes = written.length > 0 ? `writes ${names.join(', ')} to disk` : '';
    const effects = [changes, writes, sends()].filter(Boolean).join('; ');
    const abbreviations = [
      { long: sends(), short: sends('name') },
      { long: start(), short: start(SHORT) },
      { long: changes, short: main },
      { long: main, short: this.#listChanges(change, followed, 1, SHORT) },
      { long: start(SHORT), short: start('name') },
      { long: `; ${writes}; `, short: '; …; ' },
    ];
    const text = effects === '' ? start() : `${start()}: ${effects}`;
    return { text, abbreviations: abbreviations.filter(({ long, short }) => long !== short) };
  }

  /** Lists messages with their receivers. A broadcast appears once, as in `put {key: "x" | "y"} to n1, n2`. */
  listMessages(sent: readonly TraceLine[], detail: Detail = {}): string {
    return this.#nodes.listMessages(sent, (lines) => this.#nameMessages(lines, detail));
  }

  #nameMessages(lines: readonly TraceLine[], detail: Detail): string {
    const line = lines[0]!;
    // A node with its own transport sends packets, whose fields aren't worth showing.
    if (detail === 'name' || this.#nodes.inspectorOf(line.from).isRoutine !== undefined)
      return this.#nodes.nameMessage(line);
    return this.#nodes.nameMessage(line, () =>
      this.#format([], merge(lines.map(({ data }) => this.#mask(data))), detail),
    );
  }

  /**
   * Lists as many fields as fit: those that the failed check read, then primitives, logs, other collections and
   * constants. Other fields that only seem to track time are omitted. For a process, the fields are the values that it
   * exposes to checks. These get more room, and the part that contains a `wanted` word is always kept.
   */
  describeState(
    node: string,
    state: unknown,
    wanted: readonly string[],
    isChecked?: (field: unknown) => boolean,
  ): string {
    const isExposed = ownState(state) !== state;
    const options = isExposed ? { width: STATE_WIDTH, wanted } : {};
    const parts = partsOf(ownState(state));
    const [wantedName] = findWanted(parts, options.wanted ?? []) ?? [];
    const texts = parts
      .flatMap(([name, value]) => {
        const path = [name as string];
        const kind = this.#fields.at(node, path)?.kind;
        if (value === undefined || (kind === 'tick' && !isExposed && !isChecked?.(name))) return [];
        let rank = 0;
        if (kind === 'constant') rank = 3;
        else if (kind === 'log') rank = 1;
        else if (kind !== undefined && isObject(value)) rank = 2;
        const text = `${formatPath(path)} is ${this.#describe(path, value, options)}`;
        return { rank: name === wantedName ? -1 : rank, isRead: isChecked?.(name) === true, text };
      })
      .sort((a, b) => Number(b.isRead) - Number(a.isRead) || a.rank - b.rank)
      .map(({ text }) => text);
    const shown = texts.filter((_, at) => texts.slice(0, at).join(', ').length < STATE_WIDTH);
    return [...shown, ...(shown.length < texts.length ? ['…'] : [])].join(', ');
  }

  /**
   * Returns the differences worth showing. Always omits timer ids. Also omits fields that only track time, unless they
   * are listed in `followed`.
   */
  shownDifferences(change: NodeChange, followed: readonly StatePath[] = []): ValueDifference[] {
    return differencesOf(change)
      .filter(({ path }) => isWorthShowing(String(path.at(-1))))
      .filter(({ path }) => this.#fields.at(change.node, path)?.kind !== 'tick' || isAmong(path, followed));
  }

  /** Returns a handler's changes, with the most rarely changed fields first. */
  #changesOf(change: NodeChange, followed: readonly StatePath[]): ValueDifference[] {
    const shown = this.shownDifferences(change, followed);
    const wholes = new Map<string, ValueDifference>();
    for (const difference of shown) {
      const { path } = difference;
      if (path.some((_, length) => wholes.has(String(path.slice(0, length))))) continue;
      const whole = wholes.size < MAX_WIDENED ? this.#widen(change, difference, shown) : difference;
      wholes.set(String(whole.path), whole);
    }
    const rankOf = (difference: ValueDifference): number => {
      const { path, after } = difference;
      const field = this.#fields.at(change.node, path);
      const isCleared = after === undefined || (isObject(after) && partsOf(after).length === 0);
      const isTidying = isCleared && !change.hasBooted && field?.kind !== 'log';
      if (isTidying || isUnreadable(difference)) return Number.MAX_SAFE_INTEGER;
      // A string, such as a role or phase, is more informative than a number.
      const isWord = typeof after === 'string' && field?.path.length === path.length;
      return isWord ? 0 : (field?.changeCount ?? 0);
    };
    return [...wholes.values()].sort((a, b) => rankOf(a) - rankOf(b));
  }

  /** Replaces a change to one item with a change to its whole list or record, if that is easier to read. */
  #widen(change: NodeChange, difference: ValueDifference, all: readonly ValueDifference[]): ValueDifference {
    const field = this.#fields.at(change.node, difference.path);
    const changeAt = (path: StatePath): ValueDifference => ({
      path,
      before: valueAt(ownState(change.before), path),
      after: valueAt(ownState(change.after), path),
    });
    const hasSeveral = (path: StatePath): boolean =>
      all.some((other) => other !== difference && startsWith(other.path, path));
    const shifted = difference.path.map((_, length) => changeAt(difference.path.slice(0, length))).find(isShifted);
    if (shifted !== undefined) return shifted;
    if (field?.kind === 'log') {
      const log = changeAt(field.path);
      const inner = all.flatMap(({ path }) => (startsWith(path, log.path) ? [path.slice(log.path.length)] : []));
      // Don't widen a change within a single item or within a record's items, or the unchanged fields would obscure it.
      const isEdited = !Array.isArray(log.after) && inner.some(({ length }) => length > 1);
      if (!isEdited && new Set(inner.map(([key]) => key)).size > 1) return log;
    }
    const parent = changeAt(difference.path.slice(0, -1));
    const { path, before, after } = parent;
    if (path.length === 0) return difference;
    const isResized = Array.isArray(before) && Array.isArray(after) && before.length !== after.length;
    const keepsField = (): boolean =>
      !isList(after) && partsOf(after).some(([key, value]) => value === valueAt(before, [key as string]));
    const isRenewed = areSmall(before, after) && hasSeveral(path) && !keepsField();
    const isEmptied = partsOf(after).length === 0 && hasSeveral(path);
    return isResized || isRenewed || isEmptied ? parent : difference;
  }

  #listChanges(change: NodeChange, followed: readonly StatePath[], max = MAX_CHANGES, options?: ValueOptions): string {
    const all = this.#changesOf(change, followed);
    const readable = all.filter((each) => !isUnreadable(each));
    const ranked = [...readable.filter(({ path }) => isAmong(path, followed)), ...all.slice(0, 1), ...readable];
    const shown = [...new Set(ranked)].slice(0, max);
    const texts = all.filter((each) => shown.includes(each)).map((each) => this.#describeChange(each, options));
    return [...texts, ...(shown.length < all.length ? [counted(all.length - shown.length, 'more change')] : [])].join(
      ', ',
    );
  }

  #describeChange(difference: ValueDifference, options?: ValueOptions): string {
    const { path, before, after } = difference;
    const name = formatShortPath(path, (at) => this.#fields.ids.nameOfKey(path.slice(0, at), path[at]));
    if (before === undefined) return `${name} is ${this.#describe(path, after, options)}`;
    if (after === undefined) return `${name} is gone (it was ${this.#describe(path, before, options)})`;
    if (isUnreadable(difference)) {
      const growth = Number(after) - Number(before);
      return `${name} ${growth > 0 ? 'rises' : 'falls'} by ${Math.abs(growth)}`;
    }
    const isLarge = isObject(before) && isObject(after) && !areSmall(before, after);
    if (isLarge || isAppended(difference) || isShifted(difference))
      return `${name} ${this.#describeItems(difference, options)}`;
    const old = this.#describe(path, before, options);
    const now = this.#describe(path, after, options);
    // Long strings might differ only in the truncated part.
    return old === now ? `${name} changes` : `${name} ${old} → ${now}`;
  }

  /** Describes a collection's changes, such as `drops [8 more, "e"] from index 3 and gains "x" at index 3`. */
  #describeItems(difference: ValueDifference, options?: ValueOptions): string {
    const { path, before, after } = withoutCommonEnd(difference);
    const describe = (verb: string, one: unknown, other: unknown): string[] => {
      const others = new Map(partsOf(other));
      const kept = new Set(others.values());
      // An object that only moved, as in a queue, doesn't count as a change.
      const isKept = (item: unknown): boolean => (other instanceof Set || isObject(item)) && kept.has(item);
      const own = partsOf(one).filter(([key, item]) => !isKept(item) && !isSameValue(item, others.get(key)));
      if (own.length === 0) return [];
      const items = own.map(([, item]) => item);
      if (!isList(one)) return [`${verb} ${this.#describe(path, new Map(own), options)}`];
      const first = own[0]![0] as number;
      const isSingle = own.length === 1;
      const text = isSingle
        ? this.#describe([...path, first], items[0], options)
        : this.#describe(path, items, options);
      return [`${verb} ${text}${one instanceof Set ? '' : ` ${isSingle ? 'at' : 'from'} index ${first}`}`];
    };
    return [...describe('drops', before, after), ...describe('gains', after, before)].join(' and ') || 'changes';
  }

  #describe(path: StatePath, value: unknown, options?: ValueOptions): string {
    return this.#format(path, maskAt(this.#mask, path, value), options);
  }

  #format(path: StatePath, masked: unknown, options?: ValueOptions): string {
    return describeValue(masked, { ...options, path, ids: this.#fields.ids, adapt: shortenUuids });
  }

  #describeTrigger(header: TraceLine | undefined, isResumed = false, detail: Detail = {}): string {
    if (header === undefined) return '';
    const { kind, type, from } = header;
    if (kind === 'message')
      return ` ${isResumed ? 'continues with' : 'handles'} ${this.#nameMessages([header], detail)} from ${from}`;
    if (kind === 'timer')
      return this.#nodes.isStateMachine(header.node!) ? ` handles its ${type} timer` : ' runs a timer';
    return kind === 'restart' ? ' tries to restart' : ' finishes a sync';
  }
}

/** Whether `path` overlaps any path in `followed`, with or without the `exposed` prefix that processes use. */
function isAmong(path: StatePath, followed: readonly StatePath[]): boolean {
  return followed.some((other) => overlaps(path, other) || overlaps(['exposed', ...path], other));
}

/** Combines values that have the same fields into one, in which the fields that differ are `Variants`. */
function merge(values: readonly unknown[]): unknown {
  const [first] = values;
  if (values.every((value) => isSameValue(value, first))) return first;
  const keysOf = (value: unknown): string[] => (isObject(value) && !isList(value) ? Object.keys(value) : []);
  const keys = keysOf(first);
  if (keys.length === 0 || !values.every((value) => isSameValue(keysOf(value), keys))) return new Variants(values);
  return Object.fromEntries(keys.map((key) => [key, merge(values.map((value) => valueAt(value, [key])))]));
}

/** Whether a list that had items gained more at its end. */
function isAppended({ before, after }: ValueDifference): boolean {
  if (!isList(before) || !isList(after)) return false;
  const old = [...before];
  return old.length > 0 && isSameValue(old, [...after].slice(0, old.length));
}

/** Whether an insertion or removal moved an array's later items, so that they only seem to have changed. */
function isShifted(difference: ValueDifference): boolean {
  return withoutCommonEnd(difference) !== difference;
}

/** Drops the common suffix of two arrays if it was merely shifted by an insertion or removal. */
function withoutCommonEnd(difference: ValueDifference): ValueDifference {
  const { path, before, after } = difference;
  if (!Array.isArray(before) || !Array.isArray(after)) return difference;
  const shorter = Math.min(before.length, after.length);
  let start = 0;
  while (start < shorter && isSameValue(before[start], after[start])) start += 1;
  const count = shorter - start;
  const hasMoved = count > 0 && isSameValue(before.slice(-count), after.slice(-count));
  return hasMoved ? { path, before: before.slice(0, -count), after: after.slice(0, -count) } : difference;
}

function areSmall(...values: readonly unknown[]): boolean {
  return values.every((value) => isSmall(partsOf(value)));
}

function isUnreadable({ before, after }: ValueDifference): boolean {
  return [before, after].every((value) => typeof value === 'number' && value > MAX_READABLE);
}
