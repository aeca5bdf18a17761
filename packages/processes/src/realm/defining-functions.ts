/** Intercepts `defineProperty` and related functions, so that a process's changes to shared objects can be undone. */
import { notSimulated } from '../errors/not-simulated.ts';
import { noteRedefinition } from '../isolation/own-changes.ts';
import type { SharedObject } from '../isolation/shared-object.ts';

// Captured before a process can replace them.
const { apply, getOwnPropertyDescriptor, ownKeys } = Reflect;
const { create } = Object;

/** Makes a descriptor configurable, so that the property can be removed later. */
function removable({ object }: SharedObject, key: PropertyKey, property: object): object {
  if (getOwnPropertyDescriptor(object, key)?.configurable === false) return property;
  return create(property, { configurable: { __proto__: null, value: true } as PropertyDescriptor }) as object;
}

/** Wraps a function that defines properties. `adapt` adjusts the arguments when the target is a shared object. */
function defining(original: Function, adapt?: (shared: SharedObject, args: any[]) => void): Function {
  return new Proxy(original, {
    __proto__: null,
    apply(target, self: unknown, args: any[]): unknown {
      // `Object.prototype` methods operate on `this`, and don't have an `adapt` function.
      const shared = noteRedefinition(adapt === undefined ? self : args[0]);
      if (shared !== undefined) adapt?.(shared, args);
      return apply(target, self, args);
    },
  } as ProxyHandler<Function>);
}

function adaptProperty(shared: SharedObject, args: any[]): void {
  if (typeof args[2] === 'object' && args[2] !== null) args[2] = removable(shared, args[1], args[2]);
}

function adaptProperties(shared: SharedObject, args: any[]): void {
  const properties = { ...args[1] } as Record<PropertyKey, object>;
  for (const key of ownKeys(properties)) properties[key] = removable(shared, key, properties[key]!);
  args[1] = properties;
}

function refusing(original: Function): Function {
  return defining(original, ({ name, object }) => {
    if (!Object.isExtensible(object)) return;
    notSimulated(`${original.name}(${name})`, 'all nodes share this object, so skip the call in the simulation')();
  });
}

const legacy = Object.prototype as Record<string, Function>;

/** Wrappers for `Object.defineProperty`, `Object.freeze` and the like, which keep patches to built-ins undoable. */
export const DEFINING_FUNCTIONS = [
  [
    Object,
    {
      defineProperty: defining(Object.defineProperty, adaptProperty),
      defineProperties: defining(Object.defineProperties, adaptProperties),
      freeze: refusing(Object.freeze),
      seal: refusing(Object.seal),
      preventExtensions: refusing(Object.preventExtensions),
    },
  ],
  [
    Reflect,
    {
      defineProperty: defining(Reflect.defineProperty, adaptProperty),
      preventExtensions: refusing(Reflect.preventExtensions),
    },
  ],
  [
    Object.prototype,
    {
      __defineGetter__: defining(legacy['__defineGetter__']!),
      __defineSetter__: defining(legacy['__defineSetter__']!),
    },
  ],
] as const;
