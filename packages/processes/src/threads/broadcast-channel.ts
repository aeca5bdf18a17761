/** `BroadcastChannel`, which connects the threads within a process. */
import { codedError } from '../errors/argument-errors.ts';
import { AsyncScope } from '../guest/async-scope.ts';
import { currentGuest } from '../guest/current-guest.ts';
import type { Guest } from '../guest/guest.ts';
import { Mailbox } from '../guest/ipc/mailbox.ts';
import { createMessageEvent, inboxes, pack, type Envelope } from './message-port.ts';

/** Each process's open channels, keyed by its main thread. */
const channelsByProcess = new WeakMap<Guest, Set<BroadcastChannel>>();

function checkGiven(name: string, args: readonly unknown[]): void {
  if (args.length === 0) throw codedError('ERR_MISSING_ARGS', `The "${name}" argument must be specified`, TypeError);
}

export class BroadcastChannel extends EventTarget {
  onmessage: ((event: Event) => void) | null = null;
  onmessageerror: ((event: Event) => void) | null = null;
  readonly #name: string;
  readonly #guest = currentGuest();
  readonly #inbox = new Mailbox<Envelope>();
  readonly #channels = channelsByProcess.get(this.#guest.mainThread) ?? new Set();
  readonly #handle = { keepsRunning: true, dispose: () => void this.#channels.delete(this) };

  constructor(...args: [name: string]) {
    checkGiven('name', args);
    super();
    this.#name = `${args[0]}`;
    channelsByProcess.set(this.#guest.mainThread, this.#channels.add(this));
    inboxes.set(this, this.#inbox);
    this.#guest.handles.add(this.#handle);
    this.addEventListener('message', (event) => this.onmessage?.(event));
    const onItem = ({ data }: Envelope): void => void this.dispatchEvent(createMessageEvent('message', data, []));
    this.#inbox.setReader({ guest: this.#guest, scope: new AsyncScope(this.#guest, 'MESSAGEPORT'), onItem });
  }

  get name(): string {
    return this.#name;
  }

  postMessage(...args: [message: unknown]): void {
    checkGiven('message', args);
    if (!this.#channels.has(this)) throw new DOMException('BroadcastChannel is closed.', 'InvalidStateError');
    const { data } = pack(args[0]);
    for (const other of this.#channels) if (other !== this && other.#name === this.#name) other.#inbox.put(pack(data));
  }

  close(): void {
    this.#channels.delete(this);
    this.#guest.handles.delete(this.#handle);
    this.#inbox.setReader(undefined);
  }

  ref(): this {
    this.#handle.keepsRunning = true;
    return this;
  }

  unref(): this {
    this.#handle.keepsRunning = false;
    return this;
  }
}
