/**
 * An object shared by all processes, with a snapshot of its properties.
 *
 * This code runs while a process's monkey patches to built-in objects are in effect, so it avoids iterators and array
 * methods, and captures the built-in functions it needs before any run starts.
 */
const { getOwnPropertyNames, getOwnPropertySymbols, hasOwn, is, keys: enumerableNames } = Object;
const {
  apply,
  defineProperty,
  deleteProperty,
  get,
  getOwnPropertyDescriptor,
  getPrototypeOf,
  ownKeys,
  set,
  setPrototypeOf,
} = Reflect;

/** A property descriptor, or undefined for a missing property. */
export type Property = PropertyDescriptor | undefined;

/** A special key that lets an object's prototype be treated as a property. */
const PROTOTYPE = Symbol('[[Prototype]]');

function isSame(one: Property, other: Property): boolean {
  if (one === undefined || other === undefined) return one === other;
  return (
    is(one.value, other.value) &&
    one.get === other.get &&
    one.set === other.set &&
    one.writable === other.writable &&
    one.enumerable === other.enumerable &&
    one.configurable === other.configurable
  );
}

/** Removes the prototype, because a process may have added `get` or `value` to `Object.prototype`. */
function bare<Bare extends object>(object: Bare): Bare {
  setPrototypeOf(object, null);
  return object;
}

class Values {
  readonly #keys: PropertyKey[] = [];
  readonly #values: unknown[] = [];

  add(key: PropertyKey, value: unknown): void {
    this.#keys[this.#keys.length] = key;
    this.#values[this.#values.length] = value;
  }

  areIn(object: object): boolean {
    // Unlike `object[key]`, `get` doesn't pollute V8's inline caches.
    for (let at = 0; at < this.#keys.length; at += 1)
      if (!is(get(object, this.#keys[at]!), this.#values[at])) return false;
    return true;
  }

  areKeysIn(object: object): boolean {
    for (let at = 0; at < this.#keys.length; at += 1) if (!hasOwn(object, this.#keys[at]!)) return false;
    return true;
  }

  areGettersIn(object: object): boolean {
    for (let at = 0; at < this.#keys.length; at += 1)
      if (getOwnPropertyDescriptor(object, this.#keys[at]!)?.get !== this.#values[at]) return false;
    return true;
  }
}

export class SharedObject {
  /** The name to show in messages, such as `Array.prototype`. */
  readonly name: string;
  readonly object: object;
  #properties: Record<PropertyKey, Property> = bare({});
  #keys: readonly PropertyKey[] = [];
  #prototype: object | null = null;
  #nameCount = -1;
  #enumerableCount = -1;
  #symbolCount = -1;
  #enumerableValues = new Values();
  #otherValues = new Values();
  #getters = new Values();
  #readOnly = new Values();

  constructor(name: string, object: object) {
    this.name = name;
    this.object = object;
  }

  takeSnapshot(): void {
    const { object } = this;
    const keys = ownKeys(object);
    this.#keys = keys;
    this.#prototype = getPrototypeOf(object);
    this.#properties = bare({ [PROTOTYPE]: this.read(PROTOTYPE) });
    this.#nameCount = getOwnPropertyNames(object).length;
    this.#enumerableCount = enumerableNames(object).length;
    this.#symbolCount = keys.length - this.#nameCount;
    this.#enumerableValues = new Values();
    this.#otherValues = new Values();
    this.#getters = new Values();
    this.#readOnly = new Values();
    for (let at = 0; at < keys.length; at += 1) {
      const key = keys[at]!;
      const property = this.read(key)!;
      this.#properties[key] = property;
      // Some of Node's setters redefine their property. Setters on prototypes only affect instances.
      if (property.set !== undefined && !hasOwn(object, 'constructor')) this.#getters.add(key, property.get);
      if (property.writable === true)
        (property.enumerable === true ? this.#enumerableValues : this.#otherValues).add(key, property.value);
      else if (property.configurable === true && key !== 'name' && key !== 'length') this.#readOnly.add(key, undefined);
    }
  }

  /** Whether the object matches its snapshot. Ignores changes that only `defineProperty` can make. */
  isUnchanged(): boolean {
    const { object } = this;
    return (
      this.areVariablesUnchanged() &&
      getPrototypeOf(object) === this.#prototype &&
      this.#otherValues.areIn(object) &&
      this.#getters.areGettersIn(object) &&
      this.#readOnly.areKeysIn(object)
    );
  }

  /** A slower version of `isUnchanged` that also detects properties added with `defineProperty`. */
  isUnchangedInDetail(): boolean {
    return getOwnPropertyNames(this.object).length === this.#nameCount && this.isUnchanged();
  }

  /** Like `isUnchanged`, but only checks properties that an assignment can create. Much faster for `globalThis`. */
  areVariablesUnchanged(): boolean {
    const { object } = this;
    return (
      enumerableNames(object).length === this.#enumerableCount &&
      getOwnPropertySymbols(object).length === this.#symbolCount &&
      this.#enumerableValues.areIn(object)
    );
  }

  findChangedKeys(): PropertyKey[] {
    const changed: PropertyKey[] = [];
    const keys = ownKeys(this.object);
    keys[keys.length] = PROTOTYPE;
    for (let at = 0; at < keys.length; at += 1)
      if (!isSame(this.read(keys[at]!), this.#properties[keys[at]!])) changed[changed.length] = keys[at]!;
    for (let at = 0; at < this.#keys.length; at += 1)
      if (!hasOwn(this.object, this.#keys[at]!)) changed[changed.length] = this.#keys[at]!;
    return changed;
  }

  /** Whether Node.js itself made this change. It replaces some getters with their values on first access. */
  isLoadedLazily(key: PropertyKey): boolean {
    const getter = this.#properties[key]?.get;
    const now = this.read(key);
    if (getter === undefined || now === undefined || !hasOwn(now, 'value')) return false;
    try {
      return is(apply(getter, this.object, []), now.value);
    } catch {
      return false;
    } finally {
      this.write(key, now);
    }
  }

  read(key: PropertyKey): Property {
    if (key === PROTOTYPE) return bare({ value: getPrototypeOf(this.object) });
    const property = getOwnPropertyDescriptor(this.object, key);
    return property === undefined ? undefined : bare(property);
  }

  /** Returns a property's current descriptor. For speed, it reuses the earlier descriptor `written` if it can. */
  readAgain(key: PropertyKey, written: Property): Property {
    if (written?.writable !== true || !this.#isPermanentVariable(key)) return this.read(key);
    written.value = get(this.object, key);
    return written;
  }

  /** Whether the property can be assigned, but neither deleted nor replaced by an accessor. */
  #isPermanentVariable(key: PropertyKey): boolean {
    const original = this.#properties[key];
    return original?.writable === true && original.configurable === false;
  }

  /** Defines or deletes a property. Returns false if the object doesn't allow it. */
  write(key: PropertyKey, property: Property): boolean {
    if (key === PROTOTYPE) return setPrototypeOf(this.object, property!.value as object | null);
    if (property?.writable === true && this.#isPermanentVariable(key)) return set(this.object, key, property.value);
    return property === undefined ? deleteProperty(this.object, key) : defineProperty(this.object, key, property);
  }

  /** Restores a property from the snapshot. Returns false if the object doesn't allow it. */
  restore(key: PropertyKey): boolean {
    return this.write(key, this.#properties[key]);
  }
}
