/** The messages between a simulated process and the real thread that runs its native code, and their encoding. */
import { types } from 'node:util';

export interface PackedProperty {
  readonly name: string;
  readonly enumerable: boolean;
  readonly value?: Packed;
  readonly get?: Packed;
  readonly set?: Packed;
}

/** A reference to a function or class instance on the helper thread. The details are only sent the first time. */
export interface PackedReference {
  readonly kind: 'reference';
  readonly id: number;
  /** The function's name. Not set for instances. */
  readonly name?: string;
  /** An instance's prototype, or a function's `prototype` property. */
  readonly prototype?: Packed;
  readonly properties?: readonly PackedProperty[];
}

/** A value in a form that survives `postMessage` unchanged. */
export type Packed =
  | PackedReference
  | { readonly kind: 'clone'; readonly value: unknown }
  | { readonly kind: 'buffer'; readonly bytes: Uint8Array }
  | { readonly kind: 'array'; readonly items: readonly Packed[] }
  | { readonly kind: 'record'; readonly entries: readonly (readonly [string, Packed])[] }
  | { readonly kind: 'error'; readonly className: string; readonly message: string; readonly fields: Packed }
  | { readonly kind: 'callback'; readonly index: number };

export type Operation =
  /** Loads an addon, or `crypto.subtle` if `file` is undefined. */
  | { readonly type: 'load'; readonly file: string | undefined }
  | { readonly type: 'call' | 'construct'; readonly id: number; readonly self: Packed; readonly args: Packed }
  | { readonly type: 'release' };

/** A request to the helper thread. Each process has its own session, which owns its references. */
export type Request = Operation & { readonly session: number; readonly number: number };

export interface CallbackCall {
  readonly index: number;
  readonly args: Packed;
  /** Whether the callback was called after the function returned. */
  readonly isLater: boolean;
}

export interface Reply {
  readonly number: number;
  readonly result: Packed;
  readonly isError: boolean;
  readonly isPromise: boolean;
  readonly callbackCalls: readonly CallbackCall[];
  /** The contents of the typed array arguments after the call. */
  readonly views: readonly Uint8Array[];
}

const ERROR_CLASSES: Readonly<Record<string, ErrorConstructor>> = { RangeError, SyntaxError, TypeError };
const CLONED = [types.isAnyArrayBuffer, types.isCryptoKey, types.isDate, types.isKeyObject, types.isMap, types.isSet];

/** Serializes a value. `packSpecial` sees each object first, and returns undefined to have it copied as usual. */
export function pack(value: any, packSpecial: (value: object) => Packed | undefined): Packed {
  if (Object(value) !== value) return { kind: 'clone', value };
  const special = packSpecial(value);
  if (special !== undefined) return special;
  if (Buffer.isBuffer(value)) return { kind: 'buffer', bytes: value };
  if (Array.isArray(value)) return { kind: 'array', items: value.map((item) => pack(item, packSpecial)) };
  if (value instanceof Error) {
    const isDom = value instanceof DOMException;
    const fields = pack(isDom ? { name: value.name } : Object.fromEntries(Object.entries(value)), packSpecial);
    return { kind: 'error', className: isDom ? 'DOMException' : value.name, message: value.message, fields };
  }
  if (isCloned(value)) return { kind: 'clone', value };
  const entries: [string, Packed][] = [];
  for (const name in value) entries.push([name, pack(value[name], packSpecial)]);
  return { kind: 'record', entries };
}

/** Whether `postMessage` preserves this object's class. */
export function isCloned(value: object): boolean {
  return ArrayBuffer.isView(value) || CLONED.some((test) => test(value));
}

export interface Unpacker {
  reference(packed: PackedReference): unknown;
  callback?(index: number): unknown;
  /** Called for each typed array, in the order that `pack` visited them. */
  onView?(view: ArrayBufferView): void;
}

export function unpack(packed: Packed, unpacker: Unpacker): any {
  const note = (value: unknown): unknown => {
    if (ArrayBuffer.isView(value)) unpacker.onView?.(value);
    return value;
  };
  switch (packed.kind) {
    case 'clone':
      return note(packed.value);
    case 'buffer':
      return note(Buffer.from(packed.bytes));
    case 'array':
      return packed.items.map((item) => unpack(item, unpacker));
    case 'record':
      return Object.fromEntries(packed.entries.map(([name, value]) => [name, unpack(value, unpacker)]));
    case 'error': {
      const fields = unpack(packed.fields, unpacker);
      if (packed.className === 'DOMException') return new DOMException(packed.message, fields.name);
      return Object.assign(new (ERROR_CLASSES[packed.className] ?? Error)(packed.message), fields);
    }
    case 'callback':
      return unpacker.callback?.(packed.index);
    case 'reference':
      return unpacker.reference(packed);
  }
}
