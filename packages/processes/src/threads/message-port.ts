/** `MessagePort` and `MessageChannel`. Node's own ports wouldn't deliver messages until after the run. */
import { EventEmitter } from 'node:events';
import { codedError, invalidType } from '../errors/argument-errors.ts';
import { cloneInPlace } from '../globals/event-loop-work.ts';
import { AsyncScope } from '../guest/async-scope.ts';
import { currentGuest } from '../guest/current-guest.ts';
import { createChannel, type ChannelEnd, type Mailbox } from '../guest/ipc/mailbox.ts';
import { ProcessEnded } from '../guest/process-ended.ts';

/** A cloned value in transit to another thread, along with any transferred ports. */
export interface Envelope {
  readonly data: unknown;
  readonly ports: readonly PortEnd[];
}

export type PortEnd = ChannelEnd<Envelope>;

type Listener = ((event: Event) => void) | { handleEvent(event: Event): void };

/** The only property of a port that `structuredClone` sees. Its value is the port's index in the transfer list. */
const PLACEHOLDER = 'barksim:port';

/** The transfer list of the value that is being copied. */
let transferredPorts: readonly MessagePort[] | undefined;

/** The inboxes of open ports and broadcast channels. */
export const inboxes = new WeakMap<object, Mailbox<Envelope>>();

/** A private token that ensures only this file can construct ports. */
const KEY = Symbol('key');

const cloneError = (message: string): Error => new DOMException(message, 'DataCloneError');

/** A message port that supports both the Node.js and browser event APIs. */
export class MessagePort extends EventEmitter {
  readonly #guest = currentGuest();
  readonly #listeners = new Map<string, Map<Listener, (...args: any[]) => void>>();
  /** This port's end of the channel, or undefined once the port is closed or transferred. */
  #end: PortEnd | undefined;
  /** Set by `ref` and `unref`. If undefined, the port keeps the thread alive while it has message listeners. */
  #isReferenced: boolean | undefined = undefined;
  #isStarted = false;
  #onmessage: Listener | null = null;
  #arrivedPorts: readonly MessagePort[] = [];
  readonly #handle = Object.defineProperty(
    { keepsRunning: false, dispose: () => this.#end?.outbox.end() },
    'keepsRunning',
    {
      get: () => this.hasRef(),
    },
  );

  constructor(key?: symbol, end?: PortEnd) {
    if (key !== KEY) throw codedError('ERR_CONSTRUCT_CALL_INVALID', 'Illegal constructor', TypeError);
    super();
    this.#end = end;
    for (const name of Object.keys(this)) Object.defineProperty(this, name, { enumerable: false });
    Object.defineProperty(this, PLACEHOLDER, { enumerable: true, get: () => findInTransferList(this) });
    this.setMaxListeners(0).#watchListeners();
    this.#guest.handles.add(this.#handle);
    inboxes.set(this, end!.inbox);
    end!.inbox.setReader({
      guest: this.#guest,
      scope: new AsyncScope(this.#guest, 'MESSAGEPORT'),
      isReading: () => this.#isStarted || this.listenerCount('message') > 0,
      onItem: (envelope) => {
        const { data, ports } = unpack(envelope);
        this.#arrivedPorts = ports;
        this.emit('message', data);
      },
      onEnd: () => {
        this.#detach();
        this.emit('close');
      },
    });
  }

  #watchListeners(): void {
    this.on('newListener', (event) => {
      if (event !== 'message' || this.listenerCount(event) > 0) return;
      this.#isReferenced = undefined;
      this.#end?.inbox.wakeReader();
    });
  }

  override removeAllListeners(...args: [event?: string | symbol]): this {
    super.removeAllListeners(...args);
    if (this.listenerCount('newListener') === 0) this.#watchListeners();
    return this;
  }

  get onmessage(): Listener | null {
    return this.#onmessage;
  }

