/** The fallback for unknown protocols. Each write is treated as a call, and the server's next bytes as its reply. */
import { shownBytes } from '../bytes.ts';
import type { Call } from '../calls/call.ts';
import {
  keptContent,
  MAX_KEPT_BYTES,
  MAX_OUTCOME_LENGTH,
  type CallContent,
  type ShownReply,
  type ShownRequest,
} from '../calls/shown.ts';
import type { Protocol, ProtocolReader, ReadConnection } from '../protocol.ts';

/** Captures the type of a JSON message. */
const JSON_TYPE = /^[^{]{0,8}\{.*?"(?:type|method|op|cmd|command|action)":"([\w./-]{1,40})"/;
/** The first word of a line, as in NATS, Memcached or SMTP. */
const FIRST_WORD = /^([A-Za-z]{2,12})[ \r\n]/;
/** How much of a request to inspect when determining its kind. */
const MAX_BYTES = 512;

export const TEXT: Protocol = {
  name: 'other',
  replies: 'unknown',
  createReader: (connection) => new TextReader(connection),
};

/** Returns a request's kind, such as `PUB to nats`, or `data to db` for a binary request. */
export function textKind(server: string, bytes: string): string {
  const start = bytes.slice(0, MAX_BYTES);
  const [, type = 'data'] = JSON_TYPE.exec(start) ?? FIRST_WORD.exec(start) ?? [];
  return `${type} to ${server}`;
}

class TextReader implements ProtocolReader {
  readonly #connection: ReadConnection;
  #unanswered: Call | undefined = undefined;

  constructor(connection: ReadConnection) {
    this.#connection = connection;
  }

  fromClient(bytes: string): void {
    const call = { kind: textKind(this.#connection.options.server, bytes), describe: () => describeRequest(bytes) };
    this.#unanswered = call;
    this.#connection.emit({ type: 'call', call });
  }

  fromServer(bytes: string): void {
    const call = this.#unanswered;
    this.#unanswered = undefined;
    if (call === undefined) this.#connection.emit({ type: 'push', describe: () => contentOf(bytes).body.trim() });
    else this.#connection.emit({ type: 'reply', call, describe: () => describeReply(bytes) });
  }

  /** Fails the pending call only on a socket error, because a clean close is normal after a one-way message. */
  end(cause: string): void {
    const call = this.#unanswered;
    if (call === undefined || !/^E[A-Z]+$/.test(cause)) return;
    this.#connection.emit({
      type: 'break',
      call,
      describe: () => ({ outcome: `sent, then ${cause}`, isFailed: true }),
    });
  }
}

function contentOf(bytes: string): CallContent {
  return keptContent(shownBytes(bytes.slice(0, MAX_KEPT_BYTES), bytes.length), bytes.length);
}

function describeRequest(bytes: string): ShownRequest {
  const request = contentOf(bytes);
  const title = request.body.trim();
  return { title, request, ...(/^get\b/i.test(title) && { isRead: true }) };
}

function describeReply(bytes: string): ShownReply {
  const reply = contentOf(bytes);
  const outcome = reply.body.length <= MAX_OUTCOME_LENGTH ? reply.body.trim() : `${bytes.length} bytes`;
  return { outcome, isFailed: false, reply };
}
