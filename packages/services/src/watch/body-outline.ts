/** Number of bytes that are kept from each end. */
const KEPT_BYTES = 128;

/** The length, the start and the end of a body. They are enough to recognize it. */
export class BodyOutline {
  bytes = 0;
  /** One character for each byte. */
  head = '';
  tail = '';

  /** `encoding` applies to a text. */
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
