/** A request and its response, shared by the HTTP/1 and HTTP/2 readers. */
import { shownBytes } from '../bytes.ts';
import { ACTION_HEADER, httpKind, operationOf } from '../calls/call-kinds.ts';
import { GIVEN_UP, type Call, type HttpState } from '../calls/call.ts';
import { keptContent, MAX_KEPT_BYTES, type CallContent, type ShownReply, type ShownRequest } from '../calls/shown.ts';
import type { ReadConnection, ReadOptions } from '../protocol.ts';
import { readHeader } from './head.ts';
import { outcomeOfReply, type ReplyOutcome } from '../calls/reply-outcome.ts';
import { showProtobuf } from './protobuf.ts';

/** How many bytes of a request body to search for a GraphQL operation name. */
const MAX_OPERATION_BYTES = 2_000;
/** The Ethernet MTU. */
const PACKET_BYTES = 1_500;
const EMPTY_LINE = /(?:\r\n|\r(?!\n)|\n){2}/;

/** A request or response, which may still be incomplete. */
class Message {
  /** A start line, which may be empty, and the header lines. */
  head: string;
  length = 0;
  readonly #options: ReadOptions;
  #body = '';

  constructor(head: string, options: ReadOptions) {
    this.head = head;
    this.#options = options;
  }

