/**
 * Creates module instances, and recycles those of Go modules. A new Go instance has to copy thousands of data segments,
 * fault in its heap and warm up V8 again, which takes longer than everything that most nodes do until they crash.
 */
import { runsGoroutines } from './load-module.ts';

/** Handles a call to any imported function, and returns its result. */
export type ImportHandler = (name: string, args: number[]) => number;

interface GuestExports {
  readonly memory: WebAssembly.Memory;
  _initialize?(): void;
  inbox(size: number): number;
  step(): void;
}

/** Clearing more memory than this takes longer than creating an instance. */
const MAX_RECYCLED_BYTES = 64 * 1024 * 1024;

const spares = new WeakMap<WebAssembly.Module, GuestInstance[]>();

export class GuestInstance {
  readonly exports: GuestExports;
  readonly #module: WebAssembly.Module;
  /** The memory before `_initialize`. Go sets all of its globals in there, but other languages may not. */
  readonly #image: Uint8Array | undefined;
  #onImport: ImportHandler | undefined;

  /** Returns an instance that is ready for `_initialize`. */
  static acquire(module: WebAssembly.Module, onImport: ImportHandler): GuestInstance {
    const spare = spares.get(module)?.pop();
    if (spare === undefined) return new GuestInstance(module, onImport);
    const image = spare.#image!;
    new Uint8Array(spare.exports.memory.buffer).fill(0, image.length).set(image);
    spare.#onImport = onImport;
    return spare;
  }

  private constructor(module: WebAssembly.Module, onImport: ImportHandler) {
    this.#module = module;
    this.#onImport = onImport;
    const imports: Record<string, WebAssembly.ModuleImports> = {};
    for (const { module: from, name } of WebAssembly.Module.imports(module))
      (imports[from] ??= {})[name] = (...args: number[]) => this.#onImport!(name, args);
    this.exports = new WebAssembly.Instance(module, imports).exports as unknown as GuestExports;
    this.#image = runsGoroutines(module) ? new Uint8Array(this.exports.memory.buffer).slice() : undefined;
  }

  /** Lets a later boot have this instance. */
  release(): void {
    this.#onImport = undefined;
    if (this.#image === undefined || this.exports.memory.buffer.byteLength > MAX_RECYCLED_BYTES) return;
    spares.set(this.#module, [...(spares.get(this.#module) ?? []), this]);
  }
}
