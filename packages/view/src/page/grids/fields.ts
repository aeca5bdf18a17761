/** Lays out one field across all nodes. Each entry has its own column, unless it is part of a collapsed range. */
import type { FieldChange, FieldValue } from '@barksim/debugger';
import type { ReplicaLog } from '@barksim/sim-core';
import { chooseColumns } from './logs.ts';

export type Key = FieldChange['key'];

/** The contents of one field on one node. */
export interface FieldContent {
  readonly values: ReadonlyMap<Key, FieldValue>;
  /** The previous values of the entries that the event changed. */
  readonly replaced: ReadonlyMap<Key, FieldValue | undefined>;
}

export interface EntryColumn {
  readonly first: Key;
  readonly last: Key;
  /** One cell per node. Equal entries share a zero-based `variant` number. */
  readonly cells: readonly ({ readonly variant: number; readonly label: string } | undefined)[];
}

const MAX_LABEL_PARTS = 3;
const MAX_PART_LENGTH = 24;
/** Maximum number of table columns for one field before ranges of its entries are collapsed. */
const ROOM = 4;
const ORDER = new Intl.Collator('en', { numeric: true });

export function contentAt(changes: readonly FieldChange[], index: number): FieldContent {
  const values = new Map<Key, FieldValue>();
  const replaced = new Map<Key, FieldValue | undefined>();
  for (const { since, key, value } of changes) {
    if (since > index) break;
    if (since === index && index > 0) replaced.set(key, values.get(key));
    if (value === undefined) values.delete(key);
    else values.set(key, value);
  }
  return { values, replaced };
}

/** Returns a field's columns. Never collapses the first entry that differs between nodes, or the first to change. */
export function arrangeEntries(contents: readonly FieldContent[]): EntryColumn[] {
  const keys = [...new Set(contents.flatMap(({ values, replaced }) => [...values.keys(), ...replaced.keys()]))];
  keys.sort((one, other) => ORDER.compare(String(one), String(other)));
  const variants = keys.map((key) => {
    const texts = contents.map(({ values }) => values.get(key)?.text);
    const distinct = [...new Set(texts.filter((text) => text !== undefined))];
    return texts.map((text) => (text === undefined ? null : distinct.indexOf(text)));
  });
  // Reuse the logic that collapses Raft logs, treating positions in `keys` as log indexes and variants as terms.
  const outlines = contents.map((_, node): ReplicaLog => {
    const spans = variants.map((column, at) => [column[node] ?? null, at + 1] as const);
    return { firstIndex: 1, commitIndex: 0, spans: spans.filter(([variant], at) => variant !== spans[at + 1]?.[0]) };
  });
  const differing = variants.findIndex((column) => column.includes(1));
  const changed = keys.findIndex((key) => contents.some(({ replaced }) => replaced.has(key)));
  return chooseColumns(outlines, [differing + 1, changed + 1], ROOM).map(({ first, last }) => {
    const entries = contents.map(({ values }) => values.get(keys[first - 1]!));
    const cells = entries.map(
      (entry, node) =>
        entry && { variant: variants[first - 1]![node]!, label: first < last ? '' : labelOf(entry, entries) },
    );
    return { first: keys[first - 1]!, last: keys[last - 1]!, cells };
  });
}

/** Returns an entry's label. If a different entry would look the same, prepends the part that distinguishes them. */
function labelOf(entry: FieldValue, column: readonly (FieldValue | undefined)[]): string {
  const words = wordsOf(entry);
  const twin = column.find((other) => other !== undefined && other.text !== entry.text && wordsOf(other) === words);
  const part = twin && entry.parts?.find(({ text }, at) => text !== twin.parts?.[at]?.text);
  return part === undefined ? words : `${part.name} ${part.text}: ${words}`.trimStart();
}

/**
 * Summarizes an entry as a few of its values. Prefers short strings, which are self-explanatory, as in `put x a`. Other
 * values follow their names, as in `start 1, commit 2`.
 */
function wordsOf({ text: whole, parts = [] }: FieldValue): string {
  const short = parts.filter(({ text }) => text.length <= MAX_PART_LENGTH);
  const informative = short.filter(({ isString }) => isString || short.length <= MAX_LABEL_PARTS);
  const shown = (informative.length > 0 ? informative : parts).slice(0, MAX_LABEL_PARTS);
  if (shown.every(({ isString }) => isString)) return shown.map(({ text }) => text).join(' ');
  if (shown.some(({ name, isString }) => name === '' && !isString)) return whole;
  return shown.map(({ name, text, isString }) => (isString ? text : `${name} ${text}`)).join(', ');
}
