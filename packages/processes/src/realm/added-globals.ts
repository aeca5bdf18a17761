/**
 * Global variables that a process has added, as with `globalThis.window = {}`. JavaScript looks for a plain `window` in
 * the real global object, so that object has the variables while the process runs.
 */
export class AddedGlobals {
  readonly #variables = new Map<string, { added: PropertyDescriptor; original: PropertyDescriptor | undefined }>();

  /** Wraps the global object of the process. Names that Node.js has keep their meaning. */
  watch(globals: Record<string, unknown>): object {
    return new Proxy(globals, {
      defineProperty: (_globals, name, descriptor) => {
        if (!Reflect.defineProperty(globals, name, descriptor)) return false;
        if (typeof name === 'string' && !(name in globalThis)) this.#add(globals, name);
        return true;
      },
      deleteProperty: (_globals, name) => {
        if (!Reflect.deleteProperty(globals, name)) return false;
        this.hide();
        this.#variables.delete(name as string);
        this.show();
        return true;
      },
    });
  }

  #add(globals: Record<string, unknown>, name: string): void {
    if (this.#variables.has(name)) return;
    const added = { configurable: true, get: () => globals[name], set: (value: unknown) => (globals[name] = value) };
    this.#variables.set(name, { added, original: Object.getOwnPropertyDescriptor(globalThis, name) });
    Object.defineProperty(globalThis, name, added);
  }

  show(): void {
    for (const [name, { added }] of this.#variables) Object.defineProperty(globalThis, name, added);
  }

  hide(): void {
    for (const [name, { original }] of this.#variables) {
      if (original === undefined) Reflect.deleteProperty(globalThis, name);
      else Object.defineProperty(globalThis, name, original);
    }
  }
}
