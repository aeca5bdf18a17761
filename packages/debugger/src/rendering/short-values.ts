/** Shortens values for use in sentences. It omits whole fields, items and words, and keeps brackets balanced. */
import { tryParseJson } from '@barksim/sim-core';
import type { StatePath } from '@barksim/sim-core/internal';

export interface ValueOptions {
  /** The target length. It can be exceeded, because small records and `key` and `value` fields are always kept. */
  readonly width?: number | undefined;
  /** The path to the value within the node state or message that contains it. */
  readonly path?: StatePath;
  readonly ids?: Record<'nameOfValue' | 'nameOfKey', (path: StatePath, id: unknown) => string | undefined>;
  /** Words that must stay visible. The first field or item that contains one is never omitted. */
  readonly wanted?: readonly string[];
  /** Transforms each string before it is truncated. */
  readonly adapt?: ((text: string) => string) | undefined;
}

type Part = readonly [key: unknown, value: unknown];

/** The values that one field has in the messages of a broadcast. */
export class Variants {
  readonly values: readonly unknown[];

  constructor(values: readonly unknown[]) {
    this.values = values;
  }
}

const WIDTH = 80;
const MAX_DEPTH = 5;
const SMALL_SIZE = 5;
/** The fields that say what an operation is about. */
const KEY_FIELDS: readonly unknown[] = ['key', 'value'];
/** Matches a short quoted string, a word, a number or a source location. */
const TOKEN = /(?<!\w)"[^"]{0,40}"(?!\w)|[\w…-]+(?:[.:][\w-]+)*/g;
const MAX_TOKEN_LENGTH = 42;
export const UUID = /\b[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}\b/g;

/** Formats a value, such as `{term: 2, entries: [3 more, put {key: "x"}]}`. An object's `type` precedes its fields. */
export function describeValue(value: unknown, options: ValueOptions = {}, depth = 0): string {
  const { path = [], ids, adapt } = options;
  if (typeof value === 'string') return JSON.stringify(cutAtBorders(adapt?.(value) ?? value, 0, WIDTH));
  if (!isObject(value)) return ids?.nameOfValue(path, value) ?? String(value);
  if (ArrayBuffer.isView(value)) return `${value.byteLength} bytes`;
  if (value instanceof Variants) {
    const width = (options.width ?? WIDTH) / value.values.length;
    const texts = value.values.slice(0, SMALL_SIZE).map((each) => describeValue(each, { ...options, width }, depth));
    return texts.join(' | ') + (value.values.length > SMALL_SIZE ? ' | …' : '');
  }
  const { type } = value as { readonly type?: unknown };
  const isTyped = typeof type === 'string';
  const parts = partsOf(value).filter(([key]) => !isTyped || key !== 'type');
  const content = depth === MAX_DEPTH ? '…' : listParts(value, parts, options, depth);
  if (isTyped) return parts.length === 0 ? type : `${type} {${content}}`;
  return isList(value) ? `[${content}]` : `{${content}}`;
}

/** Formats text as a parsed value if it is JSON, and as a string otherwise. */
export function describeText(text: string): string {
  const short = shortenUuids(text);
  const parsed = tryParseJson(short);
  return describeValue(parsed === undefined ? short : parsed);
}

/** Lists as many parts as fit, preferring the `wanted` part, a list's last items and a record's primitive fields. */
function listParts(whole: object, parts: readonly Part[], options: ValueOptions, depth: number): string {
  const { width = WIDTH, path = [], ids, wanted = [] } = options;
  const hidesKeys = isList(whole);
  const isNumbered = typeof parts[0]?.[0] === 'number';
  const rankOf = ([key, value]: Part): number => {
    if (isObject(value)) return 2;
    return KEY_FIELDS.includes(key) ? 0 : 1;
  };
  const found = findWanted(parts, wanted, hidesKeys);
  const end = found === undefined ? parts.length : parts.indexOf(found) + 1;
  const preferred = isNumbered
    ? [...parts.slice(0, end).reverse(), ...parts.slice(end)]
    : parts.toSorted((a, b) => rankOf(a) - rankOf(b));
  const main = preferred.find((part) => isNumbered || (isObject(part[1]) && hasKeyField(part, depth))) ?? preferred[0];
  // In a tuple, such as `["append", "x", […]]`, the first items say what the last one means.
  const isTuple = hidesKeys && parts.length <= SMALL_SIZE && parts.some(([, value]) => !isObject(value));
  const isMessage = depth === 0 && 'type' in whole;
  const keepsAll = isTuple || isSmall(parts);
  const texts = new Map<Part, string>();
  let room = width;
  for (const part of preferred) {
    const [key, value] = part;
    const isKept = keepsAll || part === (found ?? main) || KEY_FIELDS.includes(key) || (isMessage && isObject(value));
    if (room <= 0 && !isKept) continue;
    const label = hidesKeys ? '' : `${ids?.nameOfKey(path, key) ?? describeKey(key, depth + 1)}: `;
    // Only the parts that must be kept are shortened to fit. The others are omitted if they are too long.
    const inner = { ...options, width: isKept ? room : width, path: [...path, key as string] };
    const text = label + describeValue(value, inner, depth + 1);
    if (isKept || text.length <= room) texts.set(part, text);
    room -= text.length + 2;
  }
  const shown = parts.flatMap((part) => texts.get(part) ?? []);
  if (shown.length === parts.length) return shown.join(', ');
  if (!isNumbered) return [...shown, '…'].join(', ');
  const start = parts.findIndex((part) => texts.has(part));
  const more = (count: number): string[] => (count === 0 ? [] : [`${count} more`]);
  return [...more(start), ...shown, ...more(parts.length - start - shown.length)].join(', ');
}

