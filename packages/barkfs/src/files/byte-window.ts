/**
 * Limits the bytes that a gateway has in flight. Without it, many uploads to a slow cluster make all writes time out, and
 * their retries slow it down further.
 */
export class ByteWindow {
  #freeBytes: number;
  readonly #waiting: { readonly bytes: number; readonly start: () => void }[] = [];

  constructor(bytes: number) {
    this.#freeBytes = bytes;
  }

  /** Work starts in the order of these calls. */
  async use(bytes: number, work: () => Promise<unknown>): Promise<void> {
    await new Promise<void>((start) => {
      this.#waiting.push({ bytes, start });
      this.#startWaiting();
    });
    try {
      await work();
    } finally {
      this.#freeBytes += bytes;
      this.#startWaiting();
    }
  }

  #startWaiting(): void {
    while (this.#waiting.length > 0 && this.#freeBytes > 0) {
      const { bytes, start } = this.#waiting.shift()!;
      this.#freeBytes -= bytes;
      start();
    }
  }
}
