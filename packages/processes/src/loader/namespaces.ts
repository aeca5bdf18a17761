/** Module namespace objects, including ESM/CommonJS interop and `export * from`. */
import { memoize } from '../memoize.ts';

export type Namespace = Record<string, unknown>;

export function createNamespace(prototype: object | null = null): Namespace {
  return Object.create(prototype, { [Symbol.toStringTag]: { value: 'Module' } }) as Namespace;
}

function isObject(value: unknown): value is Namespace {
  return Object(value) === value;
}

function forward(namespace: Namespace, name: string, source: Namespace): void {
  Object.defineProperty(namespace, name, { enumerable: true, configurable: true, get: () => source[name] });
}

export class Namespaces {
  readonly #byExports = new Map<unknown, Namespace>();
  readonly #listed = new Set<Namespace>();
  /** Maps each namespace to the namespaces that re-export it with `export *`. */
  readonly #followers = new Map<Namespace, Namespace[]>();

  /** Wraps CommonJS exports in a namespace. They're inherited rather than copied, as getters can have side effects. */
  ofCommonJs(exports: unknown, defaultExport: unknown = exports): Namespace {
    let namespace = this.#byExports.get(exports);
    if (namespace !== undefined) return namespace;
    namespace = createNamespace(isObject(exports) ? exports : null);
    Object.defineProperty(namespace, 'default', { value: defaultExport, enumerable: true, configurable: true });
    this.#byExports.set(exports, namespace);
    return namespace;
  }

  /** Turns all exports into sorted own properties. This only matters when a program imports the whole namespace. */
  list(namespace: Namespace): Namespace {
    if (this.#listed.has(namespace)) return namespace;
    this.#listed.add(namespace);
    const exports = Object.getPrototypeOf(namespace) as Namespace | null;
    for (const name of [...new Set([...Object.keys(namespace), ...Object.keys(exports ?? {})])].sort()) {
      const own = Object.getOwnPropertyDescriptor(namespace, name);
      Reflect.deleteProperty(namespace, name);
      if (own === undefined) forward(namespace, name, exports!);
      else Object.defineProperty(namespace, name, own);
    }
    return namespace;
  }

  /** Returns the result of calling `require` on an ES module. */
  toRequired(namespace: Namespace): unknown {
    if ('module.exports' in namespace) return namespace['module.exports'];
    if (!('default' in namespace) || '__esModule' in namespace) return this.list(namespace);
    return this.list(this.#withEsModuleFlag(namespace));
  }

  readonly #withEsModuleFlag = memoize((namespace: Namespace) =>
    Object.defineProperties(createNamespace(), {
      ...Object.getOwnPropertyDescriptors(namespace),
      __esModule: { value: true, enumerable: true, configurable: true },
    }),
  );

  /** Implements `export * from`, which skips the default export and names that the module exports itself. */
  exportAll(namespace: Namespace, other: Namespace): void {
    // With circular imports, `other` can gain more exports later.
    this.#followers.set(other, [...(this.#followers.get(other) ?? []), namespace]);
    for (const name in other) if (name !== 'default') this.#passOn(namespace, name, other);
  }

  #passOn(namespace: Namespace, name: string, source: Namespace): void {
    if (Object.hasOwn(namespace, name)) return;
    forward(namespace, name, source);
    for (const follower of this.#followers.get(namespace) ?? []) this.#passOn(follower, name, source);
  }
}

/** Returns the value of an `import` in TypeScript compiled to CommonJS. */
export function toTypeScriptImport(exports: unknown): unknown {
  if (!isObject(exports)) return { default: exports };
  if (exports['__esModule'] === true) return exports;
  // Use a proxy to keep the export callable. Without `esModuleInterop`, programs call the result of `import * as`.
  return new Proxy(exports, { get: (target, key) => (key === 'default' ? target : Reflect.get(target, key)) });
}
