/** Generic descriptions of what a handler did and of a node's state, for protocols that don't provide their own. */
import { counted, type TraceLine } from '@barksim/sim-core';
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
  type ValueOptions,
} from '../rendering/short-values.ts';
import type { Ending, NodeChange } from './replayed-events.ts';
import { listMessages, type RunNodes } from './run-nodes.ts';
import { isSameValue, isWorthShowing, type ValueDifference } from '../rendering/short-texts.ts';
import { differencesOf, ownState, startsWith, type StateFields } from './state-fields.ts';
import { overlaps, valueAt } from './value-history.ts';

const MAX_CHANGES = 4;
/** Maximum number of changes per event to pass to `#widen`, which compares each with all the others. */
const MAX_WIDENED = 50;
const CHANGES_WIDTH = 120;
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
  describeHandling({ change, header, isResumed, sent = [], diskWrites, followed = [] }: Handling): string {
    const { node, hasBooted } = change;
    const boots = change.before === undefined ? ' boots' : ' restarts';
    const start = `${node}${hasBooted ? boots : this.#describeTrigger(header, isResumed)}`;
    const changes = this.#listChanges(change, followed, start);
    const written = [...(diskWrites ?? [])].filter((name) => name.startsWith(`${node} `));
    const list = (hasWaited: boolean): string =>
      listMessages(
        sent.filter(({ i }) => hasWaited === (i !== header?.i)),
        (line) => this.nameMessage(line, start + changes),
      );
    const atOnce = list(false);
    const later = list(true);
    const parts = [
      changes,
      written.length > 0 && `writes ${written.map((name) => name.split(' ').slice(2).join(' ')).join(', ')} to disk`,
      atOnce && `${written.length > 0 ? 'before a sync, ' : ''}sends ${atOnce}`,
      later && `after a sync, sends ${later}`,
    ].filter(Boolean);
    return parts.length === 0 ? start : `${start}: ${parts.join('; ')}`;
  }

  nameMessage(line: TraceLine, said = ''): string {
    // A node with its own transport sends packets, whose fields aren't worth showing.
    if (this.#nodes.inspectorOf(line.from).isRoutine !== undefined) return this.#nodes.nameMessage(line);
    return this.#nodes.nameMessage(line, ({ data }) => this.#describe([], data, said));
  }

  /**
   * Lists as many fields as fit: primitives first, then logs, other collections and constants. For a process, the
   * fields are the values that it exposes to checks. These get more room, and the part that contains a `wanted` word is
   * always kept. A field that only seems to track time is omitted, unless the failed check read it.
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
        const text = `${formatPath(path)} is ${this.#describe(path, value, '', options)}`;
        return { rank: name === wantedName ? -1 : rank, text };
      })
      .sort((a, b) => a.rank - b.rank)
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
      if (wholes.has(String(difference.path.slice(0, -1)))) continue;
      const field = this.#fields.at(change.node, difference.path);
      if (field?.kind === 'log' && wholes.has(String(field.path))) continue;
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
    return isResized || isRenewed || isEmptied || isShifted(parent) ? parent : difference;
  }

  #listChanges(change: NodeChange, followed: readonly StatePath[], said: string): string {
    const all = this.#changesOf(change, followed);
    const readable = all.filter((each) => !isUnreadable(each));
    const needed = [...all.slice(0, 1), ...readable.filter(({ path }) => isAmong(path, followed))];
    const texts = new Map<ValueDifference, string>();
    for (const each of [...new Set([...needed, ...readable])].slice(0, MAX_CHANGES)) {
      const earlier = [...texts.values()].join(', ');
      const text = this.#describeChange(each, said + earlier);
      if (needed.includes(each) || earlier.length + text.length <= CHANGES_WIDTH) texts.set(each, text);
    }
    const leftOut = all.length - texts.size;
    const more = leftOut === 0 ? [] : [counted(leftOut, 'more change')];
    return [...all.flatMap((each) => texts.get(each) ?? []), ...more].join(', ');
  }

  #describeChange(difference: ValueDifference, said: string): string {
    const { path, before, after } = difference;
    const name = formatShortPath(path, (at) => this.#fields.ids.nameOfKey(path.slice(0, at), path[at]));
    if (before === undefined) return `${name} is ${this.#describe(path, after, said)}`;
    if (after === undefined) return `${name} is gone (it was ${this.#describe(path, before)})`;
    if (isUnreadable(difference)) {
      const growth = Number(after) - Number(before);
      return `${name} ${growth > 0 ? 'rises' : 'falls'} by ${Math.abs(growth)}`;
    }
    if (isShifted(difference)) {
      const asSets = { path, before: new Set(before as string[]), after: new Set(after as string[]) };
      return `${name} ${this.#describeItems(asSets, said)}`;
    }
    if (isObject(before) && isObject(after) && !areSmall(before, after))
      return `${name} ${this.#describeItems(difference, said)}`;
    const old = this.#describe(path, before);
    const now = this.#describe(path, after);
    // Long strings might differ only in the truncated part.
    return old === now ? `${name} changes` : `${name} ${old} → ${now}`;
  }

  /** Describes a collection's changes, such as `loses [8 more, "e"] from index 3 and gains "x" at index 3`. */
  #describeItems(difference: ValueDifference, said: string): string {
    const { path, before, after } = withoutCommonEnd(difference);
    const describe = (verb: string, one: unknown, other: unknown): string[] => {
      const others = new Map(partsOf(other));
      const kept = new Set(others.values());
      // An object that only moved, as in a queue, doesn't count as a change.
      const isKept = (item: unknown): boolean => (other instanceof Set || isObject(item)) && kept.has(item);
      const own = partsOf(one).filter(([key, item]) => !isKept(item) && !isSameValue(item, others.get(key)));
      if (own.length === 0) return [];
      const items = own.map(([, item]) => item);
      if (!isList(one)) return [`${verb} ${this.#describe(path, new Map(own), said)}`];
      const first = own[0]![0] as number;
      const isSingle = own.length === 1;
      const text = isSingle ? this.#describe([...path, first], items[0], said) : this.#describe(path, items, said);
      return [`${verb} ${text}${one instanceof Set ? '' : ` ${isSingle ? 'at' : 'from'} index ${first}`}`];
    };
    return [...describe('loses', before, after), ...describe('gains', after, before)].join(' and ') || 'changes';
  }

  #describe(path: StatePath, value: unknown, said = '', options: ValueOptions = {}): string {
    const masked = maskAt(this.#mask, path, value);
    return describeValue(masked, { ...options, path, ids: this.#fields.ids, said, adapt: shortenUuids });
  }

  #describeTrigger(header: TraceLine | undefined, isResumed = false): string {
    if (header === undefined) return '';
    const { kind, type, from } = header;
    if (kind === 'message')
      return ` ${isResumed ? 'continues with' : 'handles'} ${this.nameMessage(header)} from ${from}`;
    if (kind === 'timer')
      return this.#nodes.isStateMachine(header.node!) ? ` handles its ${type} timer` : ' runs a timer';
    return kind === 'restart' ? ' tries to restart' : ' finishes a sync';
  }
}

/** Whether `path` overlaps any path in `followed`, with or without the `exposed` prefix that processes use. */
function isAmong(path: StatePath, followed: readonly StatePath[]): boolean {
  return followed.some((other) => overlaps(path, other) || overlaps(['exposed', ...path], other));
}

/** Whether a list of distinct strings gained or lost items, which shifted the remaining items. */
function isShifted({ before, after }: ValueDifference): boolean {
  if (!areDistinctStrings(before) || !areDistinctStrings(after)) return false;
  const hasSameItems = isSameValue(before.toSorted(), after.toSorted());
  return !hasSameItems && after.some((item, at) => item !== before[at] && before.includes(item));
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

function areDistinctStrings(list: unknown): list is string[] {
  return Array.isArray(list) && list.every((item) => typeof item === 'string') && new Set(list).size === list.length;
}

function areSmall(...values: readonly unknown[]): boolean {
  return values.every((value) => isSmall(partsOf(value)));
}

function isUnreadable({ before, after }: ValueDifference): boolean {
  return [before, after].every((value) => typeof value === 'number' && value > MAX_READABLE);
}
