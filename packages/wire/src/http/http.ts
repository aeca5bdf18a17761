/** HTTP/1 (RFC 9112). */
import { CLOSED } from '../calls/call.ts';
import type { Cut, Protocol, ProtocolReader, ReadConnection } from '../protocol.ts';
import { Exchange } from './exchange.ts';
import { readHeader, readStartLine } from './head.ts';
import { MessageReader } from './message-reader.ts';
import { readPayloads } from './payloads.ts';

/** Matches a truncated request line. */
const CUT_REQUEST_LINE = /^[A-Z]{1,7}(?: (?:[/*][!-~]*(?: [HTP/\d.]{0,8}\r?)?)?)?$/;

export const HTTP: Protocol = {
  name: 'http',
  replies: 'status',
  isStart: (bytes) => readStartLine(bytes) !== undefined,
  isCutStart: (bytes, from) => from === 'client' && CUT_REQUEST_LINE.test(bytes),
  createReader: (connection) => new HttpReader(connection),
  readPayloads,
  refuse: (status, reason) =>
    `HTTP/1.1 ${status}\r\nContent-Type: text/plain\r\nContent-Length: ${reason.length}\r\n` +
    `Retry-After: 1\r\nConnection: close\r\n\r\n${reason}`,
  findCut,
  nameStart: readStartLine,
  summarize,
};

class HttpReader implements ProtocolReader {
  readonly #connection: ReadConnection;
  /** Pending exchanges, oldest first. */
  readonly #open: Exchange[] = [];
  #newest: Exchange | undefined = undefined;
  /** Whether the newest call has started but its headers are still incomplete. */
  #isInHead = false;
  #isInRequest = false;
  #readCount = 0;
  #responseHead = '';
  #hasSwitched = false;
  readonly #requests = new MessageReader('request', {
    onHead: (_status, head) => this.#onRequest(head),
    onPartialHead: (text) => this.#onPartialHead(text),
    onBody: (bytes) => this.#newest!.addToRequest(bytes),
    onComplete: () => void (this.#isInRequest = false),
  });
  readonly #responses: MessageReader = new MessageReader('response', {
    onHead: (_status, head) => this.#onResponse(head),
    onBody: (bytes) => this.#answered?.addToResponse(bytes, this.#readCount),
    onRest: (bytes) => this.#onRest(bytes),
    onComplete: () => this.#onComplete(),
  });

  constructor(connection: ReadConnection) {
    this.#connection = connection;
  }

  fromClient(bytes: string): void {
    // A client may send more bytes than it declared, or omit the body of a request that the server already rejected.
    const continues = this.#isInRequest && this.#open.length > 0;
    if (!continues && readStartLine(bytes) !== undefined) {
      this.#requests.restart();
      this.#isInHead = false;
    }
    this.#requests.read(bytes);
  }

  fromServer(bytes: string): void {
    this.#readCount += 1;
    this.#responses.read(bytes);
  }

  end(cause: string): void {
    if (cause === CLOSED) this.#responses.end();
    for (const exchange of this.#open.splice(0)) exchange.fail('break', cause);
  }

  /** The call whose response is being read, or undefined if the server responded before receiving a request. */
  get #answered(): Exchange | undefined {
    return this.#open[0]?.status === undefined ? undefined : this.#open[0];
  }

  #onPartialHead(text: string): void {
    if (this.#isInHead || readStartLine(text) === undefined) return;
    this.#onRequest(text);
    this.#isInHead = true;
  }

  #onRequest(head: string): boolean {
    const title = readStartLine(head);
    if (title === undefined) return false;
    if (this.#isInHead) this.#newest!.completeHead(head);
    else {
      this.#newest = new Exchange(this.#connection, title, head);
      this.#open.push(this.#newest);
    }
    this.#isInHead = false;
    this.#isInRequest = true;
    return true;
  }

  #onResponse(head: string): boolean {
    const [exchange] = this.#open;
    this.#responseHead = head;
    exchange?.beginResponse(readStartLine(head)!.trim(), head);
    return !/^(?:HEAD|CONNECT) /.test(exchange?.title ?? '');
  }

  #onRest(bytes: string): void {
    if (this.#hasSwitched) return this.#connection.passOn(bytes);
    const exchange = this.#answered;
    if (exchange === undefined) return;
    exchange.endsWithConnection = true;
    exchange.addToResponse(bytes, this.#readCount);
  }

  #onComplete(): void {
    if (this.#answered === undefined) return;
    const exchange = this.#open.shift()!;
    exchange.complete();
    const isUpgrade = exchange.status === 101;
    this.#hasSwitched = isUpgrade || (exchange.title.startsWith('CONNECT ') && exchange.status! < 300);
    if (!this.#hasSwitched) return;
    this.#responses.stop();
    this.#connection.switchProtocol(isUpgrade ? (readHeader(this.#responseHead, 'upgrade') ?? '') : undefined);
  }
}

/** Allows a fault to truncate the response body, but not the headers. */
function findCut(reply: string): Cut | undefined {
  const [head] = /^HTTP\/1.*?\r\n\r\n(?=.)/s.exec(reply) ?? [];
  if (head === undefined) return undefined;
  return { minBytes: head.length, isNoticeable: /\r\n(?:content-length|transfer-encoding):/i.test(head) };
}

/** Returns the start line and the body, such as `POST /orders  {"item":7}`. */
function summarize(bytes: string): string | undefined {
  const start = readStartLine(bytes);
  if (start === undefined) return undefined;
  let body = '';
  const add = (part: string): void => void (body += part);
  const reader: MessageReader = new MessageReader(bytes.startsWith('HTTP/') ? 'response' : 'request', {
    onHead: () => true,
    onBody: add,
    onRest: add,
    onComplete: () => reader.stop(),
  });
  reader.read(bytes);
  return body === '' ? start : `${start}  ${body}`;
}
