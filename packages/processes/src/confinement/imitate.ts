/** Makes the functions that barksim replaces look like their originals. */

// Saved before a process can replace them.
const { apply, defineProperty, getOwnPropertyDescriptor, ownKeys } = Reflect;

/** Gives a replacement function the original's `name` and `length`, and lets it accept `new` if the original does. */
export function imitate(replacement: Function, original: unknown): Function {
  if (typeof original !== 'function') return replacement;
  const result = 'prototype' in original && !('prototype' in replacement) ? allowingNew(replacement) : replacement;
  for (const key of ['name', 'length'] as const)
    if (result[key] !== original[key]) defineProperty(result, key, { value: original[key] });
  showOverrides(replacement, original);
  return result;
}

/** Copies the symbol from which `promisify` learns the names of a callback's results. */
export function imitatePromisify(replacement: Function, original: Function): void {
  for (const key of Object.getOwnPropertySymbols(original))
    defineProperty(replacement, key, getOwnPropertyDescriptor(original, key)!);
}

/** Makes overrides enumerable, like most of Node's own methods, so that mixins that use `for...in` still find them. */
function showOverrides({ prototype }: Function, original: Function): void {
  if (prototype === undefined || prototype === original.prototype) return;
  for (const key in original.prototype)
    if (getOwnPropertyDescriptor(prototype, key)) defineProperty(prototype, key, { enumerable: true });
}

/** Makes a function work with `new`, as most of Node's do. Some programs write `new http.createServer()`. */
function allowingNew(call: Function): Function {
  function wrapper(this: unknown, ...args: unknown[]): unknown {
    return apply(call, this, args);
  }
  for (const key of ownKeys(call)) defineProperty(wrapper, key, getOwnPropertyDescriptor(call, key)!);
  return wrapper;
}

/** Makes each function in a simulated module look like its counterpart in `originals`. Doesn't invoke getters. */
export function imitateMembers<Module extends object>(module: Module, originals: object): Module {
  // Aliases such as `net.connect` and `net.createConnection` must remain the same function.
  const imitations = new Map<unknown, unknown>();
  for (const key of ownKeys(module)) {
    const value: unknown = getOwnPropertyDescriptor(module, key)!.value;
    if (typeof value !== 'function') continue;
    if (!imitations.has(value)) imitations.set(value, imitate(value, getOwnPropertyDescriptor(originals, key)?.value));
    if (imitations.get(value) !== value) defineProperty(module, key, { value: imitations.get(value) });
  }
  return module;
}
