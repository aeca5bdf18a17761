import fs from 'node:fs';

/** Follows a file to which a server appends lines. */
export class GrowingFile {
  #readBytes = 0;

  /** Call this when the file is empty again. */
  rewind(): void {
    this.#readBytes = 0;
  }

  /** Returns the new lines. An unfinished one waits for its end, unless the server has ended. */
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
