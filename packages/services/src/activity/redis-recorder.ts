/** Records the commands on a connection to Redis, their replies, and pushed messages. */
import {
  describeCommand,
  describeReply,
  findBlockingMicros,
  readRedisValue,
  scriptOf,
  streamKind,
  type RedisValue,
} from '@barksim/wire';
import type { ConnectionRecorder, ProtocolRecorder } from './connection-recorder.ts';
import type { RecordedCall } from './recorded-call.ts';

const SUBSCRIPTION = /^[ps]?(?:un)?subscribe$/i;
/** Longer replies are only counted in the outcome. */
const MAX_OUTCOME_LENGTH = 80;

interface OpenCommand {
  readonly call: RecordedCall;
  readonly isSubscription: boolean;
  /** A subscription has one reply for each channel. */
  missingReplies: number;
}

export class RedisRecorder implements ProtocolRecorder {
  readonly #connection: ConnectionRecorder;
  /** Oldest first. */
  readonly #open: OpenCommand[] = [];
  #sent = '';
  #received = '';
  #hasSubscribed = false;

  constructor(connection: ConnectionRecorder) {
    this.#connection = connection;
  }

  onSent(bytes: string): void {
    this.#sent += bytes;
    for (
      let command;
      (command = readRedisValue(this.#sent)) !== undefined;
      this.#sent = this.#sent.slice(command.end)
    ) {
      const [title, kind] = [describeCommand(command), streamKind(this.#connection.server, this.#sent)];
      const [script, blocksMicros] = [scriptOf(command), findBlockingMicros(command)];
      const call = this.#connection.begin({
        protocol: 'redis',
        title,
        kind,
        request: { body: title, ...(script && { head: script }) },
        ...(blocksMicros !== undefined && { blocksMicros }),
      });
      const { items = [] } = command;
      const isSubscription = SUBSCRIPTION.test(items[0]?.text ?? '');
      this.#hasSubscribed ||= isSubscription;
      this.#open.push({ call, isSubscription, missingReplies: isSubscription ? items.length - 1 : 1 });
    }
  }

  onReceived(bytes: string): void {
    this.#received += bytes;
    for (
      let value;
      (value = readRedisValue(this.#received)) !== undefined;
      this.#received = this.#received.slice(value.end)
    )
      this.#onValue(value);
  }

  onBreak(outcome: string): void {
    for (const { call } of this.#open.splice(0)) call.end(outcome, true);
  }

  #onValue(value: RedisValue): void {
    const [command] = this.#open;
    const [body, first] = [describeReply(value), value.items?.[0]?.text ?? ''];
    const isNews =
      value.type === '>' || (this.#hasSubscribed && (first.endsWith('message') || SUBSCRIPTION.test(first)));
    if (command === undefined || (isNews && !(command.isSubscription && SUBSCRIPTION.test(first))))
      return this.#connection.notePushed('redis', body);
    const isFailed = value.type === '-' || value.type === '!';
    command.missingReplies -= 1;
    if (command.missingReplies > 0 && !isFailed) return;
    this.#open.shift();
    this.#connection.noteAnswered(command.call);
    const size = value.items === undefined ? `${value.text?.length} bytes` : `${value.items.length} items`;
    command.call.end(isFailed || body.length <= MAX_OUTCOME_LENGTH ? body : size, isFailed, { body });
  }
}
