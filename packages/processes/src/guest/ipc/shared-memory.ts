/**
 * The memory that a process's threads share. `process.exit` can only throw, so `finally` blocks and promise reactions
 * still run after it. Their I/O is refused, but a write to memory can't be, so it is undone before another thread runs.
 */
import { isSharedArrayBuffer } from 'node:util/types';

export class SharedMemory {
  /** Views and WebAssembly memories. A buffer that was sent several times has several of them. */
  readonly #owners: { readonly buffer: ArrayBufferLike }[] = [];

  /** Records the shared buffers in a value that was cloned for another thread. */
  addFrom(clone: unknown): void {
    // The set grows during the loop.
    const values = new Set([clone]);
    for (const value of values) {
      if (isSharedArrayBuffer(value)) {
        this.#owners.push({ buffer: value });
      } else if (ArrayBuffer.isView(value) || value instanceof WebAssembly.Memory) {
        if (isSharedArrayBuffer(value.buffer)) this.#owners.push(value);
      } else {
        for (const part of partsOf(value)) if (typeof part === 'object') values.add(part);
      }
    }
  }

  /** Copies the memory, and returns a function that restores it. */
  save(): () => void {
    // Longest first, because a WebAssembly memory's old buffers keep their length when it grows.
    const views = this.#owners.map(({ buffer }) => new Uint8Array(buffer)).sort((a, b) => b.length - a.length);
    const firstBytes = views.map((view) => view[0]);
    const copies = new Map<Uint8Array, Uint8Array>();
    for (const [at, view] of views.entries()) {
      if (view[0] !== firstBytes[at]) continue;
      copies.set(view, view.slice());
      // Clones of a buffer are distinct objects, so this test write marks them as copied.
      view[0]! ^= 1;
    }
    const restore = (): void => copies.forEach((copy, view) => view.set(copy));
    restore();
    return restore;
  }
}

function partsOf(value: unknown): readonly unknown[] {
  if (typeof value !== 'object' || value === null) return [];
  if (value instanceof Map || value instanceof Set) return [...value.keys(), ...value.values()];
  return value instanceof Error ? [value.cause] : Object.values(value);
}
