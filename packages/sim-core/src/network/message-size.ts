/**
 * Estimates the size of messages on the wire, as in a compact binary encoding that includes field names. A scenario can
 * provide `messageBytes` instead.
 */
import type { Typed } from '../values/ids.ts';
import { ContractError } from '../validation/contract-error.ts';

const NUMBER_BYTES = 8;
const FRAMING_BYTES = 2;

export function estimateBytes(value: unknown): number {
  switch (typeof value) {
    case 'number':
      return NUMBER_BYTES;
    case 'string':
      return FRAMING_BYTES + value.length;
    case 'object':
      return value === null ? 1 : FRAMING_BYTES + estimateParts(value);
    default:
      return 1;
  }
}

function estimateParts(value: object): number {
  let bytes = 0;
  if (Array.isArray(value) || value instanceof Set) {
    for (const item of value) bytes += estimateBytes(item);
  } else if (value instanceof Map) {
    for (const [key, item] of value) bytes += estimateBytes(key) + estimateBytes(item);
  } else {
    for (const key in value) bytes += key.length + estimateBytes((value as Record<string, unknown>)[key]);
  }
  return bytes;
}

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
