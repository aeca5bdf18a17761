/** The cache size limit. Only a program that keeps writing modules with random names should ever reach it. */
const MAX_ENTRIES = 50_000;

/** Caches a value computed from a file's source until that source changes. */
export class SourceCache<Value> {
  readonly #entries = new Map<string, { readonly source: string; readonly value: Value }>();

  get(key: string, source: string, compute: () => Value): Value {
    const known = this.#entries.get(key);
    if (known?.source === source) return known.value;
    if (this.#entries.size >= MAX_ENTRIES) this.#entries.clear();
    const value = compute();
    this.#entries.set(key, { source, value });
    return value;
  }
}
