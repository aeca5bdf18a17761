/** One connection: its subscriptions, and the operations that it sends. */
import type { InputBuffer } from '../input-buffer.ts';
import type { Connection, Session } from '../listen.ts';
import type { Message, NatsServer } from './server.ts';
import { isValidSubject } from './subjects.ts';

export const MAX_PAYLOAD_BYTES = 1_048_576;

export interface Subscription {
  readonly client: NatsClient;
  readonly id: string;
  readonly subject: string;
  /** Each message goes to one member of a queue group. */
  readonly queue: string | undefined;
  received: number;
  /** The subscription ends after this number of messages. */
  max: number;
}

/** The options of CONNECT that the server honors. */
interface ConnectOptions {
  readonly verbose?: boolean;
  readonly echo?: boolean;
  readonly headers?: boolean;
  readonly no_responders?: boolean;
}

export class NatsClient implements Session {
  readonly #server: NatsServer;
  readonly #connection: Connection;
  readonly #subscriptions = new Map<string, Subscription>();
  #options: ConnectOptions = { verbose: true };

  constructor(server: NatsServer, connection: Connection, info: object) {
    this.#server = server;
    this.#connection = connection;
    this.#send(`INFO ${JSON.stringify(info)}`);
  }

  onInput(input: InputBuffer): void {
    while (input.tryParse(() => this.#handleOperation(input)) !== undefined);
  }

  onClose(): void {
    for (const subscription of this.#subscriptions.values()) this.#server.subscriptions.delete(subscription);
  }

  /** Whether the client gets the messages that it publishes. */
  get hasEcho(): boolean {
    return this.#options.echo !== false;
  }

  deliver(subscription: Subscription, { subject, reply, headers, payload }: Message): void {
    const address = `${subject} ${subscription.id} ${reply === undefined ? '' : `${reply} `}`;
    // A client that does not know headers gets messages without them.
    const head = this.#options.headers === true ? headers : undefined;
    const lengths = head === undefined ? payload.length : `${head.length} ${head.length + payload.length}`;
    this.#send(`${head === undefined ? 'MSG' : 'HMSG'} ${address}${lengths}`, head ?? Buffer.alloc(0), payload);
    subscription.received += 1;
    if (subscription.received >= subscription.max) this.#remove(subscription);
  }

  /** Returns undefined if the operation is incomplete. */
  #handleOperation(input: InputBuffer): true | undefined {
    const line = input.readLine();
    if (line === undefined) return undefined;
    const [operation, ...args] = line.split(/[ \t]+/) as [string, ...string[]];
    switch (operation.toUpperCase()) {
      case 'CONNECT':
        this.#connect(line.slice(operation.length));
        return true;
      case 'PING':
        this.#send('PONG');
        return true;
      case 'PONG':
        return true;
      case 'SUB':
        this.#subscribe(args);
        return true;
      case 'UNSUB':
        this.#unsubscribe(args[0]!, Number(args[1] ?? 0));
        return true;
      case 'PUB':
        return this.#publish(input, args, false);
      case 'HPUB':
        return this.#publish(input, args, true);
      default:
        this.#fail('Unknown Protocol Operation');
        return true;
    }
  }

  #connect(options: string): void {
    try {
      this.#options = { verbose: true, ...(JSON.parse(options) as ConnectOptions) };
      this.#confirm();
    } catch {
      this.#fail('Parser Error');
    }
  }

  #subscribe(args: readonly string[]): void {
    const [subject, queue] = [args[0]!, args.length > 2 ? args[1] : undefined];
    const id = args.at(-1)!;
    if (!isValidSubject(subject)) {
      this.#send(`-ERR 'Invalid Subject'`);
      return;
    }
    if (!this.#subscriptions.has(id)) {
      const subscription: Subscription = { client: this, id, subject, queue, received: 0, max: Infinity };
      this.#subscriptions.set(id, subscription);
      this.#server.subscriptions.add(subscription);
    }
    this.#confirm();
  }

  #unsubscribe(id: string, max: number): void {
    const subscription = this.#subscriptions.get(id);
    if (subscription !== undefined) {
      if (max > subscription.received) subscription.max = max;
      else this.#remove(subscription);
    }
    this.#confirm();
  }

  #remove(subscription: Subscription): void {
    this.#subscriptions.delete(subscription.id);
    this.#server.subscriptions.delete(subscription);
  }

  /** The arguments are the subject, an optional subject for replies, the length of the headers if any, and the length. */
  #publish(input: InputBuffer, args: readonly string[], hasHeaders: boolean): true | undefined {
    const length = Number(args.at(-1));
    const headerLength = hasHeaders ? Number(args.at(-2)) : 0;
    const addresses = args.slice(0, hasHeaders ? -2 : -1);
    if (!Number.isInteger(length) || !(headerLength <= length) || addresses.length < 1 || addresses.length > 2) {
      this.#fail('Unknown Protocol Operation');
      return true;
    }
    if (length > MAX_PAYLOAD_BYTES) {
      this.#fail('Maximum Payload Violation');
      return true;
    }
    const body = input.read(length + 2);
    if (body === undefined) return undefined;
    const message: Message = {
      subject: addresses[0]!,
      reply: addresses[1],
      headers: hasHeaders ? body.subarray(0, headerLength) : undefined,
      payload: body.subarray(headerLength, length),
    };
    this.#confirm();
    const hasReceivers = this.#server.publish(message, this);
    if (!hasReceivers && message.reply !== undefined && this.#options.no_responders === true)
      this.#reportNoResponders(message.reply);
    return true;
  }

  /** Tells a client at once that its request has no receivers. */
  #reportNoResponders(subject: string): void {
    const headers = Buffer.from('NATS/1.0 503\r\n\r\n');
    this.#server.publish({ subject, reply: undefined, headers, payload: Buffer.alloc(0) }, undefined, this);
  }

  #confirm(): void {
    if (this.#options.verbose === true) this.#send('+OK');
  }

  #fail(problem: string): void {
    this.#send(`-ERR '${problem}'`);
    this.#connection.close();
  }

  #send(line: string, ...payload: readonly Buffer[]): void {
    const end = Buffer.from('\r\n');
    const parts = payload.length === 0 ? [] : [...payload, end];
    this.#connection.send(Buffer.concat([Buffer.from(line, 'latin1'), end, ...parts]));
  }
}
