import { payloadText } from '../values/payload.ts';

const EMPTY = new Uint8Array(0);
/**
 * V8 allocates typed arrays up to this size quickly. Larger ones are slow to allocate, so they get at least
 * `MIN_CAPACITY` bytes to avoid frequent reallocation.
 */
const MAX_TINY_BYTES = 64;
const MIN_CAPACITY = 1024;

/** The bytes of one file, in the page cache or on the disk. Bytes that were never written are zero. */
export class ByteImage {
  #bytes = EMPTY;
  #length = 0;
  /** A small file's contents as a string, cached until the next change. */
  #text: string | undefined;
  /** Whether the file exists. An existing file may be empty. */
  exists = false;

  get length(): number {
    return this.#length;
  }

  /** Returns a copy of up to `count` bytes. */
  read(offset: number, count: number): Uint8Array {
    return this.#bytes.slice(Math.min(offset, this.#length), Math.min(offset + count, this.#length));
  }

  readText(offset: number, count: number): string {
    if (this.#length > MIN_CAPACITY) return payloadText(this.read(offset, count));
    this.#text ??= payloadText(this.#bytes.subarray(0, this.#length));
    return this.#text.slice(offset, offset + count);
  }

  write(offset: number, bytes: Uint8Array): void {
    this.exists = true;
    this.#text = undefined;
    if (offset + bytes.length > this.#length) this.resize(offset + bytes.length);
    this.#bytes.set(bytes, offset);
  }

  /** Truncates the file, or extends it with zeros. */
  resize(length: number): void {
    this.exists = true;
    this.#text = undefined;
    if (length > this.#bytes.length) {
      const grown = new Uint8Array(
        length <= MAX_TINY_BYTES ? length : Math.max(length, MIN_CAPACITY, 2 * this.#bytes.length),
      );
      grown.set(this.#bytes);
      this.#bytes = grown;
    } else if (length < this.#length) {
      this.#bytes.fill(0, length, this.#length);
    }
    this.#length = length;
  }

  clear(): void {
    this.#bytes = EMPTY;
    this.#length = 0;
    this.exists = false;
    this.#text = undefined;
  }

  /** Returns a copy of all bytes, or undefined if the file does not exist. */
  save(): Uint8Array | undefined {
    return this.exists ? this.read(0, this.#length) : undefined;
  }

  load(saved: Uint8Array | undefined): void {
    this.clear();
    if (saved !== undefined) this.write(0, saved);
  }
}
