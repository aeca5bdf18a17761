/** Paths into a node's state, which can pass through objects, arrays, Maps and Sets. */

/** Field names, array indexes and Map keys, such as `['log', 3, 'term']`. */
export type StatePath = readonly (string | number)[];

export type Lookup = { readonly found: true; readonly value: unknown } | { readonly found: false; readonly at: number };

/** Returns the value at a path. If there is none, `at` is the index of the first step that fails. */
export function lookUp(root: unknown, path: readonly unknown[]): Lookup {
  let value = root;
  for (let at = 0; at < path.length; at += 1) {
    const next = stepInto(value, path[at]);
    if (!next.found) return { found: false, at };
    value = next.value;
  }
  return { found: true, value };
}

function stepInto(value: unknown, step: unknown): Lookup {
  const missing: Lookup = { found: false, at: 0 };
  if (typeof value !== 'object' || value === null) return missing;
  if (value instanceof Map) {
    // A path doesn't say whether a key is a number or a string, so try both.
    for (const key of [step, String(step), Number(step)])
      if (value.has(key)) return { found: true, value: value.get(key) };
    return missing;
  }
  if (value instanceof Set) {
    const items = [...(value as Set<unknown>)];
    return typeof step === 'number' && step < items.length ? { found: true, value: items[step] } : missing;
  }
  if (!Object.hasOwn(value, step as PropertyKey)) return missing;
  return { found: true, value: (value as Record<PropertyKey, unknown>)[step as PropertyKey] };
}
