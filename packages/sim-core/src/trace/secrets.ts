/**
 * Masks credentials in a run's output: its trace, its violation, and the states shown in stories and the viewer.
 * Programs and properties see the real values, so masking never changes a run. The engine traverses the data, and the
 * scenario's `TextMask` decides what counts as a credential.
 */
import { containerOf } from '../plain-data/plain-data.ts';
import type { TraceLine } from './trace-line.ts';

export type Variables = Readonly<Record<string, string | undefined>>;

/** Finds and masks one run's credentials in strings. Masking preserves a string's length. */
export interface TextMask {
  /** Starts masking the secret values among these variables, including any that the node sets later. */
  watch(node: string, variables: Variables): void;
  /** Masks this value from now on. */
  add(value: string): void;
  /** Finds the credentials in a string, and masks them everywhere from now on. */
  search(text: string): void;
  /** Picks up any changes to the watched environment variables. Called before each value is redacted. */
  refresh(): void;
  /** Masks the credentials in a string. Set `isOpen` if it may be a fragment of a longer string. */
  maskText(text: string, isOpen?: boolean): string;
  /** Masks the credentials in an object's key. A key that is only the start of a credential stays as it is. */
  maskKey(key: string): string;
  isSecretField(name: string): boolean;
  /** Masks a field's value. A secret field's value is then masked everywhere else too, unless `isGuess` is set. */
  maskField(name: string, value: string, isGuess?: boolean): string;
  /** Masks a string if it is a fragment of a known credential. */
  maskPiece(piece: string): string;
  /** Masks a list field whose items are all credentials. Returns undefined for any other field. */
  maskList(name: string, items: readonly unknown[]): string[] | undefined;
  /** Whether a string contains a value that must not leave this machine, such as a `.env` secret. */
  hasPrivateValue(text: string): boolean;
}

/** Creates a credential filter. It adds the secrets that it finds to `learned`, which is shared with reruns. */
export type CreateMask = (learned: Set<string>) => TextMask;

const MAX_DEPTH = 256;
/** The placeholder for cyclic or too deeply nested objects, which could otherwise leak credentials. */
const OMITTED = '…';

/** The name of the sensitive field, such as `password`, under which a value appears. */
interface Field {
  readonly name: string;
  /** Whether the name is the first item of a two-item array, which may or may not be a key-value pair. */
  readonly isGuess?: boolean;
}

const NO_FIELD: Field = { name: '' };

/** The stream contents just before and after a message's `bytes`. */
interface Neighborhood {
  readonly before: string;
  readonly after: string;
}

/** Messages that are pieces of a stream, such as TCP segments. A credential may span several of them. */
export const STREAM_PIECES = new WeakMap<object, Neighborhood>();

/** Tracks and masks the credentials in one run. */
export class Secrets {
  /** Masks credentials in strings. Undefined if the scenario masks nothing. */
  readonly texts: TextMask | undefined;
  readonly #learned: Set<string>;
  /** Each message's masked copy. Trace lines must share one copy, because consumers compare messages by identity. */
  #copies: WeakMap<object, object> | undefined;
  /** Caches redacted objects during one traversal. An entry with a `field` is only valid under that field name. */
  readonly #visited = new Map<object, { readonly masked: unknown; readonly field?: Field }>();

  /** Pass `learned` from an earlier execution to mask values even before the event that reveals them as secrets. */
  constructor(createMask?: CreateMask, learned = new Set<string>()) {
    this.texts = createMask?.(learned);
    this.#learned = learned;
  }

  /** Masks trace lines again, to cover any secrets discovered since they were recorded. */
  maskAgain(lines: readonly TraceLine[]): readonly TraceLine[] {
    if (this.#learned.size === 0) return lines;
    return lines.map((line) => ({
      ...line,
      ...(line.data !== undefined && { data: this.mask(line.data) }),
      ...(line.fact !== undefined && { fact: this.mask(line.fact) }),
    }));
  }

  /** Masks the credentials in a string or other plain data. Parts without credentials keep their identity. */
  readonly mask = <T>(value: T): T => {
    if (this.texts === undefined) return value;
    const learnedCount = this.#learned.size;
    const masked = this.#maskWhole(value);
    // One part may have revealed a credential that also occurs in another part.
    return this.#learned.size === learnedCount ? masked : this.#maskWhole(value);
  };

  /** Masks an error's message, stack and fields in place, because test runners print them. */
  maskError(error: unknown, depth = 0): void {
    if (typeof error !== 'object' || error === null || depth === MAX_DEPTH) return;
    for (const name of new Set(['stack', 'message', ...Object.keys(error)])) {
      const value: unknown = Reflect.get(error, name);
      const masked = this.mask(value);
      if (!Object.is(masked, value)) Reflect.set(error, name, masked);
    }
    this.maskError((error as Error).cause, depth + 1);
  }

  #maskWhole<T>(value: T): T {
    this.texts!.refresh();
    this.#visited.clear();
    return this.#mask(value, 0, NO_FIELD) as T;
  }