/** Returns the first key-value pair that contains one of `words`, trying the words in order. */
export function findWanted(parts: readonly Part[], words: readonly string[], hidesKeys = false): Part | undefined {
  const matches = words.map((word) => parts.find((part) => hasWord(hidesKeys ? part[1] : part, word)));
  return matches.find((part) => part !== undefined);
}

function hasWord(value: unknown, word: string, depth = 0): boolean {
  if (!isObject(value)) return String(value).includes(word) && indexOfWord(String(value), word) >= 0;
  const items = isList(value) ? [...value] : partsOf(value).flat();
  return depth <= MAX_DEPTH && items.some((item) => hasWord(item, word, depth + 1));
}

export function indexOfWord(text: string, word: string): number {
  return text.search(new RegExp(`(?<!\\w)${word.replaceAll(/[.]/g, '\\.')}(?!\\w)`));
}

/** Formats a key, which in a Map can be an object. */
export function describeKey(key: unknown, depth = 0): string {
  return isObject(key) ? describeValue(key, {}, depth) : String(key);
}

/** Whether a list or record is small and flat enough to show in full. */
export function isSmall(parts: readonly Part[]): boolean {
  return parts.length <= SMALL_SIZE && !parts.some(([, value]) => isObject(value));
}

function hasKeyField([key, value]: Part, depth: number): boolean {
  if (KEY_FIELDS.includes(key)) return true;
  return depth < MAX_DEPTH && partsOf(value).some((part) => hasKeyField(part, depth + 1));
}

export function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}

export function isList(value: unknown): value is unknown[] | Set<unknown> {
  return Array.isArray(value) || value instanceof Set;
}

/** Matches property names that are really integers. */
const INDEX = /^(0|[1-9]\d{0,14})$/;

export function toKey(name: string): string | number {
  return INDEX.test(name) ? Number(name) : name;
}

/** Returns a value's entries. Set items are keyed by position. */
export function partsOf(value: unknown): Part[] {
  if (!isObject(value) || ArrayBuffer.isView(value)) return [];
  if (value instanceof Map) return [...value];
  if (isList(value)) return Array.from(value, (item, at) => [at, item]);
  return Object.entries(value).map(([name, item]) => [toKey(name), item]);
}

/** Abbreviates UUIDs. Keeps both ends, because version 7 UUIDs start with a timestamp. */
export function shortenUuids(text: string): string {
  return text.replaceAll(UUID, (id) => `${id.slice(0, 8)}…${id.slice(-4)}`);
}

/** Returns a substring, extended so that it doesn't split a word, number or short string. `…` marks each cut. */
export function cutAtBorders(text: string, start: number, end: number): string {
  if (start === 0 && text.length <= end) return text;
  const tokens = [...text.slice(0, end + MAX_TOKEN_LENGTH).matchAll(TOKEN)]
    .filter(([token]) => token.length <= MAX_TOKEN_LENGTH)
    .map(({ index, 0: token }) => ({ from: index, to: index + token.length }));
  const first = tokens.find(({ from, to }) => from < start && start < to)?.from ?? start;
  const last = tokens.find(({ from, to }) => from < end && end < to)?.to ?? end;
  return `${first > 0 ? '…' : ''}${text.slice(first, last)}${last < text.length ? '…' : ''}`;
}
