/** The items of a memcached server. */

/** How an item can be stored. `append` and `prepend` change the value of an item that exists. */
export type StoreMode = 'set' | 'add' | 'replace' | 'append' | 'prepend';
export type StoreResult = 'stored' | 'not-stored' | 'exists' | 'not-found' | 'too-large';

export interface Item {
  readonly value: Buffer;
  readonly flags: number;
  /** Milliseconds since 1970, or Infinity. */
  readonly expiresAt: number;
  /** Changes with each update of the item. */
  readonly version: bigint;
}

const MAX_VALUE_BYTES = 1_048_576;
const MAX_RELATIVE_SECONDS = 2_592_000;
const MAX_NUMBER = 2n ** 64n - 1n;

/** Converts the expiry of a request: seconds from now, or since 1970 if it is more than 30 days. 0 means never. */
export function parseExpiry(seconds: number): number {
  if (seconds === 0) return Infinity;
  return seconds > MAX_RELATIVE_SECONDS ? seconds * 1_000 : Date.now() + seconds * 1_000;
}

export class Cache {
  readonly #items = new Map<string, Item>();
  #lastVersion = 0n;

  get(key: string): Item | undefined {
    const item = this.#items.get(key);
    if (item === undefined || item.expiresAt > Date.now()) return item;
    this.#items.delete(key);
    return undefined;
  }

  /** If there is a `version`, it must be the current one of the item. */
  store(mode: StoreMode, key: string, item: Omit<Item, 'version'>, version?: bigint): StoreResult {
    const old = this.get(key);
    if (item.value.length > MAX_VALUE_BYTES) {
      this.#items.delete(key);
      return 'too-large';
    }
    if (version !== undefined && old?.version !== version) return old === undefined ? 'not-found' : 'exists';
    if (mode !== 'set' && (old === undefined) !== (mode === 'add')) return 'not-stored';
    if (mode === 'append') this.#put(key, { ...old!, value: Buffer.concat([old!.value, item.value]) });
    else if (mode === 'prepend') this.#put(key, { ...old!, value: Buffer.concat([item.value, old!.value]) });
    else this.#put(key, item);
    return 'stored';
  }

  /**
   * Adds to a number. Returns undefined if there is no such key, and null if its value is not a number. Numbers start again
   * at 0 after the greatest one, and stay at 0 below.
   */
  count(key: string, amount: bigint): bigint | undefined | null {
    const old = this.get(key);
    if (old === undefined) return undefined;
    const text = old.value.toString().trimEnd();
    if (!/^\d{1,20}$/.test(text)) return null;
    const sum = BigInt(text) + amount;
    const value = sum < 0n ? 0n : sum & MAX_NUMBER;
    // A value does not become shorter.
    this.#put(key, { ...old, value: Buffer.from(String(value).padEnd(old.value.length)) });
    return value;
  }

  touch(key: string, expiresAt: number): Item | undefined {
    const item = this.get(key);
    if (item !== undefined) this.#items.set(key, { ...item, expiresAt });
    return item;
  }

  delete(key: string): boolean {
    return this.get(key) !== undefined && this.#items.delete(key);
  }

  /** Removes the items that exist after the delay. */
  clear(delaySeconds: number): void {
    if (delaySeconds === 0) this.#items.clear();
    else setTimeout(() => this.#items.clear(), delaySeconds * 1_000);
  }

  #put(key: string, item: Omit<Item, 'version'>): void {
    this.#lastVersion += 1n;
    this.#items.set(key, { ...item, version: this.#lastVersion });
  }
}
