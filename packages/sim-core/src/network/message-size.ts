/** Measures messages, with an estimate or with the scenario's `messageBytes`. */
import { estimateBytes } from '../plain-data/estimate-bytes.ts';
import type { Typed } from '../values/ids.ts';
import { ContractError } from '../validation/contract-error.ts';

/** Caches the size of the last message, because broadcasts send the same object several times. */
export class MessageSizer {
  readonly #measure: (message: Typed) => number;
  #lastMessage: Typed | null = null;
  #lastBytes = 0;

  constructor(measure: (message: Typed) => number = estimateBytes) {
    this.#measure = measure;
  }

  /** Throws ContractError if the scenario's `messageBytes` returns an invalid size. */
  bytesOf(message: Typed): number {
    if (message !== this.#lastMessage) {
      const bytes = this.#measure(message);
      if (!Number.isSafeInteger(bytes) || bytes < 0) {
        throw new ContractError(
          `the size of a ${message.type} is ${bytes}: expected messageBytes to return an integer >= 0`,
        );
      }
      this.#lastMessage = message;
      this.#lastBytes = bytes;
    }
    return this.#lastBytes;
  }
}