  set onmessage(listener: Listener | null) {
    if (this.#onmessage !== null) this.removeEventListener('message', this.#onmessage);
    this.#onmessage = typeof listener === 'function' ? listener : null;
    if (this.#onmessage !== null) this.addEventListener('message', this.#onmessage);
  }

  addEventListener(type: string, listener: Listener, options?: AddEventListenerOptions): void {
    const known = this.#listeners.get(type) ?? new Map();
    if (known.has(listener) || options?.signal?.aborted === true) return;
    const remove = (): void => this.removeEventListener(type, listener);
    const call = (data: unknown): void => {
      if (options?.once === true) remove();
      const event = createMessageEvent(type, data, this.#arrivedPorts);
      Object.defineProperties(event, { target: { value: this }, currentTarget: { value: this } });
      if (typeof listener === 'function') listener.call(this, event);
      else listener.handleEvent(event);
    };
    this.#listeners.set(type, known.set(listener, call));
    options?.signal?.addEventListener('abort', remove);
    this.on(type, call);
  }

  removeEventListener(type: string, listener: Listener): void {
    const call = this.#listeners.get(type)?.get(listener);
    this.#listeners.get(type)?.delete(listener);
    if (call !== undefined) this.off(type, call);
  }

  postMessage(...args: [value?: unknown, transfer?: unknown]): void {
    if (args.length === 0)
      throw codedError('ERR_MISSING_ARGS', 'Not enough arguments to MessagePort.postMessage', TypeError);
    const transfer = listTransfers(args[1]);
    if (transfer.includes(this)) throw cloneError('Transfer list contains source port');
    const outbox = this.#end?.outbox;
    const envelope = pack(args[0], transfer);
    outbox?.put(envelope);
  }

  close(callback?: () => void): void {
    if (typeof callback === 'function') this.once('close', callback);
    const end = MessagePort.release(this);
    end?.inbox.end();
    end?.outbox.end();
  }

  /** Closes the port object and returns its underlying channel end. */
  static release(port: MessagePort): PortEnd | undefined {
    const end = port.#end;
    if (end === undefined) return undefined;
    port.#detach();
    port.#guest.timers.setImmediate(() => port.emit('close'), []);
    return end;
  }

  #detach(): void {
    this.#end?.inbox.setReader(undefined);
    this.#end = undefined;
    inboxes.delete(this);
    this.#guest.handles.delete(this.#handle);
  }

  start(): void {
    this.#isStarted = true;
    this.#end?.inbox.wakeReader();
  }

  hasRef(): boolean {
    return this.#end !== undefined && (this.#isReferenced ?? this.listenerCount('message') > 0);
  }

  ref(): void {
    this.#isReferenced = true;
  }

  unref(): void {
    this.#isReferenced = false;
  }
}

export class MessageChannel {
  readonly port1: MessagePort;
  readonly port2: MessagePort;

  constructor() {
    const [one, other] = createChannel<Envelope>();
    this.port1 = openPort(one);
    this.port2 = openPort(other);
  }
}

/** Wraps a channel end in a port owned by the running thread. */
export function openPort(end: PortEnd): MessagePort {
  return new MessagePort(KEY, end);
}

export function createMessageEvent(type: string, data: unknown, ports: readonly MessagePort[]): Event {
  return Object.assign(new Event(type), { data, ports, origin: '', lastEventId: '', source: null });
}

export function receiveMessageOnPort(port: object): { message: unknown } | undefined {
  if (!(port instanceof MessagePort) && !inboxes.has(port))
    throw codedError('ERR_INVALID_ARG_TYPE', 'The "port" argument must be a MessagePort instance', TypeError);
  const envelope = inboxes.get(port)?.take();
  return envelope && { message: unpack(envelope).data };
}

/** Extracts the transfer list from the second argument of `postMessage`. */
export function listTransfers(given: any): unknown[] {
  const list = given?.[Symbol.iterator] === undefined && typeof given === 'object' ? given?.transfer : given;
  if (list === undefined || given === null) return [];
  if (typeof list === 'object' && typeof list?.[Symbol.iterator] === 'function') return [...list];
  throw invalidType('transferList', 'an iterable', list);
}

function findInTransferList(port: MessagePort): number | undefined {
  const at = transferredPorts?.indexOf(port);
  if (at === -1) throw cloneError('Object that needs transfer was found in message but not listed in transferList');
  return at;
}

/** Clones a value and detaches the transferred objects from the running thread. Throws DataCloneError on failure. */
export function pack(value: unknown, transfer: readonly unknown[] = []): Envelope {
  if (currentGuest().isDead) throw new ProcessEnded();
  const ports = transfer.filter((each) => each instanceof MessagePort);
  if (ports.some((port) => !inboxes.has(port))) throw cloneError('MessagePort in transfer list is already detached');
  if (new Set(ports).size < ports.length) throw cloneError('Transfer list contains duplicate MessagePort');
  const others = transfer.filter((each) => !(each instanceof MessagePort)) as ArrayBuffer[];
  const outer = transferredPorts;
  transferredPorts = ports;
  try {
    const data = cloneInPlace(value, { transfer: others });
    return { data, ports: ports.map((port) => MessagePort.release(port)!) };
  } finally {
    transferredPorts = outer;
  }
}

/** Unwraps a received value and opens its ports on the running thread. */
export function unpack(envelope: Envelope): { readonly data: unknown; readonly ports: readonly MessagePort[] } {
  const ports = envelope.ports.map(openPort);
  return { data: ports.length === 0 ? envelope.data : replacePlaceholders(envelope.data, ports, new Set()), ports };
}

function replacePlaceholders(value: any, ports: readonly MessagePort[], seen: Set<unknown>): unknown {
  if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value) || seen.has(value)) return value;
  if (Object.hasOwn(value, PLACEHOLDER)) return ports[value[PLACEHOLDER]];
  seen.add(value);
  const replace = (each: unknown): unknown => replacePlaceholders(each, ports, seen);
  if (value instanceof Map || value instanceof Set) {
    const entries = [...value.entries()].map((entry) => entry.map(replace));
    value.clear();
    for (const [key, each] of entries)
      if (value instanceof Map) value.set(key, each);
      else value.add(key);
  }
  for (const key of Object.keys(value)) value[key] = replace(value[key]);
  return value;
}
