/** Parses Redis traffic into one call per command, matching up the replies by their order. */
import { brokenCall, type Call } from '../calls/call.ts';
import { MAX_OUTCOME_LENGTH, type ShownReply } from '../calls/shown.ts';
import type { Protocol, ProtocolReader, ReadConnection, Side } from '../protocol.ts';
import { describeCommand, describeReply, nameCommand } from './command-text.ts';
import { findPasswords } from './credentials.ts';
import { ValueSplitter, wordsOf, type RedisValue } from './values.ts';

/** Matches the start of a RESP array whose first item is a command name, such as `GET` or `JSON.GET`. */
const COMMAND_START = /^\*\d+\r\n\$\d+\r\n[\w.]+\r\n/;
const SUBSCRIPTION = /^[ps]?(?:un)?subscribe$/i;
/** The RESP type bytes that each side can receive. */
const TYPES: Readonly<Record<Side, string>> = { server: '*', client: '+-:$*_,#%~>=!' };

export const REDIS: Protocol = {
  name: 'redis',
  replies: 'each',
  isStart: (bytes) => COMMAND_START.test(bytes),
  createReader: (connection) => new RedisReader(connection),
  summarize,
  findCredentials: findPasswords,
};

interface OpenCommand {
  readonly call: Call;
  readonly isSubscription: boolean;
  /** The number of replies still expected. A subscription receives one per channel. */
  missingReplies: number;
}

class RedisReader implements ProtocolReader {
  readonly #connection: ReadConnection;
  /** Pending commands, oldest first. */
  readonly #open: OpenCommand[] = [];
  readonly #sent = new ValueSplitter();
  readonly #received = new ValueSplitter();
  #hasSubscribed = false;

  constructor(connection: ReadConnection) {
    this.#connection = connection;
  }

  fromClient(bytes: string): void {
    for (const words of this.#sent.add(bytes).map(wordsOf)) {
      const kind = `${nameCommand(words)} to ${this.#connection.options.server}`;
      const call = { kind, describe: () => describeCommand(words) };
      const isSubscription = SUBSCRIPTION.test(words[0] ?? '');
      this.#hasSubscribed ||= isSubscription;
      this.#open.push({ call, isSubscription, missingReplies: isSubscription ? words.length - 1 : 1 });
      this.#connection.emit({ type: 'call', call });
    }
  }

  fromServer(bytes: string): void {
    for (const value of this.#received.add(bytes)) this.#onValue(value);
  }

  end(cause: string): void {
    for (const { call } of this.#open.splice(0)) this.#connection.emit(brokenCall(call, cause));
  }

  #onValue(value: RedisValue): void {
    const [command] = this.#open;
    const first = value.items?.[0]?.text ?? '';
    const isPubSub = this.#hasSubscribed && (first.endsWith('message') || SUBSCRIPTION.test(first));
    const confirmsSubscription = command?.isSubscription === true && SUBSCRIPTION.test(first);
    const isPush = (value.type === '>' || isPubSub) && !confirmsSubscription;
    if (command === undefined || isPush)
      return this.#connection.emit({ type: 'push', describe: () => describeReply(value) });
    command.missingReplies -= 1;
    if (command.missingReplies > 0 && !isError(value)) return;
    this.#open.shift();
    this.#connection.emit({ type: 'reply', call: command.call, describe: () => describeOutcome(value) });
  }
}

function isError({ type }: RedisValue): boolean {
  return type === '-' || type === '!';
}

function describeOutcome(value: RedisValue): ShownReply {
  const body = describeReply(value);
  const isFailed = isError(value);
  const size = value.items === undefined ? `${value.text?.length} bytes` : `${value.items.length} items`;
  return { outcome: isFailed || body.length <= MAX_OUTCOME_LENGTH ? body : size, isFailed, reply: { body } };
}

function summarize(bytes: string, to: Side): string | undefined {
  const splitter = new ValueSplitter();
  const values = splitter.add(bytes);
  const foreignAt = values.findIndex(({ type }) => !TYPES[to].includes(type));
  const texts = values
    .slice(0, foreignAt < 0 ? undefined : foreignAt)
    .map((value) => (to === 'server' ? describeCommand(wordsOf(value)).title : describeReply(value)));
  if (texts.length === 0) return undefined;
  return [...texts, ...(foreignAt >= 0 || splitter.isInValue ? ['…'] : [])].join('; ');
}
