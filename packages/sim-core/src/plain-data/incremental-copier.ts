/**
 * Makes repeated copies of a value, such as state that a program saves after every change. Each copy shares unchanged
 * objects and arrays with the previous one, so copies must never be mutated.
 */
import { containerOf, copyOf, explainRefusal, setOwn } from './plain-data.ts';

/** A missing element of a sparse array. */
const HOLE = Symbol('hole');

export class IncrementalCopier {
  /** The keys and values of the previous copy. Comparing against arrays is much faster than against an object. */
  readonly #keys: string[] = [];
  readonly #items: unknown[] = [];
  /** A nested copier for each item that is an object, indexed by position. */
  readonly #children: IncrementalCopier[] = [];
  /** The previous copy. Cleared as soon as a difference is found. */
  #previous: object | undefined = undefined;

  /** Returns a copy whose outermost object is always new. Throws ContractError if the value is not plain data. */
  copy<T>(value: T): T {
    this.#previous = undefined;
    try {
      return (typeof value === 'object' && value !== null ? this.#copyContainer(value) : copyOf(value)) as T;
    } catch (error) {
      return explainRefusal(error, value, 'value');
    }
  }

  #copyContainer(value: object): unknown {
    const container = containerOf(value);
    if (Array.isArray(this.#previous) !== (container === 'array')) this.#previous = undefined;
    if (container === 'object') return this.#copyObject(value as Record<string, unknown>);
    return container === 'array' ? this.#copyArray(value as unknown[]) : copyOf(value);
  }

  #copyObject(object: Record<string, unknown>): object {
    const keys = Object.keys(object);
    for (let at = 0; at < keys.length; at += 1) {
      this.#update(this.#keys, at, keys[at]);
      this.#update(this.#items, at, this.#copyItem(at, object[keys[at]!]));
    }
    this.#truncate(keys.length);
    if (this.#previous !== undefined) return this.#previous;
    const copy = {};
    for (let at = 0; at < keys.length; at += 1) setOwn(copy, keys[at]!, this.#items[at]);
    return (this.#previous = copy);
  }

  #copyArray(array: readonly unknown[]): object {
    for (let at = 0; at < array.length; at += 1)
      this.#update(this.#items, at, at in array ? this.#copyItem(at, array[at]) : HOLE);
    this.#truncate(array.length);
    if (this.#previous !== undefined) return this.#previous;
    const copy = this.#items.slice();
    for (let at = 0; at < copy.length; at += 1) if (copy[at] === HOLE) Reflect.deleteProperty(copy, at);
    return (this.#previous = copy);
  }

  #copyItem(position: number, item: unknown): unknown {
    if (typeof item === 'string' || typeof item === 'number') return item;
    if (typeof item !== 'object' || item === null) return copyOf(item);
    return (this.#children[position] ??= new IncrementalCopier()).#copyContainer(item);
  }

  #update(list: unknown[], position: number, item: unknown): void {
    if (position < list.length && Object.is(list[position], item)) return;
    list[position] = item;
    this.#previous = undefined;
  }

  #truncate(count: number): void {
    if (this.#items.length === count) return;
    this.#items.length = count;
    this.#children.length = count;
    this.#previous = undefined;
  }
}
