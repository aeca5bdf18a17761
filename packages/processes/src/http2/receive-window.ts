/** Flow control at the receiver, for a stream or a whole connection (RFC 9113, section 5.2). */
export class ReceiveWindow {
  size: number;
  /** Received bytes that haven't been credited back with a WINDOW_UPDATE yet. */
  usedBytes = 0;
  /** The portion of `usedBytes` that the program has read. */
  #consumedBytes = 0;
  /** Extra bytes that the peer can still send because they were granted before the window shrank. */
  #excessBytes = 0;

  constructor(size: number) {
    this.size = size;
  }

  get freeBytes(): number {
    return this.size + this.#excessBytes - this.usedBytes;
  }

  /** Counts received bytes. Returns false if the peer has exceeded the window. */
  receive(bytes: number): boolean {
    this.usedBytes += bytes;
    return this.freeBytes >= 0;
  }

  /** Marks bytes as read, and returns the WINDOW_UPDATE increment. That is 0 until half the window has been read. */
  consume(bytes: number): number {
    const withheld = Math.min(bytes, this.#excessBytes);
    this.#excessBytes -= withheld;
    this.usedBytes -= withheld;
    this.#consumedBytes += bytes - withheld;
    const increment = this.#consumedBytes >= this.size >> 1 ? this.#consumedBytes : 0;
    this.#consumedBytes -= increment;
    this.usedBytes -= increment;
    return increment;
  }

  /** Resizes the window without a SETTINGS frame. Returns the increment for a WINDOW_UPDATE, or 0. */
  resize(size: number): number {
    const growth = size - this.size - this.#excessBytes;
    this.size = size;
    this.#excessBytes = Math.max(0, -growth);
    return Math.max(0, growth);
  }
}
