/** `MessageChannel` within a process. Node's own ports deliver messages only after the run. */
import { EventEmitter } from 'node:events';
import { currentGuest } from '../guest/current-guest.ts';

type Listener = (event: { readonly type: string; readonly data: unknown; readonly target: MessagePort }) => void;

/** Has the methods of Node.js and those of browsers. */
class MessagePort extends EventEmitter {
  readonly #guest = currentGuest();
  readonly #listeners = new Map<Listener, (data: unknown) => void>();
  /** A port keeps the process running while it has listeners. */
  readonly #handle = { keepsRunning: true };
  /** Undefined once the channel is closed. */
  peer: MessagePort | undefined = undefined;
  #onmessage: Listener | null = null;

  constructor() {
    super();
    this.on('newListener', (event) => event === 'message' && this.#guest.handles.add(this.#handle));
  }

  get onmessage(): Listener | null {
    return this.#onmessage;
  }

  set onmessage(listener: Listener | null) {
    if (this.#onmessage !== null) this.removeEventListener('message', this.#onmessage);
    this.#onmessage = listener;
    if (listener !== null) this.addEventListener('message', listener);
  }

  addEventListener(type: string, listener: Listener): void {
    const call = (data: unknown): void => listener({ type, data, target: this });
    this.#listeners.set(listener, call);
    this.on(type, call);
  }

  removeEventListener(type: string, listener: Listener): void {
    this.off(type, this.#listeners.get(listener) ?? listener);
  }

  postMessage(value: unknown, options?: readonly Transferable[] | StructuredSerializeOptions): void {
    const transfer = Array.isArray(options) ? options : ((options as StructuredSerializeOptions)?.transfer ?? []);
    const data = structuredClone(value, { transfer });
    const { peer } = this;
    this.#guest.timers.setImmediate(() => peer?.emit('message', data), []);
  }

  close(): void {
    const { peer } = this;
    if (peer === undefined) return;
    for (const port of [this, peer] as const) {
      port.peer = undefined;
      port.#guest.handles.delete(port.#handle);
      this.#guest.timers.setImmediate(() => port.emit('close'), []);
    }
  }

  start(): void {}

  ref(): void {
    this.#handle.keepsRunning = true;
  }

  unref(): void {
    this.#handle.keepsRunning = false;
  }
}

export class MessageChannel {
  readonly port1 = new MessagePort();
  readonly port2 = new MessagePort();

  constructor() {
    this.port1.peer = this.port2;
    this.port2.peer = this.port1;
  }
}
