/**
 * Proxies for the functions and objects on the helper thread, which runs native addons outside the simulation. A call
 * does its work synchronously, but its callbacks run and its promise settles in a later event.
 *
 * Not modeled: callback return values, callbacks that an addon stores for a later call, and abort signals.
 */
import { types } from 'node:util';
import { bytesOf } from '../bytes.ts';
import { notSimulated } from '../errors/not-simulated.ts';
import type { Guest } from '../guest/guest.ts';
import { rememberHash } from '../guest/password-hashes.ts';
import { callBackLater } from '../guest/thread-pool.ts';
import { memoize } from '../memoize.ts';
import { pack, unpack, type Operation, type Packed, type PackedReference, type Reply } from './helper-messages.ts';
import { askHelper, releaseSession } from './helper-thread.ts';

const NOTHING: Packed = { kind: 'clone', value: undefined };

const objectsOf = memoize((guest: Guest) => new NativeObjects(guest), new WeakMap());
let lastSession = 0;

/** Loads an addon from a real path and returns its exports. If `file` is omitted, returns Node's `crypto.subtle`. */
export function loadInHelper(guest: Guest, file?: string, isCached = false): any {
  return objectsOf(guest).load(file, isCached);
}

class NativeObjects {
  readonly #guest: Guest;
  readonly #session = (lastSession += 1);
  readonly #standIns = new Map<number, object>();
  readonly #ids = new WeakMap<object, number>();
  readonly #loaded = new Map<string | undefined, unknown>();
  /** Maps the id of each cacheable function to a name that is stable across runs. */
  readonly #cachedNames = new Map<number | undefined, string>();

  constructor(guest: Guest) {
    this.#guest = guest;
    guest.handles.add({ keepsRunning: false, dispose: () => releaseSession(this.#session) });
  }

  load(file: string | undefined, isCached: boolean): unknown {
    if (!this.#loaded.has(file)) {
      const reply = this.#ask('a native addon', { type: 'load', file });
      const result = this.#unpack(reply.result);
      if (reply.isError) throw result;
      this.#loaded.set(file, result);
      for (const name of isCached ? Object.getOwnPropertyNames(result) : [])
        this.#cachedNames.set(this.#ids.get(result[name]), `${file} ${name}`);
    }
    return this.#loaded.get(file);
  }

  /** Runs an operation on the helper thread. If `inputs` is given, it's used as a cache key for the reply. */
  #ask(what: string, operation: Operation, inputs?: readonly unknown[]): Reply {
    const ask = (): Reply | undefined => askHelper(this.#session, operation);
    const reply = inputs === undefined ? ask() : rememberHash(inputs, ask);
    return reply ?? notSimulated(`${what}, which timed out`)();
  }

  #unpack(packed: Packed): any {
    return unpack(packed, { reference: (each) => this.#standIns.get(each.id) ?? this.#createStandIn(each) });
  }

  /**
   * Creates a proxy for an object or function on the helper thread. For a constructor call, `instance` is the object
   * that `new` created, possibly from a subclass.
   */
  #createStandIn({ id, name, prototype, properties = [] }: PackedReference, instance?: object): object {
    const standIn: any = instance ?? (name === undefined ? {} : this.#createFunction(id, name));
    this.#standIns.set(id, standIn);
    this.#ids.set(standIn, id);
    const parent = prototype === undefined ? undefined : this.#unpack(prototype);
    if (parent !== undefined && name !== undefined)
      standIn.prototype = Object.defineProperty(parent, 'constructor', { value: standIn, writable: true });
    else if (parent !== undefined && instance === undefined) Object.setPrototypeOf(standIn, parent);
    for (const { name: key, enumerable, value, get = NOTHING, set = NOTHING } of properties) {
      const content =
        value === undefined
          ? { get: this.#unpack(get), set: this.#unpack(set) }
          : { value: this.#unpack(value), writable: true };
      Object.defineProperty(standIn, key, { ...content, enumerable, configurable: true });
    }
    return standIn;
  }

  #createFunction(id: number, name: string): Function {
    const call = (self: any, args: unknown[], isNew: boolean): unknown => this.#call({ id, name }, self, args, isNew);
    function standIn(this: unknown, ...args: unknown[]): unknown {
      return call(this, args, new.target !== undefined);
    }
    return Object.defineProperty(standIn, 'name', { value: name });
  }

  #call({ id, name }: { id: number; name: string }, self: any, args: unknown[], isNew: boolean): unknown {
    const callbacks: Function[] = [];
    const views: ArrayBufferView[] = [];
    const packSpecial = (value: object): Packed | undefined => {
      if (this.#ids.has(value)) return { kind: 'reference', id: this.#ids.get(value)! };
      if (typeof value === 'function') return { kind: 'callback', index: callbacks.push(value) - 1 };
      if (types.isArrayBufferView(value)) views.push(value);
      return value instanceof AbortSignal ? NOTHING : undefined;
    };
    const operation: Operation = {
      type: isNew ? 'construct' : 'call',
      id,
      self: this.#ids.has(self) ? pack(self, packSpecial) : NOTHING,
      args: pack(args, packSpecial),
    };
    const cachedName = isNew ? undefined : this.#cachedNames.get(id);
    const reply = this.#ask(
      `the native function ${name}`,
      operation,
      cachedName === undefined ? undefined : [cachedName, operation.args],
    );
    // A function might write its result into an argument.
    for (const [at, bytes] of reply.views.entries()) bytesOf(views[at]!).set(bytes);
    const isInstance = isNew && !reply.isError;
    const result = isInstance ? this.#createStandIn(reply.result as PackedReference, self) : this.#unpack(reply.result);
    for (const { index, args: packed, isLater } of reply.callbackCalls) {
      const values = this.#unpack(packed) as unknown[];
      const callBack = (): void => void callbacks[index]!(...values);
      if (isLater) callBackLater(this.#guest, callBack);
      else callBack();
    }
    if (reply.isPromise)
      return new Promise((resolve, reject) =>
        callBackLater(this.#guest, () => (reply.isError ? reject : resolve)(result)),
      );
    if (reply.isError) throw result;
    return result;
  }
}
