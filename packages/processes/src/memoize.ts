type Cache<Key, Value> = Pick<Map<Key, Value>, 'get' | 'has'> & { set(key: Key, value: Value): unknown };

/** Returns a function that calls `compute` only once for each key. Pass a `WeakMap` to attach state to objects. */
export function memoize<Key, Value>(
  compute: (key: Key) => Value,
  cache: Cache<NoInfer<Key>, any> = new Map(),
): (key: Key) => Value {
  return (key) => {
    const known = cache.get(key);
    if (known !== undefined || cache.has(key)) return known;
    const value = compute(key);
    cache.set(key, value);
    return value;
  };
}
