/** Formats values in a paused run without invoking proxy traps, custom inspectors or getters. */
import { inspect, types, type InspectOptions } from 'node:util';
import type { Inspector } from './pause.ts';

const OPTIONS = { customInspect: false, showProxy: true, maxStringLength: 2_000 } as const;
const MAX_TEXT_LENGTH = 200;
const MAX_PARTS = 1_000;

/** Placeholder for the value of an accessor property. */
const GETTER = Symbol('getter');

export type MaskText = (text: string) => string;

/** Formats a value on one line. Credentials are masked before the line is truncated. */
export function textOf(value: unknown, mask: MaskText = (text) => text): string {
  if (value === GETTER) return '[Getter]';
  const text = isBuffer(value)
    ? `Buffer(${value.length}) ${show(value.toString('utf8', 0, OPTIONS.maxStringLength), { breakLength: Infinity })}`
    : show(value, { depth: 1, breakLength: Infinity, compact: true, maxArrayLength: 10 });
  const [line] = mask(text).split('\n', 1) as [string];
  return line.length > MAX_TEXT_LENGTH ? `${line.slice(0, MAX_TEXT_LENGTH - 1)}…` : line;
}

export function detailsOf(value: unknown, mask: MaskText): string {
  return isBuffer(value) ? textOf(value, mask) : mask(show(value, { depth: 3, breakLength: 96 }));
}

interface Brief {
  readonly text: string;
  /** A copy of the parts of the value that appear in the text. Reading it never runs the program's code. */
  readonly shown: unknown;
}

/** Replaces a value that is too large to show. */
class Size implements Brief {
  readonly text: string;
  readonly shown = this;

  constructor(size: string) {
    this.text = `(${size})`;
  }
}

/**
 * Formats plain data in about `room` characters. Parts that don't fit are replaced by their size rather than truncated,
 * because half a credential wouldn't be masked. Returns undefined for functions, class instances and large objects.
 */
export function briefOf(value: unknown, room: number): Brief | undefined {
  if (typeof value === 'string')
    return value.length <= room
      ? { text: JSON.stringify(value), shown: value }
      : new Size(`${value.length} characters`);
  if (typeof value === 'function' || types.isProxy(value)) return undefined;
  if (!hasParts(value)) return { text: String(value), shown: value };
  if (value instanceof Size) return value;
  if (types.isTypedArray(value)) return new Size(`${value.byteLength} bytes`);
  if (Array.isArray(value) || types.isMap(value) || types.isSet(value)) {
    const length = Array.isArray(value) ? value.length : value.size;
    const list = length < room ? briefOfFields(Array.isArray(value) ? value : [...value], room) : undefined;
    if (list === undefined) return new Size(`length ${length}`);
    const items = list.shown as [unknown, unknown][];
    return types.isMap(value) && items.every(Array.isArray) ? { ...list, shown: new Map(items) } : list;
  }
  const isPlain = typeOf(value) === 'Object' && !(Symbol.toStringTag in value);
  return isPlain ? briefOfFields(value, room) : undefined;
}

function briefOfFields(owner: object, room: number): Brief | undefined {
  const shown: Record<string, unknown> = Object.create(null);
  let text = '';
  for (const key of Object.keys(owner)) {
    text += `${text === '' ? '' : ', '}${Array.isArray(owner) ? '' : `${key}: `}`;
    const field = Object.getOwnPropertyDescriptor(owner, key)!;
    const part = 'value' in field && text.length < room ? briefOf(field.value, room - text.length - 2) : undefined;
    if (part === undefined) return undefined;
    text += part.text;
    shown[key] = part.shown;
  }
  return Array.isArray(owner) ? { text: `[${text}]`, shown: Object.values(shown) } : { text: `{${text}}`, shown };
}

function isBuffer(value: unknown): value is Buffer {
  return types.isUint8Array(value) && Buffer.isBuffer(value);
}

/** Calls `inspect` safely. It reads a few properties, such as an error's `message`, whose getters can throw. */
function show(value: unknown, options: InspectOptions): string {
  try {
    return inspect(value, { ...OPTIONS, ...options });
  } catch {
    return '[unreadable]';
  }
}

export function typeOf(value: unknown): string {
  if (!hasParts(value)) return value === null ? 'null' : typeof value;
  const { value: type } = Object.getOwnPropertyDescriptor(Object.getPrototypeOf(value) ?? {}, 'constructor') ?? {};
  return typeof type === 'function' ? (type as Function).name : 'Object';
}

export function hasParts(value: unknown): value is object {
  return typeof value === 'object' && value !== null && !types.isProxy(value);
}

/** Returns an object's entries, properties and private fields, but not its private methods. */
export function partsOf(value: unknown, inspector: Inspector): [name: string, value: unknown][] {
  if (!hasParts(value)) return [];
  let entries: [string, unknown][] = [];
  if (types.isMap(value)) entries = [...Map.prototype.entries.call(value)].map(([key, item]) => [textOf(key), item]);
  if (types.isSet(value)) entries = [...Set.prototype.values.call(value)].map((item, at) => [String(at), item]);
  // A buffer can have millions of keys.
  const length = types.isTypedArray(value) ? value.length : undefined;
  const keys = length === undefined ? Reflect.ownKeys(value) : [...Array(Math.min(length, MAX_PARTS)).keys()];
  const properties = keys.slice(0, MAX_PARTS).map((key): [string, unknown] => {
    const property = Object.getOwnPropertyDescriptor(value, key)!;
    return [String(key), 'value' in property ? property.value : GETTER];
  });
  const parts = [...entries, ...properties].slice(0, MAX_PARTS);
  const left = entries.length + (length ?? keys.length) - MAX_PARTS;
  if (left > 0) parts.push(['…', `${left} more: evaluate an expression to see them`]);
  return [...parts, ...inspector.privateFieldsOf(value)];
}
