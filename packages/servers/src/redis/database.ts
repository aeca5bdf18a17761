/** The keys of one database. */
import { RedisError } from './reply.ts';
import { SortedSet } from './sorted-set.ts';
import type { StoredKey } from './tables.ts';

/** The names are those of the command TYPE. */
export interface ValueTypes {
  readonly string: string;
  readonly list: string[];
  readonly hash: Map<string, string>;
  readonly set: Set<string>;
  readonly zset: SortedSet;
}
export type ValueType = keyof ValueTypes;
export type Value = ValueTypes[ValueType];

export interface Entry {
  readonly value: Value;
  /** Milliseconds since 1970, or null if the key does not expire. */
  readonly expiresAt: number | null;
}

/** An entry as JSON, in the journal. */
type StoredEntry = readonly [type: ValueType, value: any, expiresAt: number | null];

export function typeOf(value: Value): ValueType {
  if (typeof value === 'string') return 'string';
  if (Array.isArray(value)) return 'list';
  if (value instanceof Map) return 'hash';
  return value instanceof Set ? 'set' : 'zset';
}

function isEmpty(value: Value): boolean {
  if (typeof value === 'string') return false;
  return Array.isArray(value) ? value.length === 0 : value.size === 0;
}

export class Database {
  readonly #now: () => number;
  #entries = new Map<string, Entry>();
  readonly #versions = new Map<string, number>();
  /** Keys that have changed since the server last looked, in the order of their first change. */
  readonly changedKeys = new Set<string>();

  /** `now` returns the time of the current command. Time does not pass while a command runs. */
  constructor(now: () => number) {
    this.#now = now;
  }

  entry(key: string): Entry | undefined {
    const entry = this.#entries.get(key);
    if (entry === undefined || entry.expiresAt === null || this.#now() <= entry.expiresAt) return entry;
    this.delete(key);
    return undefined;
  }

  /** Returns undefined if there is no such key. Throws RedisError if the key has another type. */
  get<Type extends ValueType>(key: string, type: Type): ValueTypes[Type] | undefined {
    const entry = this.entry(key);
    if (entry === undefined) return undefined;
    if (typeOf(entry.value) !== type)
      throw new RedisError('WRONGTYPE Operation against a key holding the wrong kind of value');
    return entry.value as ValueTypes[Type];
  }

  /**
   * Stores a value, or the changes to a value that `get` returned. An empty value removes the key. By default, the expiry
   * stays as it is.
   */
  put(key: string, value: Value, expiresAt = this.entry(key)?.expiresAt ?? null): void {
    if (isEmpty(value)) this.#entries.delete(key);
    else this.#entries.set(key, { value, expiresAt });
    this.#noteChange(key);
  }

  delete(key: string): boolean {
    if (!this.#entries.delete(key)) return false;
    this.#noteChange(key);
    return true;
  }

  clear(): void {
    for (const key of this.keys()) this.delete(key);
  }

  keys(): readonly string[] {
    return [...this.#entries.keys()].filter((key) => this.entry(key) !== undefined);
  }

  /** Returns a number that grows when the key changes. */
  version(key: string): number {
    // Removes the key if it has expired.
    this.entry(key);
    return this.#versions.get(key) ?? 0;
  }

  store(key: string): StoredEntry | null {
    const entry = this.#entries.get(key);
    if (entry === undefined) return null;
    const { value, expiresAt } = entry;
    const isText = typeof value === 'string';
    return [typeOf(value), isText ? value : value instanceof SortedSet ? value.sorted() : [...value], expiresAt];
  }

  /** Returns the keys that do not expire. */
  listLasting(): Omit<StoredKey, 'database'>[] {
    return [...this.#entries.keys()].flatMap((key) => {
      const [type, value, expiresAt] = this.store(key)!;
      return expiresAt === null ? { key, type, words: [value].flat(2).map(String) } : [];
    });
  }

  restore(key: string, stored: StoredEntry | null): void {
    if (stored === null) {
      this.#entries.delete(key);
      return;
    }
    const [type, value, expiresAt] = stored;
    this.#entries.set(key, { value: RESTORE[type](value), expiresAt });
  }

  #noteChange(key: string): void {
    this.#versions.set(key, (this.#versions.get(key) ?? 0) + 1);
    this.changedKeys.add(key);
  }
}

const RESTORE: Readonly<Record<ValueType, (value: any) => Value>> = {
  string: (value) => value,
  list: (value) => value,
  hash: (value) => new Map(value),
  set: (value) => new Set(value),
  zset: (value) => new SortedSet(value),
};
