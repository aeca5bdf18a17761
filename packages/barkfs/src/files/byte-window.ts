/**
 * Limits how many bytes a gateway has in flight. Otherwise, concurrent uploads to a slow cluster would make every write
 * time out, and the retries would slow it down further.
 */
export class ByteWindow {
  #freeBytes: number;
  readonly #waiting: { readonly bytes: number; readonly start: () => void }[] = [];

  constructor(bytes: number) {
    this.#freeBytes = bytes;
  }

  /** Runs `work` once the bytes in flight are below the limit. Waiting calls start in FIFO order. */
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
