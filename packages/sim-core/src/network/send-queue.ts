/**
 * The send queue of a link with limited bandwidth. The first message is being transmitted, and the others wait. Limits
 * apply to waiting messages only.
 */
import type { Typed } from '../values/ids.ts';
import type { RandomStream } from '../random/stream.ts';

/** Which message to drop when the queue is full. */
export type DropPolicy = 'newest' | 'oldest' | 'random';
export const DROP_POLICIES: readonly DropPolicy[] = ['newest', 'oldest', 'random'];

export interface QueueLimit {
  /** Maximum number of waiting messages. Default: no limit. */
  readonly messages?: number;
  /** Maximum total size of waiting messages. Default: no limit. */
  readonly bytes?: number;
  readonly drop: DropPolicy;
}

export interface QueuedMessage {
  readonly code: number;
  readonly message: Typed;
  readonly bytes: number;
  // The random numbers that were drawn when the message was sent.
  readonly lossBits: number;
  readonly delayBits: number;
  readonly orderBits: number;
}

export class SendQueue {
  /** The queued messages. The first one is being transmitted. */
  items: QueuedMessage[] = [];
  /** Total size of all items except the first. */
  #waitingBytes = 0;

  add(item: QueuedMessage): void {
    if (this.items.length > 0) this.#waitingBytes += item.bytes;
    this.items.push(item);
  }

  /** Removes and returns the transmitted message, so that the next one can start. */
  take(): QueuedMessage {
    const item = this.items.shift() as QueuedMessage;
    const next = this.items[0];
    if (next !== undefined) this.#waitingBytes -= next.bytes;
    return item;
  }

  /** Drops one message if the queue exceeds its limit. Call this until it returns undefined. */
  dropExcess(limit: QueueLimit, random: RandomStream): QueuedMessage | undefined {
    const waiting = this.items.length - 1;
    if (waiting <= 0) return undefined;
    const { messages = Infinity, bytes = Infinity } = limit;
    if (waiting <= messages && this.#waitingBytes <= bytes) return undefined;
    const [dropped] = this.items.splice(pickDropped(limit.drop, waiting, random), 1) as [QueuedMessage];
    this.#waitingBytes -= dropped.bytes;
    return dropped;
  }

  load(items: readonly QueuedMessage[]): void {
    this.items = [...items];
    this.#waitingBytes = items.slice(1).reduce((sum, { bytes }) => sum + bytes, 0);
  }
}

/** Returns the index of the message to drop, from 1 to `waiting`. */
function pickDropped(policy: DropPolicy, waiting: number, random: RandomStream): number {
  if (policy === 'newest') return waiting;
  return policy === 'oldest' ? 1 : random.int(1, waiting);
}
