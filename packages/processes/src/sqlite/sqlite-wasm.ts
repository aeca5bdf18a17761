/**
 * An instance of SQLite's official WebAssembly build. All the system calls it imports are stubbed out, so it can only
 * do I/O through `virtual-file-system.ts`.
 */
import fs from 'node:fs';
import { createRequire } from 'node:module';
import { onRealMachine } from '../guest/current-guest.ts';
import { memoize } from '../memoize.ts';

export type Pointer = number;

const PAGE_BYTES = 65_536;
const MEMORY_PAGES = { initial: 128, maximum: 32_768 };
/** Emscripten's value for this errno. */
const ENOSYS = 52;

/** SQLite's WebAssembly module, compiled on first use and shared by all runs. */
let compiled: WebAssembly.Module | undefined;

function compile(): WebAssembly.Module {
  const file = createRequire(import.meta.url).resolve('@sqlite.org/sqlite-wasm/sqlite3.wasm');
  return new WebAssembly.Module(fs.readFileSync(file));
}

/** A C function's parameter and result types, such as `ij:i`. `i` is a 32-bit integer and `j` is a 64-bit one. */
export type Signature = `${string}:${'i' | ''}`;

/** Returns a tiny module that turns a JavaScript function into a Wasm one, as required for Wasm function tables. */
const wrapperFor = memoize((signature: Signature): WebAssembly.Module => {
  const sized = (bytes: readonly number[]): number[] => [bytes.length, ...bytes];
  const types = signature.split(':').flatMap((list) => sized(Array.from(list, (type) => (type === 'i' ? 0x7f : 0x7e))));
  const name = sized([...Buffer.from('f')]);
  const header = [0x00, 0x61, 0x73, 0x6d, 1, 0, 0, 0];
  const typeSection = [1, ...sized([1, 0x60, ...types])];
  const importSection = [2, ...sized([1, ...name, ...name, 0, 0])];
  const exportSection = [7, ...sized([1, ...name, 0, 0])];
  return new WebAssembly.Module(Uint8Array.of(...header, ...typeSection, ...importSection, ...exportSection));
});

export class SqliteWasm {
  /** SQLite's C API. */
  readonly c: any;
  readonly #memory = new WebAssembly.Memory(MEMORY_PAGES);
  #heap = Buffer.from(this.#memory.buffer);
  /** An error thrown by a JavaScript callback, saved for `rethrow`. */
  #thrown: { readonly error: unknown } | undefined = undefined;

  constructor() {
    compiled ??= onRealMachine(compile);
    const given: Readonly<Record<string, WebAssembly.ImportValue>> = {
      memory: this.#memory,
      emscripten_get_heap_max: () => MEMORY_PAGES.maximum * PAGE_BYTES,
      emscripten_resize_heap: (bytes: number) => this.#grow(bytes >>> 0),
      environ_sizes_get: () => 0,
      environ_get: () => 0,
      _localtime_js: (seconds: bigint, target: Pointer) => this.#writeLocalTime(seconds, target),
    };
    const imports: WebAssembly.Imports = {};
    for (const { module, name } of WebAssembly.Module.imports(compiled))
      (imports[module] ??= {})[name] = given[name] ?? (() => -ENOSYS);
    this.c = new WebAssembly.Instance(compiled, imports).exports;
    this.c['__wasm_call_ctors']();
  }

  /** The instance's memory. Don't hold on to it, because any SQLite call can grow and replace it. */
  get heap(): Buffer {
    return this.#heap;
  }

  #grow(bytes: number): boolean {
    const pages = this.#heap.length / PAGE_BYTES;
    const wanted = Math.max(Math.ceil(bytes / PAGE_BYTES), Math.min(2 * pages, MEMORY_PAGES.maximum));
    if (wanted > MEMORY_PAGES.maximum) return false;
    this.#memory.grow(wanted - pages);
    this.#heap = Buffer.from(this.#memory.buffer);
    return true;
  }

  /** Fills the fields of a `struct tm` that SQLite reads. */
  #writeLocalTime(seconds: bigint, target: Pointer): number {
    const date = new Date(Number(seconds) * 1_000);
    const time = [date.getSeconds(), date.getMinutes(), date.getHours()];
    this.writeIntegers(target, [...time, date.getDate(), date.getMonth(), date.getFullYear() - 1_900]);
    return 0;
  }

  readInteger(at: Pointer): number {
    return this.#heap.readInt32LE(at);
  }

  writeIntegers(at: Pointer, values: readonly number[]): void {
    for (const [index, value] of values.entries()) this.#heap.writeInt32LE(value, at + 4 * index);
  }

  /** Reads a UTF-8 string, which must be null-terminated if `length` is omitted. */
  readText(at: Pointer, length = this.#heap.indexOf(0, at) - at): string {
    return this.#heap.toString('utf8', at, at + length);
  }

  readOptionalText(at: Pointer): string | null {
    return at === 0 ? null : this.readText(at);
  }

  /** Allocates zero-filled memory. */
  allocate(length: number): Pointer {
    const at: Pointer = this.c.sqlite3_malloc(length);
    if (at === 0) throw new RangeError('SQLite is out of memory');
    this.#heap.fill(0, at, at + length);
    return at;
  }

  /** Copies `content` into SQLite's memory, followed by a null terminator. */
  copyIn(content: string | Uint8Array): Pointer {
    const bytes = typeof content === 'string' ? Buffer.from(content) : content;
    const at = this.allocate(bytes.length + 1);
    this.#heap.set(bytes, at);
    return at;
  }

  /** Calls `use` with a temporary copy of `content` in SQLite's memory. */
  withCopy<Result>(content: string | Uint8Array, use: (at: Pointer, length: number) => Result): Result {
    const at = this.copyIn(content);
    try {
      return use(at, Buffer.byteLength(content));
    } finally {
      this.c.sqlite3_free(at);
    }
  }

  /** Calls `use` with eight bytes of scratch space for a C function's output parameters. */
  withResults<Result>(use: (at: Pointer) => Result): Result {
    return this.withCopy(new Uint8Array(8), use);
  }

  /**
   * Returns a C function pointer for `call`. Exceptions must not unwind SQLite's stack, so if `call` throws, SQLite
   * receives the result of `onError`, and `rethrow` throws the error afterward.
   */
  addFunction(signature: Signature, call: (...args: any[]) => unknown, onError: (...args: any[]) => unknown): Pointer {
    const f = (...args: unknown[]): unknown => {
      try {
        return call(...args);
      } catch (error) {
        this.#thrown ??= { error };
        return onError(...args);
      }
    };
    const table: WebAssembly.Table = this.c['__indirect_function_table'];
    return table.grow(1, new WebAssembly.Instance(wrapperFor(signature), { f: { f } }).exports['f']);
  }

  rethrow(): void {
    const thrown = this.#thrown;
    this.#thrown = undefined;
    if (thrown !== undefined) throw thrown.error;
  }

  /** Returns a group of C API constants, such as `resultCodes`. */
  readConstants(group: string): Readonly<Record<string, number>> {
    constants ??= JSON.parse(this.readText(this.c['sqlite3__wasm_enum_json']()));
    return constants![group]!;
  }
}

let constants: Readonly<Record<string, Readonly<Record<string, number>>>> | undefined;
