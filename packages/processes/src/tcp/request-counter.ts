/**
 * Counts the requests that a process makes on one connection, by outcome. It reads the bytes, so it works for every
 * client library. Other protocols than HTTP/1 and HTTP/2 count as one request, which is one-way until the server
 * sends any bytes.
 */
import { findHttp2Messages, readStartLine } from '../http-text.ts';
import { PREFACE } from '../http2/frames.ts';
import { HELLO_START } from '../modules/tls-handshake.ts';

/** A final response. Others with a status 1xx are followed by one. */
const STATUS_LINE = /HTTP\/1\.[01] (?:101|([2-5])\d\d)\b/g;

/** The first frame of an HTTP/2 server, after its length. It can arrive before the client has sent anything. */
const SETTINGS_HEADER = '\x04\0\0\0\0\0';
/** Enough for the header of a frame and the field `:status`. */
const RESPONSE_START_BYTES = 32;

type Settle = (outcome: string) => void;

export class RequestCounter {
  readonly #countRequest: () => Settle;
  /** The requests without an outcome, oldest first. */
  readonly #pending: Settle[] = [];
  /** Undefined until one side sends data. */
  #isHttp: boolean | undefined = undefined;
  /** The first request, if it was counted before its bytes were written. */
  #awaitsConnection: Settle | undefined = undefined;
  /** Whether the reply to a TLS handshake is still to come. */
  #awaitsHello = false;
  /** Only for HTTP/2. `pending` is by stream. `tail` has the last bytes from the server. */
  #http2: { readonly pending: Map<number, Settle>; tail: string } | undefined = undefined;

  constructor(countRequest: () => Settle) {
    this.#countRequest = countRequest;
  }

  #startRequest(): Settle {
    const settle = this.#awaitsConnection ?? this.#countRequest();
    this.#awaitsConnection = undefined;
    return settle;
  }

  /** Counts the request of a client that writes only to an open connection, such as `fetch`. It may never open. */
  onConnectUnanswered(): void {
    if (this.#pending.length === 0) this.#awaitsConnection ??= this.#countRequest();
  }

  onSent(bytes: string): void {
    if (bytes === '' || this.#isHttp === false) return;
    if (bytes.startsWith(HELLO_START)) {
      this.#awaitsHello = true;
      return;
    }
    if (bytes.startsWith(PREFACE)) this.#http2 ??= { pending: new Map(), tail: '' };
    if (this.#http2 !== undefined) {
      for (const { stream } of findHttp2Messages(bytes)) this.#http2.pending.set(stream, this.#startRequest());
      return;
    }
    const isRequest = readStartLine(bytes) !== undefined;
    this.#isHttp ??= isRequest;
    if (isRequest || !this.#isHttp) this.#pending.push(this.#startRequest());
    if (!this.#isHttp) this.#pending[0]!('one-way');
  }

  onReceived(bytes: string): void {
    const start = this.#awaitsHello ? bytes.indexOf('\n') + 1 : 0;
    if (start > 0) this.#awaitsHello = false;
    if (this.#awaitsHello || start === bytes.length) return;
    if (this.#isHttp === undefined && bytes.startsWith(SETTINGS_HEADER, start + 3))
      this.#http2 ??= { pending: new Map(), tail: '' };
    if (this.#http2 === undefined) return this.#onResponses(bytes.slice(start));
    const { pending, tail } = this.#http2;
    for (const { stream, start: status } of findHttp2Messages(tail + bytes)) {
      if (!/^[2-5]/.test(status)) continue;
      pending.get(stream)?.(`${status[0]}xx`);
      pending.delete(stream);
    }
    this.#http2.tail = (tail + bytes).slice(-RESPONSE_START_BYTES);
  }

  #onResponses(bytes: string): void {
    if (this.#isHttp === undefined) {
      this.#isHttp = false;
      this.#pending.push(this.#startRequest());
    }
    if (this.#pending.length === 0) return;
    if (!this.#isHttp) return this.#pending.shift()!('answered');
    for (const [, hundreds] of bytes.matchAll(STATUS_LINE))
      this.#pending.shift()?.(hundreds === undefined ? 'answered' : `${hundreds}xx`);
  }

  onConnectFailed(outcome: string): void {
    (this.#pending.shift() ?? this.#startRequest())(outcome);
  }
}
