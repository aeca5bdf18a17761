/**
 * Counts the requests that a process makes on one connection, by outcome. It reads the bytes, so it works for every
 * client library. Other protocols than HTTP count as one request, which is one-way until the server sends any bytes.
 */
import { readStartLine } from '../http-text.ts';

/** A final response. Others with a status 1xx are followed by one. */
const STATUS_LINE = /HTTP\/1\.[01] (?:101|([2-5])\d\d)\b/g;

type Settle = (outcome: string) => void;

export class RequestCounter {
  readonly #countRequest: () => Settle;
  /** The requests without an outcome, oldest first. */
  readonly #pending: Settle[] = [];
  /** Undefined until one side sends data. */
  #isHttp: boolean | undefined = undefined;
  /** The first request, if it was counted before its bytes were written. */
  #awaitsConnection: Settle | undefined = undefined;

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
    const isRequest = readStartLine(bytes) !== undefined;
    this.#isHttp ??= isRequest;
    if (isRequest || !this.#isHttp) this.#pending.push(this.#startRequest());
    if (!this.#isHttp) this.#pending[0]!('one-way');
  }

  onReceived(bytes: string): void {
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
