import fs from 'node:fs';

/** Tails a file that a server appends lines to. */
export class GrowingFile {
  #readBytes = 0;

  /** Call this after the file has been truncated. */
  rewind(): void {
    this.#readBytes = 0;
  }

  /** Returns the new lines. An incomplete last line is held back, unless the server has exited. */
  readLines(descriptor: number, hasEnded: boolean): string {
    const { size } = fs.fstatSync(descriptor);
    if (size < this.#readBytes) this.rewind();
    if (size === this.#readBytes) return '';
    const buffer = Buffer.allocUnsafe(size - this.#readBytes);
    const bytes = buffer.subarray(0, fs.readSync(descriptor, buffer, { position: this.#readBytes }));
    const length = hasEnded ? bytes.length : bytes.lastIndexOf('\n') + 1;
    this.#readBytes += length;
    return bytes.toString('utf8', 0, length);
  }
}