  add(bytes: string): void {
    this.length += bytes.length;
    if (this.#options.keepsBodies === true) this.#body += bytes.slice(0, MAX_KEPT_BYTES - this.#body.length);
  }

  get content(): CallContent {
    const encoding = this.#body === '' ? undefined : readHeader(this.head, 'content-encoding');
    const decoded = encoding === undefined ? undefined : this.#options.decompress?.(this.#body, encoding);
    const head = this.head.split('\r\n').slice(1).join('\n');
    const protobuf = showProtobuf(readHeader(this.head, 'content-type') ?? '', this.#body);
    const body = protobuf ?? shownBytes(decoded ?? this.#body, decoded?.length ?? this.length);
    return { head, ...keptContent(body, this.length) };
  }
}

function isPlainEventStream(head: string): boolean {
  const isCompressed = readHeader(head, 'content-encoding') !== undefined;
  return !isCompressed && /^text\/event-stream/i.test(readHeader(head, 'content-type') ?? '');
}

/** Tracks one HTTP call and emits its events. */
export class Exchange implements Call, HttpState {
  /** The method and path, such as `POST /orders`. */
  readonly title: string;
  status: number | undefined = undefined;
  endsWithConnection = false;
  readonly #connection: ReadConnection;
  readonly #request: Message;
  #response: Message | undefined = undefined;
  /** The status code and reason phrase, such as `200 OK`. */
  #statusText = '';
  /** How many socket reads delivered part of the response body, and the sequence number of the latest one. */
  #pieces = 0;
  #lastRead = -1;
  #hasEnded = false;
  /** The incomplete server-sent event, or undefined if the response isn't being parsed as an event stream. */
  #partialEvent: string | undefined = undefined;
  #kind: string | undefined = undefined;
  /** The GraphQL operation or server action, such as `mutation addPayment`. */
  #operation: string | undefined = undefined;

  constructor(connection: ReadConnection, title: string, head: string) {
    this.title = title;
    this.#connection = connection;
    this.#request = new Message(head, connection.options);
    connection.emit({ type: 'call', call: this });
  }

  /** A label such as `POST shop/orders/*`, plus the GraphQL operation if known. It is cached on first access. */
  get kind(): string {
    const operation = this.#operation === undefined ? '' : ` ${this.#operation}`;
    return (this.#kind ??= httpKind(this.#connection.options.server, this.title) + operation);
  }

  get uploadBytes(): number | undefined {
    const { head, length } = this.#request;
    const isChunked = readHeader(head, 'transfer-encoding') !== undefined;
    const bodyBytes = isChunked ? length + PACKET_BYTES : Number(readHeader(head, 'content-length'));
    return bodyBytes > Math.min(length, PACKET_BYTES) ? head.length + bodyBytes : undefined;
  }

  get http(): HttpState {
    return this;
  }

  get host(): string {
    return readHeader(this.#request.head, ':authority') ?? readHeader(this.#request.head, 'host') ?? '';
  }

  get outcome(): ReplyOutcome | undefined {
    if (this.#response === undefined) return undefined;
    const body = this.#hasEnded ? this.#response.content.body : undefined;
    return outcomeOfReply({ status: this.status!, body, grpcStatus: readHeader(this.#response.head, 'grpc-status') });
  }

  get gist(): string {
    return readHeader(this.#response?.head ?? '', 'location') ?? this.#response?.content.body ?? '';
  }

  get hasLength(): boolean {
    return /\r\ncontent-length: *\d/i.test(this.#response?.head ?? '');
  }

  describe(): ShownRequest {
    return {
      title: this.title,
      request: this.#request.content,
      ...(this.#response !== undefined && !this.#hasEnded && { partialReply: this.#response.content }),
      ...((this.title.startsWith('GET ') || this.#operation?.startsWith('query ') === true) && { isRead: true }),
    };
  }

  /** Sets the full request headers, for a request whose first write contained only some of them. */
  completeHead(head: string): void {
    this.#request.head = head;
    this.addToRequest('');
  }

  addToRequest(bytes: string): void {
    if (this.#request.length === 0)
      this.#operation = operationOf(bytes.slice(0, MAX_OPERATION_BYTES), readHeader(this.#request.head, ACTION_HEADER));
    this.#request.add(bytes);
    this.#connection.emit({ type: 'request-body', call: this });
  }

  beginResponse(statusText: string, head: string): void {
    this.status = Number.parseInt(statusText, 10);
    this.#statusText = statusText;
    this.#response = new Message(head, this.#connection.options);
    if (this.#connection.options.keepsBodies === true && isPlainEventStream(head)) this.#partialEvent = '';
    this.#connection.emit({ type: 'reply-head', call: this });
  }

  /** Appends to the response body. `read` is the sequence number of the socket read that delivered the bytes. */
  addToResponse(bytes: string, read: number): void {
    if (read !== this.#lastRead) this.#pieces += 1;
    this.#lastRead = read;
    this.#response!.add(bytes);
    this.#connection.emit({ type: 'reply-body', call: this, bytes });
    if (this.#partialEvent === undefined) return;
    const events = (this.#partialEvent + bytes).split(EMPTY_LINE);
    this.#partialEvent = events.pop();
    // Clients ignore a block without data, such as a heartbeat comment.
    for (const event of events.filter((block) => /^data\b/m.test(block)))
      this.#connection.emit({ type: 'push', describe: () => shownBytes(event).trim() });
  }

  /** Adds trailers, such as `grpc-status`, to the response headers. */
  addTrailers(lines: string): void {
    this.#response!.head += lines;
  }

  complete(): void {
    this.#end('reply', () => {
      // gRPC sends its errors with status 200.
      const grpcStatus = readHeader(this.#response!.head, 'grpc-status') ?? '0';
      const status = grpcStatus === '0' ? this.#statusText : `${this.#statusText}, grpc-status ${grpcStatus}`;
      return {
        outcome: `${status}${this.#pieces > 1 ? `, body in ${this.#pieces} pieces` : ''}`,
        status,
        statusCode: this.status!,
        statusPhrase: this.#statusText.replace(/^\d+ ?/, ''),
        isFailed: this.status! >= 400 || grpcStatus !== '0',
        reply: this.#response!.content,
      };
    });
  }

  fail(type: 'cancel' | 'break', cause: string): void {
    this.#end(type, () => {
      if (this.#response === undefined) return { outcome: cause, isFailed: true };
      const { head, length, content } = this.#response;
      const expected = readHeader(head, 'content-length');
      const part = `${length}${expected === undefined ? '' : ` of ${expected}`} bytes`;
      const end = cause === GIVEN_UP ? `${GIVEN_UP} after ${part}` : `cut off after ${part}: ${cause}`;
      return { outcome: `${this.#statusText}, ${end}`, status: this.#statusText, isFailed: true, reply: content };
    });
  }

  #end(type: 'reply' | 'cancel' | 'break', describe: () => ShownReply): void {
    this.#hasEnded = true;
    this.#connection.emit({ type, call: this, describe });
  }
}
