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
  maskField(name: string, value: string): string;
  /** Masks a string that is any part of a known credential. */
  maskPiece(piece: string): string;
  /** Returns undefined unless all items of this field are credentials. */
  maskList(name: string, items: readonly unknown[]): string[] | undefined;
  /** Whether a text has a value that must not leave this machine, such as one of `.env`. */
  hasPrivateValue(text: string): boolean;
}

/** All executions of a run share `learned`: the values that have turned out to be credentials. The mask adds to them. */
export type CreateMask = (learned: Set<string>) => TextMask;

const MAX_DEPTH = 64;
/** Stands for an object inside itself. The object's original would show its credentials. */
const CYCLE = '…';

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
  /** The results for the parts of the value that is being masked, which may have cycles. */
  readonly #visited = new Map<object, unknown>();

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
    this.texts.refresh();
    this.#visited.clear();
    return this.#mask(value, 0) as T;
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

  /** `name` is that of the field that has the value, also within lists. */
  #mask(value: unknown, depth: number, name = ''): unknown {
    if (typeof value === 'string') return this.texts!.maskField(name, value);
    if (typeof value !== 'object' || value === null || depth === MAX_DEPTH) return value;
    const known = this.#copies?.get(value) ?? this.#visited.get(value);
    if (known !== undefined) return known;
    this.#visited.set(value, CYCLE);
    const copy = this.#maskParts(value, depth + 1, name);
    // The same list may turn up again under a secret name.
    if (copy === value && Symbol.iterator in value) this.#visited.delete(value);
    else this.#visited.set(value, copy);
    if (copy === value || !('type' in value)) return copy;
    (this.#copies ??= new WeakMap()).set(value, copy);
    const piece = STREAM_PIECES.get(value);
    if (piece !== undefined) STREAM_PIECES.set(copy, piece);
    return copy;
  }

  #maskParts(value: object, depth: number, name: string): object {
    const container = containerOf(value);
    if (container === undefined) return value;
    if (container === 'array') return this.#maskItems(value as unknown[], depth, name);
    if (container === 'map' || container === 'set') {
      const items = [...(value as Iterable<unknown>)];
      const masked = this.#maskItems(items, depth, name) as never[];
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

  /** A pair in a list counts as a field, because that is how JSON shows the entries of a Map. */
  #maskItems(items: readonly unknown[], depth: number, name: string): readonly unknown[] {
    const masked = items.map((item) => {
      const isEntry = Array.isArray(item) && item.length === 2 && typeof item[0] === 'string';
      if (!isEntry) return this.#mask(item, depth, name);
      return unlessSame([this.#mask(item[0], depth), this.#mask(item[1], depth, item[0])], item);
    });
    return unlessSame(masked, items);
  }

  #maskField(fields: Readonly<Record<string, unknown>>, key: string, depth: number): unknown {
    const item = fields[key];
    if (Array.isArray(item)) return this.texts!.maskList(key, item) ?? this.#mask(item, depth, key);
    if (typeof item !== 'string') return this.#mask(item, depth, key);
    if (key === 'type') return item;
    const piece = key === 'bytes' ? STREAM_PIECES.get(fields) : undefined;
    if (piece !== undefined) {
      const { before, after } = piece;
      return this.texts!.maskText(before + item + after, true).slice(before.length, before.length + item.length);
    }
    return this.texts!.maskField(key, item);
  }
}

function unlessSame(copy: readonly unknown[], original: readonly unknown[]): readonly unknown[] {
  return copy.every((item, at) => Object.is(item, original[at])) ? original : copy;
}
