/**
 * Creates module instances, and recycles those of Go modules. A new Go instance has to copy thousands of data segments,
 * fault in its heap and warm up V8 again, which takes longer than everything that most nodes do until they crash.
 *
 * An instance is recycled by restoring an image. That's normally taken before `_initialize`, because Go sets all of its
 * globals in there. A module that can reseed its generators may ask for an image after `_initialize` instead, by
 * exporting its globals and two addresses. Only the service in `packages/servers/labs` does that.
 */
import { ScenarioError } from '@barksim/sim-core';
import { allowsImages, runsGoroutines } from './load-module.ts';
import { findImport, type Caller } from './wasi.ts';

interface GuestExports {
  readonly memory: WebAssembly.Memory;
  _initialize?(): void;
  inbox(size: number): number;
  step(): void;
  /** Returns the address below which the memory never changes, or 0 if the module's Go runtime has changed too much. */
  variables_address?(): number;
  /** Returns the address of the program break, which is a pointer to the end of the memory in use. */
  break_address?(): number;
}

/** An instance's state between two calls. */
export interface Image {
  readonly start: number;
  /** The memory from `start` on. All memory after it is zero. */
  readonly bytes: Uint8Array;
  readonly breakAddress: number | undefined;
  readonly globals: readonly unknown[];
  readonly memoryBytes: number;
}

/** Clearing more memory than this takes longer than creating an instance. */
const MAX_RECYCLED_BYTES = 64 * 1024 * 1024;
/** Go remembers the memory's size from `_initialize`. With less, every boot would grow it. Unused pages are free. */
const RESERVED_BYTES = 32 * 1024 * 1024;
const PAGE_BYTES = 64 * 1024;

const spares = new WeakMap<WebAssembly.Module, GuestInstance[]>();
const blankImages = new WeakMap<WebAssembly.Module, Image>();

export class GuestInstance {
  readonly exports: GuestExports;
  readonly #module: WebAssembly.Module;
  readonly #globals: readonly WebAssembly.Global[];
  #caller: Caller | undefined;

  /** Returns an instance in the state of `image`, or by default one that is ready for `_initialize`. */
  static acquire(module: WebAssembly.Module, caller: Caller, image = blankImages.get(module)): GuestInstance {
    const instance = (image && spares.get(module)?.pop()) ?? new GuestInstance(module);
    instance.#caller = caller;
    if (image !== undefined) instance.#restore(image);
    else if (runsGoroutines(module) && !allowsImages(module)) blankImages.set(module, instance.takeImage());
    return instance;
  }

  private constructor(module: WebAssembly.Module) {
    this.#module = module;
    const imports: Record<string, WebAssembly.ModuleImports> = {};
    for (const { module: from, name } of WebAssembly.Module.imports(module)) {
      const call = findImport(name);
      (imports[from] ??= {})[name] = (...args: number[]) => {
        this.#caller!.countCall(name);
        return call(this.#caller!, ...args);
      };
    }
    this.exports = new WebAssembly.Instance(module, imports).exports as unknown as GuestExports;
    this.#globals = Object.values(this.exports).filter((value) => value instanceof WebAssembly.Global);
    if (allowsImages(module)) this.#growTo(RESERVED_BYTES);
  }

  takeImage(): Image {
    if (this.exports.variables_address?.() === 0)
      throw new ScenarioError("barksim doesn't support your Go release yet: set GOTOOLCHAIN=go1.27.0, and try again");
    const start = this.exports.variables_address?.() ?? 0;
    const breakAddress = this.exports.break_address?.();
    const globals = this.#globals.map(({ value }) => value);
    const memoryBytes = this.exports.memory.buffer.byteLength;
    return { start, bytes: this.#memoryInUse(breakAddress).slice(start), breakAddress, globals, memoryBytes };
  }

  /** Lets a later boot have this instance. */
  release(): void {
    this.#caller = undefined;
    if (!runsGoroutines(this.#module) || this.exports.memory.buffer.byteLength > MAX_RECYCLED_BYTES) return;
    spares.getOrInsert(this.#module, []).push(this);
  }

  #restore({ start, bytes, breakAddress, globals, memoryBytes }: Image): void {
    this.#growTo(memoryBytes);
    this.#memoryInUse(breakAddress).fill(0, start + bytes.length);
    new Uint8Array(this.exports.memory.buffer).set(bytes, start);
    for (const [index, global] of this.#globals.entries()) global.value = globals[index];
  }

  #growTo(bytes: number): void {
    const { memory } = this.exports;
    if (memory.buffer.byteLength < bytes) memory.grow((bytes - memory.buffer.byteLength) / PAGE_BYTES);
  }

  #memoryInUse(breakAddress: number | undefined): Uint8Array {
    const { buffer } = this.exports.memory;
    return new Uint8Array(buffer, 0, breakAddress && new DataView(buffer).getUint32(breakAddress, true));
  }
}
