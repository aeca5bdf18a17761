import { estimateBytes } from '../plain-data/estimate-bytes.ts';
import type { Typed } from '../values/ids.ts';

/** Caches the size of the last message, because broadcasts send the same object several times. */
export class MessageSizer {
  #lastMessage: Typed | null = null;
  #lastBytes = 0;

  bytesOf(message: Typed): number {
    if (message !== this.#lastMessage) {
      this.#lastMessage = message;
      this.#lastBytes = estimateBytes(message);
    }
    return this.#lastBytes;
  }
}
