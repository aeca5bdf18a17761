/** Far more than the files of a project. Programs that write modules with random names would exceed any number. */
const MAX_ENTRIES = 50_000;

/** Keeps what was computed from the text of a file, until the file has another text. */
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
