/** Describes the values of a paused run. Calls no traps of proxies and no custom inspectors, and lists getters unread. */
import { inspect, types, type InspectOptions } from 'node:util';
import type { Inspector } from './pause.ts';

const OPTIONS = { customInspect: false, showProxy: true, maxStringLength: 2_000 } as const;
const MAX_TEXT_LENGTH = 200;
const MAX_PARTS = 1_000;

/** Stands for the value of an accessor. */
const GETTER = Symbol('getter');

export function textOf(value: unknown): string {
  if (value === GETTER) return '[Getter]';
  const text = isBuffer(value)
    ? `Buffer(${value.length}) ${inspect(value.toString('utf8', 0, MAX_TEXT_LENGTH))}`
    : show(value, { depth: 1, breakLength: Infinity, compact: true, maxArrayLength: 10 });
  const [line] = text.split('\n', 1) as [string];
  return line.length > MAX_TEXT_LENGTH ? `${line.slice(0, MAX_TEXT_LENGTH - 1)}…` : line;
}

export function detailsOf(value: unknown): string {
  return isBuffer(value) ? textOf(value) : show(value, { depth: 3, breakLength: 96 });
}

/** Gets a string, and the name of the field or the Map entry that has it, if there is one. */
type MaskString = (text: string, name?: string) => string;

/**
 * Writes plain data in about `room` characters. Larger parts are replaced by their size, and never cut, because a mask
 * would not recognize half a credential. Returns undefined for functions, instances of classes and large objects.
 */
export function briefOf(value: unknown, room: number, mask: MaskString): string | undefined {
  if (typeof value === 'string')
    return value.length <= room ? JSON.stringify(mask(value)) : `(${value.length} characters)`;
  if (typeof value === 'function' || types.isProxy(value)) return undefined;
  if (!hasParts(value)) return String(value);
  if (types.isTypedArray(value)) return `(${value.byteLength} bytes)`;
  if (Array.isArray(value) || types.isMap(value) || types.isSet(value)) {
    const length = Array.isArray(value) ? value.length : value.size;
    const text = length < room ? briefOfFields(Array.isArray(value) ? value : [...value], room, mask) : undefined;
    return text === undefined ? `(length ${length})` : `[${text}]`;
  }
  const isPlain = typeOf(value) === 'Object' && !(Symbol.toStringTag in value);
  const text = isPlain ? briefOfFields(value, room, mask) : undefined;
  return text === undefined ? undefined : `{${text}}`;
}

function briefOfFields(owner: object, room: number, mask: MaskString): string | undefined {
  let text = '';
  for (const key of Object.keys(owner)) {
    text += `${text === '' ? '' : ', '}${Array.isArray(owner) ? '' : `${key}: `}`;
    const field = Object.getOwnPropertyDescriptor(owner, key)!;
    const part =
      'value' in field && text.length < room
        ? briefOf(field.value, room - text.length - 2, maskOfPart(owner, key, mask))
        : undefined;
    if (part === undefined) return undefined;
    text += part;
  }
  return text;
}

/** An item has the name of its list. A pair may also be a Map entry, whose first item names the second one. */
function maskOfPart(owner: object, key: string, mask: MaskString): MaskString {
  if (!Array.isArray(owner)) return (text, name = key) => mask(text, name);
  const isEntry = owner.length === 2 && key === '1' && typeof owner[0] === 'string';
  return isEntry ? (text, name) => mask(mask(text, name), name ?? owner[0]) : mask;
}

function isBuffer(value: unknown): value is Buffer {
  return types.isUint8Array(value) && Buffer.isBuffer(value);
}

/** `inspect` reads a few properties, such as the message of an error. Their getters may throw. */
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

/** Returns the entries, properties and private fields of an object. Methods that are private are left out. */
export function partsOf(value: unknown, inspector: Inspector): [name: string, value: unknown][] {
  if (!hasParts(value)) return [];
  const entries: [string, unknown][] = types.isMap(value)
    ? [...Map.prototype.entries.call(value)].map(([key, item]) => [textOf(key), item])
    : types.isSet(value)
      ? [...Set.prototype.values.call(value)].map((item, at) => [String(at), item])
      : [];
  // A buffer may have millions of keys.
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
