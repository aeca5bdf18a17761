/**
 * Masks credentials in what a run shows: its trace, its violation, and the states in stories and pages. Programs and
 * properties see the real values, so masking never changes a run. The engine walks through data, and the `TextMask` of the
 * scenario decides what a credential is.
 */
import { containerOf } from '../plain-data/plain-data.ts';
import type { TraceLine } from './trace-line.ts';

export type Variables = Readonly<Record<string, string | undefined>>;

/** Finds the credentials of one run in texts. A masked text keeps its length. */
export interface TextMask {
  /** Masks the secret values of these variables from now on, also those that the node sets later. */
  watch(node: string, variables: Variables): void;
  /** Masks this value from now on. */
  add(value: string): void;
  /** Masks the credentials in this text from now on, wherever they occur. */
  search(text: string): void;
  /** Runs before the texts of a value are masked. */
  refresh(): void;
  /** `isOpen`: the text may continue elsewhere. */
  maskText(text: string, isOpen?: boolean): string;
  isSecretField(name: string): boolean;
  /** The value of a secret field is also masked elsewhere from now on, unless the name is a guess. */
  maskField(name: string, value: string, isGuess?: boolean): string;
  /** Masks a string that is any part of a known credential. */
  maskPiece(piece: string): string;
  /** Returns undefined unless all items of this field are credentials. */
  maskList(name: string, items: readonly unknown[]): string[] | undefined;
  /** Whether a text has a value that must not leave this machine, such as one of `.env`. */
  hasPrivateValue(text: string): boolean;
}

/** All executions of a run share `learned`: the values that have turned out to be credentials. The mask adds to them. */
export type CreateMask = (learned: Set<string>) => TextMask;

const MAX_DEPTH = 256;
/** Replaces an object that contains itself or is nested too deeply, because the original would show its credentials. */
const OMITTED = '…';

/** The secret field that holds a value, directly or inside lists. */
interface Field {
  readonly name: string;
  /** Set if the name may not describe the value. */
  readonly isGuess?: boolean;
}

const NO_FIELD: Field = { name: '' };

/** The text before and after the `bytes` of a message that is a piece of a stream. */
interface Neighborhood {
  readonly before: string;
  readonly after: string;
}

/** Messages that are pieces of a stream, such as TCP segments. A credential may span several of them. */
export const STREAM_PIECES = new WeakMap<object, Neighborhood>();

/** The credentials of one run. */
export class Secrets {
  /** Undefined if the scenario masks nothing. */
  readonly texts: TextMask | undefined;
  readonly #learned: Set<string>;
  /** A message has the same masked copy in all lines of a trace, because readers compare messages by identity. */
  #copies: WeakMap<object, object> | undefined;
  /** The results for the parts of the value that is being masked. A result with a `field` is valid only there. */
  readonly #visited = new Map<object, { readonly masked: unknown; readonly field?: Field }>();

  /** With the `learned` of an earlier execution, a value is also masked before the event that shows it to be secret. */
  constructor(createMask?: CreateMask, learned = new Set<string>()) {
    this.texts = createMask?.(learned);
    this.#learned = learned;
  }

  /** Masks trace lines again, with the values that the run has shown to be secret since. */
  maskAgain(lines: readonly TraceLine[]): readonly TraceLine[] {
    if (this.#learned.size === 0) return lines;
    return lines.map((line) => ({
      ...line,
      ...(line.data !== undefined && { data: this.mask(line.data) }),
      ...(line.fact !== undefined && { fact: this.mask(line.fact) }),
    }));
  }

  /** Returns a text or plain data with its credentials masked. Parts without credentials keep their identity. */
  readonly mask = <T>(value: T): T => {
    if (this.texts === undefined) return value;
    const learnedCount = this.#learned.size;
    const masked = this.#maskWhole(value);
    // One part may have revealed a credential that also occurs in another part.
    return this.#learned.size === learnedCount ? masked : this.#maskWhole(value);
  };

  /** Masks the message, the stack and the fields of an error in place, because test runners print them. */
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

  /** Returns the one copy of a message. More credentials may be known than when it was made. */
  #updateCopy(message: object, masked: object): object {
    const copy = Object.assign(this.#copies?.get(message) ?? masked, masked);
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
    return copy ?? value;
  }

  /** A pair in a list may be a Map entry, because JSON shows entries that way. It may also be any two values. */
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
