/** Number of bytes to keep from each end of a body. */
const KEPT_BYTES = 128;

/** A body's length and its first and last bytes, which are enough to recognize it. */
export class BodyOutline {
  bytes = 0;
  /** The first bytes, with one character per byte. */
  head = '';
  tail = '';

  /** Appends a chunk. `encoding` only applies to strings. */
  add(chunk: string | Uint8Array, encoding: 'latin1' | 'utf8'): void {
    const read = (start: number, end?: number): string =>
      (typeof chunk === 'string'
        ? Buffer.from(chunk.slice(start, end), encoding)
        : Buffer.from(chunk.subarray(start, end))
      ).toString('latin1');
    if (this.bytes < KEPT_BYTES) this.head = (this.head + read(0, KEPT_BYTES)).slice(0, KEPT_BYTES);
    this.tail = (this.tail + read(-KEPT_BYTES)).slice(-KEPT_BYTES);
    this.bytes += Buffer.byteLength(chunk, encoding);
  }
}
