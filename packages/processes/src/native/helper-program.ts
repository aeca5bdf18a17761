/** The entry point of the thread that runs native code. It replies to a request once all resulting work is done. */
import { webcrypto } from 'node:crypto';
import { once } from 'node:events';
import { createRequire } from 'node:module';
import { workerData, type MessagePort } from 'node:worker_threads';
import { bytesOf } from '../bytes.ts';
import {
  isCloned,
  pack,
  unpack,
  type CallbackCall,
  type Packed,
  type PackedProperty,
  type Reply,
  type Request,
} from './helper-messages.ts';

const { port, lastAnswered } = workerData as { readonly port: MessagePort; readonly lastAnswered: Int32Array };
const require = createRequire(import.meta.url);

/** Built-in properties of functions and prototypes, which don't need to be copied to a proxy. */
const STANDARD_MEMBERS = new Set(['arguments', 'caller', 'constructor', 'length', 'name', 'prototype']);

/** The native functions and objects that one simulated process holds proxies for, indexed by id. */
class References {
  readonly #objects: object[] = [];
  readonly #ids = new Map<object, number>();

  get(id: number): any {
    return this.#objects[id];
  }

  pack(value: unknown): Packed {
    return pack(value, (object) => {
      const isPlain = Object.getPrototypeOf(object) === Object.prototype;
      const isData = isPlain || Array.isArray(object) || object instanceof Error || isCloned(object);
      return isData ? undefined : this.packReference(object);
    });
  }

  packReference(object: any): Packed {
    const known = this.#ids.get(object);
    if (known !== undefined) return { kind: 'reference', id: known };
    const id = this.#objects.push(object) - 1;
    this.#ids.set(object, id);
    const isFunction = typeof object === 'function';
    const prototype = (isFunction ? object.prototype : Object.getPrototypeOf(object)) ?? Object.prototype;
    return {
      kind: 'reference',
      id,
      ...(isFunction && { name: object.name }),
      ...(prototype !== Object.prototype && { prototype: this.packReference(prototype) }),
      properties: Object.entries(Object.getOwnPropertyDescriptors(object))
        .filter(([name, { enumerable }]) => enumerable === true || !STANDARD_MEMBERS.has(name))
        .map(([name, property]) => this.#packProperty(name, property)),
    };
  }

  #packProperty(name: string, { enumerable = false, ...property }: PropertyDescriptor): PackedProperty {
    if ('value' in property) return { name, enumerable, value: this.pack(property.value) };
    return { name, enumerable, get: this.pack(property.get), set: this.pack(property.set) };
  }
}

const sessions = new Map<number, References>();

/** Resolves when nothing on this thread is waiting for the thread pool or for a timer. */
async function becomeIdle(): Promise<void> {
  port.unref();
  await once(process, 'beforeExit');
  port.ref();
}

async function answer(request: Exclude<Request, { type: 'release' }>, references: References): Promise<Reply> {
  const calls: { readonly index: number; readonly args: unknown[]; readonly isLater: boolean }[] = [];
  const views: Uint8Array[] = [];
  let isLater = false;
  let hasCallbacks = false;
  let isPromise = false;
  let isError = false;
  const receive = (packed: Packed): any =>
    unpack(packed, {
      reference: ({ id }) => references.get(id),
      onView: (view) => views.push(bytesOf(view)),
      callback(index) {
        hasCallbacks = true;
        return (...args: unknown[]) => void calls.push({ index, args, isLater });
      },
    });
  let result: unknown;
  try {
    if (request.type === 'load') result = request.file === undefined ? webcrypto.subtle : require(request.file);
    else if (request.type === 'construct')
      result = Reflect.construct(references.get(request.id), receive(request.args));
    else result = Reflect.apply(references.get(request.id), receive(request.self), receive(request.args));
    isLater = true;
    isPromise = result instanceof Promise;
    result = await result;
  } catch (error) {
    result = error;
    isError = true;
  }
  if (hasCallbacks) await becomeIdle();
  // Send an addon's exports by reference, because copying would miss non-enumerable members.
  const isReference = request.type !== 'call' && !isError;
  const packed = isReference ? references.packReference(result) : references.pack(result);
  const callbackCalls = calls.map((call): CallbackCall => ({ ...call, args: references.pack(call.args) }));
  return { number: request.number, result: packed, isError, isPromise, callbackCalls, views };
}

async function serve(request: Request): Promise<void> {
  if (request.type === 'release') {
    sessions.delete(request.session);
    return;
  }
  if (!sessions.has(request.session)) sessions.set(request.session, new References());
  port.postMessage(await answer(request, sessions.get(request.session)!));
  Atomics.store(lastAnswered, 0, request.number);
  Atomics.notify(lastAnswered, 0);
}

port.on('message', (request: Request) => void serve(request));
