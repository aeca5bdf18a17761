/**
 * An unbounded queue between two threads or processes: a pipe, or one direction of a channel. Items are enqueued
 * immediately, but the reader's event loop only notices them after a seeded random delay.
 */
import type { AsyncScope } from '../async-scope.ts';
import type { Guest } from '../guest.ts';

export interface Reader<Item> {
  readonly guest: Guest;
  /** The async context that the callbacks run in. */
  readonly scope: AsyncScope;
  /** Whether the reader wants items now. Defaults to true. Call `wakeReader` when it resumes reading. */
  isReading?(): boolean;
  onItem(item: Item): void;
  /** Called after the last item. */
  onEnd?(): void;
}

export class Mailbox<Item> {
  readonly #items: Item[] = [];
  #hasEnded = false;
  #reader: Reader<Item> | undefined = undefined;
  /** The reader that already has a wake-up scheduled. */
  #woken: Reader<Item> | undefined = undefined;

  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  put(item: Item): void {
    if (this.#hasEnded || this.#reader?.guest.isDead === true) return;
    this.#items.push(item);
    this.wakeReader();
  }

  end(): void {
    this.#hasEnded = true;
    this.wakeReader();
  }

  /** Returns the next item without waiting for an event, or undefined if there is none. */
  take(): Item | undefined {
    return this.#items.shift();
  }

  putBack(item: Item): void {
    this.#items.unshift(item);
  }

  setReader(reader: Reader<Item> | undefined): void {
    this.#reader = reader;
    this.wakeReader();
  }

  wakeReader(): void {
    const reader = this.#reader;
    if (reader === undefined || reader === this.#woken || (this.#items.length === 0 && !this.#hasEnded)) return;
    this.#woken = reader;
    reader.guest.machine.tasks.wake(reader.guest, () => {
      if (this.#woken === reader) this.#woken = undefined;
      if (this.#reader === reader) this.deliver();
    });
  }

  /** Delivers the items that are currently queued. Call this during one of the reader's events. */
  deliver(): void {
    const reader = this.#reader;
    if (reader === undefined) return;
    const { guest, scope } = reader;
    for (let count = this.#items.length; count > 0 && this.#items.length > 0; count -= 1) {
      if (this.#reader !== reader || reader.isReading?.() === false) return;
      if (guest.blocking.isBlocked) return this.wakeReader();
      const item = this.#items.shift()!;
      scope.enter(() => reader.onItem(item));
    }
    if (this.#reader !== reader || !this.#hasEnded || this.#items.length > 0) return;
    this.#reader = undefined;
    scope.enter(() => reader.onEnd?.());
  }
}

export interface ChannelEnd<Item> {
  readonly inbox: Mailbox<Item>;
  readonly outbox: Mailbox<Item>;
}

export function createChannel<Item>(): readonly [ChannelEnd<Item>, ChannelEnd<Item>] {
  const one = new Mailbox<Item>();
  const other = new Mailbox<Item>();
  return [
    { inbox: one, outbox: other },
    { inbox: other, outbox: one },
  ];
}