  #mask(value: unknown, depth: number, field: Field): unknown {
    if (typeof value === 'string') return this.texts!.maskField(field.name, value, field.isGuess);
    if (typeof value !== 'object' || value === null) return value;
    const known = this.#visited.get(value);
    if (known !== undefined && (known.field ?? field) === field) return known.masked;
    if (depth === MAX_DEPTH) return OMITTED;
    this.#visited.set(value, { masked: OMITTED });
    let masked = this.#maskParts(value, depth + 1, field);
    if (masked !== value && 'type' in value) masked = this.#updateCopy(value, masked);
    // The same list may turn up again under a secret name.
    this.#visited.set(value, Symbol.iterator in value ? { masked, field } : { masked });
    return masked;
  }

  /** Updates and returns a message's shared masked copy, since more credentials may have been discovered. */
  #updateCopy(message: object, masked: object): object {
    const copy = Object.assign(this.#copies?.get(message) ?? masked, masked);
    for (const key of Object.keys(copy)) if (!Object.hasOwn(masked, key)) Reflect.deleteProperty(copy, key);
    (this.#copies ??= new WeakMap()).set(message, copy);
    const piece = STREAM_PIECES.get(message);
    if (piece !== undefined) STREAM_PIECES.set(copy, piece);
    return copy;
  }

  #maskParts(value: object, depth: number, field: Field): object {
    const container = containerOf(value);
    if (container === undefined) return value;
    if (container === 'array') return this.#maskItems(value as unknown[], depth, field);
    if (container === 'map' || container === 'set') {
      const items = [...(value as Iterable<unknown>)];
      const masked = this.#maskItems(items, depth, field, container === 'map') as never[];
      if (masked === items) return value;
      return container === 'map' ? new Map(masked) : new Set(masked);
    }
    const fields = value as Record<string, unknown>;
    let copy: Record<string, unknown> | undefined;
    for (const key of Object.keys(value)) {
      const item = fields[key];
      if (typeof item !== 'string' && typeof item !== 'object') continue;
      const masked = this.#maskField(fields, key, depth);
      if (masked === item) continue;
      copy ??= { ...value };
      copy[key] = masked;
    }
    return this.#maskKeys(copy ?? fields);
  }

  /** Masks credentials that are used as keys. Keys that then look the same are numbered, so that no entry is lost. */
  #maskKeys(fields: Readonly<Record<string, unknown>>): object {
    const keys = Object.keys(fields);
    const masked = keys.map((key) => this.texts!.maskKey(key));
    if (unlessSame(masked, keys) === keys) return fields;
    const entries = new Map<string, unknown>();
    for (const [at, key] of masked.entries())
      entries.set(entries.has(key) ? `${key} #${at + 1}` : key, fields[keys[at]!]);
    return Object.fromEntries(entries);
  }

  /** Redacts a list's items. Two-item arrays are treated as possible key-value pairs, as in a serialized Map. */
  #maskItems(items: readonly unknown[], depth: number, field: Field, isMap = false): readonly unknown[] {
    const keyField = isMap ? NO_FIELD : { ...field, isGuess: true };
    const masked = items.map((item) => {
      const isPair = Array.isArray(item) && item.length === 2 && typeof item[0] === 'string';
      if (!isPair) return this.#mask(item, depth, field);
      const [key, value] = item;
      const valueField = this.texts!.isSecretField(key) ? { name: key, isGuess: !isMap } : field;
      return unlessSame([this.#mask(key, depth, keyField), this.#mask(value, depth, valueField)], item);
    });
    return unlessSame(masked, items);
  }

  #maskField(fields: Readonly<Record<string, unknown>>, key: string, depth: number): unknown {
    const item = fields[key];
    const field = this.texts!.isSecretField(key) ? { name: key } : NO_FIELD;
    if (Array.isArray(item)) return this.texts!.maskList(key, item) ?? this.#mask(item, depth, field);
    if (typeof item !== 'string') return this.#mask(item, depth, field);
    if (key === 'type') return item;
    const piece = key === 'bytes' ? STREAM_PIECES.get(fields) : undefined;
    if (piece !== undefined) {
      const { before, after } = piece;
      return this.texts!.maskText(before + item + after, true).slice(before.length, before.length + item.length);
    }
    return this.#mask(item, depth, field);
  }
}

function unlessSame(copy: readonly unknown[], original: readonly unknown[]): readonly unknown[] {
  return copy.every((item, at) => Object.is(item, original[at])) ? original : copy;
}
