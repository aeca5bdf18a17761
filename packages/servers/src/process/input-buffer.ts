/** Bytes that a connection has received, until they form complete requests. */
export class InputBuffer {
  #bytes: Buffer = Buffer.alloc(0);
  #position = 0;

  append(bytes: Buffer): void {
    this.#bytes = Buffer.concat([this.#bytes.subarray(this.#position), bytes]);
    this.#position = 0;
  }

  /**
   * Calls `parse`, which returns undefined if the request is incomplete. The next call then starts at the same byte, when
   * more bytes have arrived.
   */
  tryParse<Request>(parse: (input: this) => Request | undefined): Request | undefined {
    const start = this.#position;
    const request = parse(this);
    if (request === undefined) this.#position = start;
    return request;
  }

  /** Returns the text up to the end of the line, with one character for each byte. */
  readLine(): string | undefined {
    const end = this.#bytes.indexOf('\n', this.#position);
    if (end === -1) return undefined;
    const hasReturn = end > this.#position && this.#bytes[end - 1] === 0x0d;
    const line = this.#bytes.toString('latin1', this.#position, hasReturn ? end - 1 : end);
    this.#position = end + 1;
    return line;
  }

  readAll(): Buffer {
    return this.read(this.#bytes.length - this.#position)!;
  }

  read(length: number): Buffer | undefined {
    if (this.#bytes.length - this.#position < length) return undefined;
    this.#position += length;
    return this.#bytes.subarray(this.#position - length, this.#position);
  }
}
